/** Binds the grader to its Node.js host, for commands and tests. `grader.ts` has the algorithm and its errors. */
import type { GradeOptions } from './check.ts';
import { createGraderOn, gradeOn, type Grader } from './grader.ts';
import { nodeHost } from './node/host.ts';
import { replayOn, type ReplayRequest } from './replay.ts';
import type { Replay, Result } from './result.ts';
import type { Target } from './target.ts';

export { stop } from './node/bundler.ts';
export { type Edit, EditMismatch } from './subject.ts';
export type { Grader, Target, GradeOptions };

/** Grades a lab once. */
export const grade = (request: Target & GradeOptions): Promise<Result> =>
  gradeOn(nodeHost, request);

/** Opens a grader for several gradings of the same folder. The caller closes it. */
export const createGrader = (target: Target): Grader => createGraderOn(nodeHost, target);

/** Runs the input that a replay token identifies. */
export const replay = (token: string, request: ReplayRequest): Promise<Replay> =>
  replayOn(nodeHost, token, request);
