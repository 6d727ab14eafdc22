/**
 * Draws a spoofing scenario (a "world") of check 11.7 in lab 11 (discovery) as a timeline. It shows ann's addresses and
 * the spoofed ones, around her move or around the loss of her address that exceeds the time limit.
 */
import type { Finding } from '#checkpoint';
import type { Chip, Timeline, TimelineRow } from '#reference/picture/drawing.ts';
import type { Answered } from '../checks/places.ts';
import { secondsText, SLOTS_MAX } from '../checks/plays.ts';
import { HOMES, TTL_SECONDS, WORLD_SECONDS, type Moment, type World } from '../checks/worlds.ts';
import { hostOf, type Claim } from '../given.ts';

const ROWS_BEFORE = 10;
const ROWS_AFTER = 7;

/** Leaves out the middle of each long run of events that change nothing for ann's own addresses. */
const thinned = (moments: readonly Moment[], homes: readonly string[]): readonly Moment[] => {
  const keyOf = ({ home, live }: Moment): string =>
    [home, ...homes.map((each) => live.some(({ address }) => address === each))].join();
  const isOfAnn = moments.map(
    (moment, index) =>
      index === 0 ||
      moment.sighting?.address === moment.home ||
      keyOf(moment) !== keyOf(moments[index - 1]!),
  );
  return moments.filter(
    ({ live }, index) =>
      isOfAnn[index] ||
      isOfAnn[index + 1] ||
      isOfAnn[index - 1] ||
      live.length !== moments[index - 1]!.live.length,
  );
};

/** The spoofed claims of each moment by lane. A claim keeps its lane, and a new one takes the first free lane. */
const spoofedIn = (
  moments: readonly Moment[],
  homes: readonly string[],
): readonly (Claim | undefined)[][] => {
  let lanes: (Claim | undefined)[] = [];
  return moments.map(({ live }) => {
    lanes = lanes.map((old) => live.find(({ address }) => address === old?.address));
    for (const claim of live) {
      if (homes.includes(claim.address) || lanes.includes(claim)) continue;
      lanes[[...lanes, undefined].indexOf(undefined)] = claim;
    }
    return lanes;
  });
};

const homeChip = (
  { live, home, isLost }: Moment,
  address: string,
  isWrong: boolean,
): Chip | null => {
  const claim = live.find((each) => each.address === address);
  if (!claim) return isLost && address === home ? { text: 'missing', isWrong } : null;
  return { text: `until ${secondsText(claim.untilMs)}`, tone: address === home ? 'good' : 'off' };
};

const spoofedChip = ({ address, untilMs }: Claim): Chip => ({
  text: `${address.slice(hostOf(address).length)} until ${secondsText(untilMs)}`,
  tone: 'pending',
});

export const drawWorld = (
  world: World,
  { moments, lostSeconds, breach }: Answered,
  finding?: Finding,
): Timeline => {
  const { homes = HOMES, movesAtSecond } = world;
  const all = thinned(moments, homes);
  const loss = finding && breach && moments[breach.index];
  const focus = all.findIndex((moment) =>
    loss ? moment === loss : moment.second === movesAtSecond,
  );
  const shown = all.slice(
    Math.max(0, focus - ROWS_BEFORE),
    (focus < 0 ? ROWS_BEFORE : focus) + ROWS_AFTER + 1,
  );
  const own = homes.slice(0, shown.at(-1)!.home === homes[0] ? 1 : 2);
  const spoofed = spoofedIn(shown, homes);
  const attackerLanes = spoofed
    .at(-1)!
    .slice(0, SLOTS_MAX)
    .map((_, lane) => `spoofed ${lane + 1}`);

  const rows = shown.map((moment, index): TimelineRow => {
    const { second, cause, sighting } = moment;
    const skipped = moments.indexOf(moment) - moments.indexOf(shown[index - 1]!) - 1;
    const claims = attackerLanes.map((_, lane) => spoofed[index]![lane]);
    return {
      time: `${second} s`,
      text: `${skipped > 0 ? '... ' : ''}${cause}${sighting ? `, TTL ${sighting.ttlSeconds} s` : ''}`,
      states: [
        ...own.map((address) => homeChip(moment, address, moment === loss)),
        ...claims.map((claim) => (claim ? spoofedChip(claim) : null)),
      ],
      wrong:
        moment === loss
          ? `ann is lost, and at ${breach!.second} s she has been missing for more than ${TTL_SECONDS} s in all`
          : undefined,
    };
  });
  return {
    kind: 'timeline',
    title: "ann's addresses in the table",
    caption: [
      `Her true address is missing for ${lostSeconds} of ${WORLD_SECONDS} s. The drawing ends at ${shown.at(-1)!.second} s.`,
      ...(rows.some(({ text }) => text.startsWith('...'))
        ? ['Three dots stand for events that are left out.']
        : []),
      ...(attackerLanes.length > 0
        ? ['A spoofed lane holds one address of the attacker at a time, shown by its port.']
        : []),
      ...(spoofed.at(-1)!.length > SLOTS_MAX
        ? [`Only ${SLOTS_MAX} spoofed addresses are drawn.`]
        : []),
    ].join(' '),
    legend: {
      good: 'her true address',
      off: 'the address that she has left',
      pending: 'a spoofed address',
    },
    lanes: [...own.map((address) => `ann ${address}`), ...attackerLanes],
    rows,
  };
};
