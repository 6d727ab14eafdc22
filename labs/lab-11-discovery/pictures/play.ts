/**
 * Draws a packet sequence (a "play") of lab 11 (discovery) as a timeline. It shows the table after each packet, up to
 * the packet at which the check failed.
 */
import type { Finding } from '#checkpoint';
import type { Chip, Timeline, TimelineRow } from '#reference/picture/drawing.ts';
import { ALL, asInControl, chosen, swept, untouched, type Law } from '../checks/laws.ts';
import { hasSameClaims, liveIn } from '../checks/observing.ts';
import type { Played } from '../checks/playing.ts';
import {
  callOf,
  isSame,
  isSybil,
  peersIn,
  playText,
  sightingText,
  untilText,
  type Play,
} from '../checks/plays.ts';
import { PEERS_MAX, type Claim, type Sighting, type Table } from '../given.ts';

const ADDRESSES_MAX = 5;
const ROWS_MAX = 20;
const LAWS: readonly Law[] = [...ALL, untouched, asInControl, swept, chosen];

/** One address of one peer. */
type Lane = Claim | Sighting;

/** An event, and the table after it. */
interface Frame {
  readonly atMs: number;
  readonly text: string;
  readonly claims: Table;
  /** The number of invented peers that `claims` leaves out. */
  readonly hidden: number;
  readonly sighting?: Sighting;
}

/** The step and the address that the finding is about. */
const locate = ({ steps }: Play, { seen, control }: Played, { call, diagnosis }: Finding) =>
  seen.flatMap((result, index) => {
    const step = steps[index]!;
    const mistakes =
      callOf(step) === call ? LAWS.map((law) => law(step, result, control?.[index])) : [];
    const mistake = mistakes.find((each) => each?.diagnosis === diagnosis);
    if (!mistake) return [];
    const wrong = `${mistake.mark}; expected: ${mistake.expected}`.slice(0, 200);
    return [{ index, lane: mistake.claim ?? step.sighting, wrong }];
  })[0];

const framesOf = ({ steps, keepsExpired }: Play, seen: Played['seen']): readonly Frame[] =>
  seen.flatMap(({ before, table, expired, hidden }, index) => {
    const { atMs, sighting } = steps[index]!;
    const last = seen[index - 1] ?? { table: [], hidden };
    const real = (claims: Table): Table => claims.filter((claim) => !isSybil(claim));
    const frames: Frame[] = [];
    if (!hasSameClaims(real(liveIn(last.table, atMs)), real(before))) {
      frames.push({ atMs, text: 'the check corrects the table', claims: before, hidden });
    } else if (liveIn(last.table, atMs).length < last.table.length) {
      const text = `a TTL has run out; take() gets the table ${keepsExpired ? 'with' : 'without'} expired addresses`;
      const ended = last.table.filter(({ untilMs }) => untilMs <= atMs);
      frames.push({ atMs, text, claims: [...before, ...ended], hidden });
    } else if (index === 0 && hidden + before.length > 0) {
      frames.push({ atMs, text: 'take() gets this table', claims: before, hidden });
    }
    const claims = [...table, ...expired];
    return [...frames, { atMs, text: sightingText(sighting), claims, hidden, sighting }];
  });

const chipOf = ({ atMs, claims, sighting }: Frame, lane: Lane): Chip | null => {
  const copies = claims.filter((claim) => isSame(claim, lane));
  if (copies.length === 0)
    return sighting && isSame(sighting, lane) ? { text: 'not in table' } : null;
  if (copies.length > 1) return { text: `${copies.length} claims`, tone: 'active' };
  const { untilMs } = copies[0]!;
  const until = untilText(copies[0]!);
  if (!Number.isFinite(untilMs)) return { text: `untilMs is ${until}` };
  return atMs < untilMs
    ? { text: `until ${until} ms`, tone: 'active' }
    : { text: `expired at ${until} ms`, tone: 'off' };
};

export const drawPlay = (play: Play, played: Played, finding?: Finding): Timeline => {
  const fault = finding && locate(play, played, finding);
  const all = framesOf(play, played.seen.slice(0, fault && fault.index + 1));
  const frames = all.slice(-ROWS_MAX);
  const addresses: readonly Lane[] = [
    ...frames.flatMap(({ sighting }) => sighting ?? []),
    ...(fault ? [fault.lane] : []),
  ];
  const newest = addresses.filter(
    (lane, index) => addresses.findLastIndex((each) => isSame(each, lane)) === index,
  );
  const firstOf = (lane: Lane): number => addresses.findIndex((each) => isSame(each, lane));
  const lanes = newest.slice(-ADDRESSES_MAX).sort((left, right) => firstOf(left) - firstOf(right));

  // Earlier frames only count the invented peers, whose claims are then the same as before the fault.
  const sybils = fault ? played.seen[fault.index]!.before.filter(isSybil) : [];

  const rows = frames.map((frame): TimelineRow => {
    const { atMs, text, claims, hidden } = frame;
    const marked = frame === frames.at(-1) ? fault : undefined;
    const states = lanes.map((lane) =>
      marked && isSame(lane, marked.lane)
        ? { text: 'not in table', ...chipOf(frame, lane), isWrong: true }
        : chipOf(hidden > 0 ? { ...frame, claims: [...claims, ...sybils] } : frame, lane),
    );
    if (play.sybils) {
      const peers = hidden + peersIn(liveIn(claims, atMs));
      states.push({
        text: `${peers} of ${PEERS_MAX}`,
        tone: peers < PEERS_MAX ? undefined : 'pending',
        isWrong: marked && peers > PEERS_MAX,
      });
    }
    return { time: `${atMs} ms`, text, states, wrong: marked?.wrong };
  });
  return {
    kind: 'timeline',
    title: 'The table',
    caption: [
      'A lane is one address of one peer. The row of a packet shows the table that take() returns.',
      ...(play.sybils
        ? [
            `The run begins with ${playText({ ...play, steps: [] })}. The last lane counts the peers that have an unexpired address.`,
          ]
        : []),
      ...(newest.length > lanes.length || all.length > frames.length
        ? ['Only the newest packets and addresses are drawn.']
        : []),
    ].join(' '),
    legend: { active: 'in the table', off: 'expired', pending: 'the table is full' },
    lanes: [
      ...lanes.map(({ did, address }) => `${did} ${address}`.slice(0, 60)),
      ...(play.sybils ? ['peers'] : []),
    ],
    rows,
  };
};
