/**
 * Computes the number that a learner can try to improve in lab 15 (replicated log): the round trips in which a new
 * leader repairs three logs. It also counts the entries that the leader sends.
 */
import type { Check } from '#checkpoint';
import { play } from '#labs/harness/raft-world/play.ts';
import { sharedLength, type RaftRun, type Schedule } from '#labs/harness/raft-world/run.ts';
import { receivedIn, turnsOf } from '#labs/harness/raft-world/turns.ts';
import { create as raft } from '#reference/layers/raft/raft.ts';
import { ofTerm, scene } from './scenes.ts';

const LEADER_LOG = [...ofTerm(1, 20), ...ofTerm(5, 20)];

/** One follower is far behind, one has a long wrong tail, and one has a wrong tail of three terms. */
const FIXED_RUNS = [
  ofTerm(1, 10),
  ofTerm(1, 45),
  [...ofTerm(1, 20), ...ofTerm(2, 7), ...ofTerm(3, 7), ...ofTerm(4, 7)],
].map((log) => scene([LEADER_LOG, LEADER_LOG, log], 'timeout s1', 'logs'));

const costOf = (runs: readonly RaftRun[]): { readonly trips: number; readonly entries: number } => {
  const requests = runs
    .flatMap(turnsOf)
    .filter(
      ({ node, before, cluster }) =>
        node === 's3' && sharedLength(before.log, cluster['s1']!.log) < LEADER_LOG.length,
    )
    .flatMap((turn) => receivedIn(turn, 'AppendEntries') ?? []);
  return { trips: requests.length, entries: requests.flatMap(({ entries }) => entries).length };
};

export const repairFigure: Pick<Check<Schedule, RaftRun>, 'figure' | 'figureInputs'> = {
  figureInputs: () => FIXED_RUNS,
  figure(runs) {
    const own = costOf(runs);
    const reference = costOf(FIXED_RUNS.map((schedule) => play(schedule, () => ({ raft }))));
    return {
      value: own.trips,
      reference: reference.trips,
      unit: 'round trips to repair three logs',
      better: 'less',
      price: `${own.entries} entries sent; the reference sends ${reference.entries}`,
    };
  },
};
