/** The chapter "Shards and Transactions": a new leader finds the decision in its log. */
import { runs } from '../../modules/run/18-raft.ts';
import { drawCommit } from './parts/commit-run.ts';

/** The figure as SVG. */
export const draw = (): string =>
  drawCommit(
    'Two-phase commit with its decision in Raft',
    ['valley', 'c1', 'c2', 'c3', 'hill'],
    runs.a,
    runs.a.notes.find(({ text }) => text === 'has both votes')!.atMs,
  );
