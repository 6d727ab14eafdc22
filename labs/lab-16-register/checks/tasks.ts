/**
 * The table of checks 16.1 to 16.5 of lab 16 (replicated register): the scenes (fixed schedules) of each, and the
 * random search that follows them. It also measures the cost of the learner's design, in messages and in time.
 */
import type { Figure } from '#checkpoint';
import type { Task } from '#labs/harness/protocol-world/checks.ts';
import type { Costs } from '#labs/harness/protocol-world/run.ts';
import { CRASHES, inTurn, LAST_WRITE, OLD_NEWS, OVERLAP, QUORUMS } from './scenes.ts';
import {
  LONG_CRASHES,
  LONG_LAST_WRITE,
  LONG_OLD_NEWS,
  LONG_OVERLAP,
  LONG_QUORUMS,
} from './stretched.ts';

const READS = ['ann read', 'ben read', 'cleo read'];
const WORKLOAD = inTurn('ann write 5', ...READS, 'ben write 7', ...READS);
const WORKLOADS = ['', 'stop s1', 'stop s2', 'stop s3'].map((fault) => `${fault}, ${WORKLOAD}`);

/** The reference's costs for the workload. A test compares these numbers with a run of the reference. */
const REFERENCE = { messages: 60, meanMs: 25 };

const figureOf = ([sound, ...faulty]: readonly Costs[]): Figure => {
  const times = faulty.flatMap(({ answerMs }) => answerMs);
  const meanMs = Math.round(times.reduce((sum, ms) => sum + ms, 0) / times.length);
  return {
    value: sound!.messages,
    reference: REFERENCE.messages,
    unit: 'messages',
    better: 'less',
    price: `${meanMs} ms per operation with a replica down; the reference ${REFERENCE.meanMs}`,
  };
};

export const TASKS: readonly Task[] = [
  {
    id: '16.1',
    law: 'A read finds the last write, whatever the clocks say',
    points: 16,
    scenes: LAST_WRITE,
    stretched: LONG_LAST_WRITE,
  },
  {
    id: '16.2',
    law: 'Any majority is enough, and less is not',
    points: 18,
    scenes: QUORUMS,
    stretched: LONG_QUORUMS,
  },
  {
    id: '16.3',
    law: 'Operations that overlap are linearizable',
    points: 20,
    scenes: OVERLAP,
    stretched: [...WORKLOADS, ...LONG_OVERLAP],
    figure: { schedules: WORKLOADS, of: figureOf },
  },
  {
    id: '16.4',
    law: 'Lost, late and doubled messages change no answer',
    points: 18,
    scenes: OLD_NEWS,
    stretched: LONG_OLD_NEWS,
    search: { faults: ['lose', 'duplicate'], runs: 60 },
  },
  {
    id: '16.5',
    law: 'A crash at any moment changes no answer',
    points: 18,
    scenes: CRASHES,
    stretched: LONG_CRASHES,
    search: { faults: ['lose', 'duplicate', 'crash', 'skew'], runs: 90 },
  },
];
