/**
 * Network and Gossip: three kinds of clock order the events of the space-time diagram. Change PAIRS or EVENTS, and run
 * it again.
 */
import {
  compare,
  increment,
  merge,
  type ClockOrder,
  type VectorClock,
} from '#reference/library/clocks.ts';

export const NAMES = ['ann', 'ben', 'cleo'];
/** How far each wall clock is ahead of the true time. */
const SKEW_SECONDS: Readonly<Record<string, number>> = { ann: 0, ben: -2, cleo: 0 };

interface Event {
  readonly name: string;
  readonly node: string;
  /** The true time, which no node knows. */
  readonly seconds: number;
  /** The event that sent the message which this one receives. */
  readonly sentAt?: string;
}

const EVENTS: readonly Event[] = [
  { name: 'a', node: 'ann', seconds: 0.4 },
  { name: 'b', node: 'ann', seconds: 1.5 },
  { name: 'c', node: 'ben', seconds: 2.2, sentAt: 'b' },
  { name: 'd', node: 'cleo', seconds: 0.9 },
  { name: 'e', node: 'cleo', seconds: 3 },
  { name: 'f', node: 'ben', seconds: 3.7, sentAt: 'e' },
  { name: 'g', node: 'ben', seconds: 4.8 },
  { name: 'h', node: 'ann', seconds: 5.5, sentAt: 'g' },
];

/** The names of the events to compare. */
const PAIRS = [
  ['b', 'c'],
  ['d', 'c'],
] as const;

interface Stamped extends Event {
  readonly wallSeconds: number;
  readonly lamport: number;
  readonly vector: VectorClock;
}

const stamp = (earlier: readonly Stamped[], event: Event): Stamped[] => {
  const own = earlier.findLast(({ node }) => node === event.node);
  const received = earlier.find(({ name }) => name === event.sentAt);
  const wallSeconds = event.seconds + SKEW_SECONDS[event.node]!;
  const lamport = Math.max(own?.lamport ?? 0, received?.lamport ?? 0) + 1;
  const merged = merge(own?.vector ?? new Map(), received?.vector ?? new Map());
  return [...earlier, { ...event, wallSeconds, lamport, vector: increment(merged, event.node) }];
};

export const events = EVENTS.reduce(stamp, []);

export const vectorOf = ({ vector }: Stamped): string =>
  `[${NAMES.map((name) => vector.get(name) ?? 0).join(',')}]`;

const eventOf = (name: string): Stamped => events.find((event) => event.name === name)!;

const orderOf = (x: number, y: number): ClockOrder =>
  x === y ? 'equal' : x < y ? 'before' : 'after';

const WORDS = {
  before: 'before',
  after: 'after',
  equal: 'equal to',
  concurrent: 'concurrent with',
};

const print = (
  title: string,
  timeOf: (event: Stamped) => string | number,
  order: (x: Stamped, y: Stamped) => ClockOrder,
): void => {
  console.log(title);
  for (const [first, second] of PAIRS) {
    const [x, y] = [eventOf(first), eventOf(second)];
    const times = `${first} has ${timeOf(x)}, ${second} has ${timeOf(y)}`;
    console.log(`  ${times}: ${first} is ${WORDS[order(x, y)]} ${second}`);
  }
};

print(
  'by wall clocks',
  ({ wallSeconds }) => `${wallSeconds.toFixed(1)} s`,
  (x, y) => orderOf(x.wallSeconds, y.wallSeconds),
);
print(
  'by Lamport clocks',
  ({ lamport }) => lamport,
  (x, y) => orderOf(x.lamport, y.lamport),
);
print('by vector clocks', vectorOf, (x, y) => compare(x.vector, y.vector));
