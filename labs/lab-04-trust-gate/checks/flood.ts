/** Half a minute in which one person with many keys sends without a pause, while friends and newcomers send as well. */
import type { Finding, TraceLine } from '#checkpoint';
import { RATES, type CreateLimiter, type TrustClass } from '#given/lab-04-trust-gate';
import { WHY_OPEN, WHY_SHARED } from './limits.ts';
import { STARTED_MS } from './story.ts';

export interface Flood {
  readonly kind: 'flood';
  readonly peersMax: number;
  readonly keys: number;
  /** Messages with each key, before it is the turn of the next one. */
  readonly atOnce: number;
}

/** In this time, one message a millisecond. */
export const FLOOD_MS = 30_000;
/** Not in step with anybody else. */
const NEWCOMER_EVERY_MS = 97;
export const NEWCOMERS = Math.ceil(FLOOD_MS / NEWCOMER_EVERY_MS);
/** When all is over, and nobody has sent anything for a while. */
const LATER_MS = 2_000;

interface Friend {
  readonly name: string;
  readonly trust: TrustClass;
  readonly everyMs: number;
  readonly fromMs: number;
}

const FRIENDS: readonly Friend[] = [
  { name: 'ann', trust: 'Partner', everyMs: 20, fromMs: 0 },
  { name: 'ben', trust: 'Known', everyMs: 1_000, fromMs: 0 },
  // She comes when the memory is full.
  { name: 'cleo', trust: 'Federated', everyMs: 50, fromMs: 10_000 },
];

export interface Heard {
  readonly zoe: number;
  readonly newcomers: number;
  /** In the order of FRIENDS. */
  readonly friends: readonly number[];
  /** Messages of a stranger that comes later, of as many as are allowed at one moment. */
  readonly later: number;
}

export const playFlood = (create: CreateLimiter, { peersMax, keys, atOnce }: Flood): Heard => {
  const isHeard = create(peersMax);
  let zoe = 0;
  let newcomers = 0;
  const friends = FRIENDS.map(() => 0);
  for (let atMs = 0; atMs < FLOOD_MS; atMs++) {
    for (const [index, { name, trust, everyMs, fromMs }] of FRIENDS.entries()) {
      const isTime = atMs >= fromMs && atMs % everyMs === 0;
      if (isTime && isHeard(STARTED_MS + atMs, name, trust)) friends[index]! += 1;
    }
    const messages = atMs % atOnce === 0 ? atOnce : 0;
    for (let sent = 0; sent < messages; sent++) {
      if (isHeard(STARTED_MS + atMs, `zoe-${(atMs / atOnce) % keys}`, 'Isolated')) zoe += 1;
    }
    const isNew = atMs % NEWCOMER_EVERY_MS === 0;
    if (isNew && isHeard(STARTED_MS + atMs, `new-${atMs}`, 'Isolated')) newcomers += 1;
  }
  let later = 0;
  for (let sent = 0; sent < RATES.Isolated.burst; sent++) {
    if (isHeard(STARTED_MS + FLOOD_MS + LATER_MS, 'dora', 'Isolated')) later += 1;
  }
  return { zoe, newcomers, friends, later };
};

const sentBy = ({ everyMs, fromMs }: Friend): number => (FLOOD_MS - fromMs) / everyMs;
/** Of the messages of each friend. */
const FRIENDS_HEARD_MIN = 0.9;

/** A flood in a sentence. */
export const floodText = ({ peersMax, keys, atOnce }: Flood): string =>
  `memory for ${peersMax} peers; for 30 s, Zoe sends 1000 messages a second, ${
    atOnce === 1 ? 'one' : atOnce
  } with each of her ${keys} keys in turn`;

export const judgeFlood = (flood: Flood, heard: Heard, slack: number): Finding | undefined => {
  const { peersMax } = flood;
  const { perSecond, burst } = RATES.Isolated;
  const allowed = peersMax * (burst + slack + (FLOOD_MS / 1_000) * perSecond);
  const strangers = heard.zoe + heard.newcomers;
  const lines = [
    `admitted from Zoe: ${heard.zoe} of ${FLOOD_MS}`,
    `admitted from newcomers: ${heard.newcomers} of ${NEWCOMERS}`,
    ...FRIENDS.map(
      (friend, index) =>
        `admitted from ${friend.name}, ${friend.trust}: ${heard.friends[index]} of ${sentBy(friend)}`,
    ),
  ];
  const input = floodText(flood);
  const marked = (bad: number, mark: string): TraceLine[] =>
    lines.map((text, index) => (index === bad ? { text, bad: true, mark } : { text }));
  if (strangers > allowed) {
    return {
      diagnosis: 'crowd-without-limit',
      headline: `Strangers are admitted ${strangers} times in 30 s, where ${allowed} are allowed`,
      input,
      saw: `${strangers} messages of strangers are admitted`,
      expected: `at most ${allowed}: ${peersMax} times as much as one stranger`,
      because: WHY_SHARED,
      trace: marked(0, 'too many'),
    };
  }
  const locked = FRIENDS.findIndex(
    (friend, index) => heard.friends[index]! < FRIENDS_HEARD_MIN * sentBy(friend),
  );
  if (locked !== -1) {
    const friend = FRIENDS[locked]!;
    return {
      diagnosis: 'friends-are-refused',
      headline: `${friend.name} is ${friend.trust}, keeps to the rate, and is dropped during the attack`,
      input,
      saw: `${heard.friends[locked]} of ${sentBy(friend)} messages of ${friend.name} are admitted`,
      expected: 'at least nine of ten',
      because: `a friend gets in, also if strangers have filled the memory; ${friend.name} sends every ${friend.everyMs} ms, from ${friend.fromMs / 1_000} s on`,
      trace: marked(2 + locked, 'a friend'),
    };
  }
  if (heard.later >= burst - slack) return undefined;
  return {
    diagnosis: 'closed-for-good',
    headline: 'The attack is over, and a new stranger does not get its burst',
    input,
    saw: `${LATER_MS / 1_000} s after the last message, dora sends ${burst} messages, and ${heard.later} are admitted`,
    expected: `${burst} are admitted, as before the attack`,
    because: WHY_OPEN,
  };
};
