/**
 * The table of checks 18.1 to 18.4 of lab 18 (CRDTs): the scenes (fixed schedules) of each, and the random search that
 * follows them. It also measures the cost of the learner's set, in bytes and in late reads.
 */
import type { Figure } from '#checkpoint';
import type { Task } from '#labs/harness/protocol-world/checks.ts';
import type { Costs } from '#labs/harness/protocol-world/run.ts';
import { REPLICAS } from './clusters.ts';
import { isRead } from './knowledge.ts';
import { ADDS, COUNTS, FAULTS, REMOVES } from './scenes.ts';
import { calmAfter, LONG_ADDS, LONG_COUNTS, LONG_FAULTS, LONG_REMOVES } from './stretched.ts';

const SECONDS = 20;

/** The six items that are added in this second. */
const itemsOf = (second: number): string[] =>
  'abcdef'.split('').map((letter) => `${letter}${second}`);

const updatesOf = (kind: string, items: readonly string[]): string[] =>
  items.map((item, at) => `ask ${REPLICAS[at % REPLICAS.length]} ${kind} ${item}`);

/** Four of each second's items are removed in the next second, at the replica that added them. */
const WORKLOAD = Array.from({ length: SECONDS }, (_, at) => [
  ...updatesOf('add', itemsOf(at + 1)),
  ...updatesOf('remove', itemsOf(at).slice(0, 4)),
  'release, wait 1, release, ask cleo read',
]).flat();

/** The reference's costs for the workload. A test compares these numbers with a run of the reference. */
const REFERENCE = { sentKb: 91, diskBytes: 702, lateReads: 0 };

/** Counts the reads that miss an item of their second. A slower timer sends less, but causes more such reads. */
const lateReadsIn = ({ answered }: Costs): number =>
  answered
    .filter((call) => isRead(call) && !call.last)
    .filter(
      ({ response }, at) =>
        !itemsOf(at + 1).every((item) => (response!.output as string[]).includes(item)),
    ).length;

const figureOf = ([costs]: readonly Costs[]): Figure => ({
  value: Math.round(costs!.sentBytes / 1_000),
  reference: REFERENCE.sentKb,
  unit: 'kB sent',
  better: 'less',
  price: `${costs!.diskBytes} bytes stored, ${lateReadsIn(costs!)} late reads; the reference ${REFERENCE.diskBytes}, ${REFERENCE.lateReads}`,
});

export const TASKS: readonly Task[] = [
  {
    id: '18.1',
    law: 'A counter answers at once, and converges to the sum',
    points: 22,
    scenes: COUNTS,
    stretched: LONG_COUNTS,
    search: { faults: ['duplicate'], runs: 30 },
  },
  {
    id: '18.2',
    law: 'A remove ends every add that it has observed',
    points: 22,
    scenes: REMOVES,
    stretched: LONG_REMOVES,
  },
  {
    id: '18.3',
    law: 'An add stays unless a remove has observed it',
    points: 22,
    scenes: ADDS,
    stretched: [...LONG_ADDS, [...WORKLOAD, calmAfter(10 * SECONDS)].join(', ')],
    search: { faults: ['duplicate'], runs: 50 },
    figure: { schedules: [[...WORKLOAD, 'calm'].join(', ')], of: figureOf },
  },
  {
    id: '18.4',
    law: 'After losses and crashes, all agree and keep each update',
    points: 24,
    scenes: FAULTS,
    stretched: LONG_FAULTS,
    search: { faults: ['lose', 'duplicate', 'crash'], runs: 100 },
  },
];
