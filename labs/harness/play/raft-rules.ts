/**
 * The rules of the `play` page for lab 15 (Raft). Steps are judged like a schedule from the learner's `schedules.txt`:
 * first as they are, and then after a time without faults.
 */
import {
  lineOf,
  SEED,
  whyTooLongForRaft,
  type OwnSchedule,
} from '#labs/lab-15-replicated-log/checks/own-line.ts';
import { own, withGoals } from '#labs/lab-15-replicated-log/checks/own.ts';
import { recordingOf } from '../raft-world/recording.ts';
import type { RaftRun } from '../raft-world/run.ts';
import { readStep, SERVERS } from '../raft-world/step.ts';
import { raftPlayCheck } from './checkpoint.ts';
import type { Rules } from './rules.ts';
import { firstDifference, type Turn } from './turns.ts';

/** The opening: a candidate whose vote requests wait, so the learner has something to decide at once. */
const FIRST: OwnSchedule = { size: 3, steps: ['hold', 'timeout s1'], seed: SEED };

export const raftRules = (first: OwnSchedule = FIRST): Rules<OwnSchedule, RaftRun> => {
  const { size, logs, seed, goal, check } = first;
  const names = SERVERS.slice(0, size);
  const inputOf = (steps: Turn): OwnSchedule => ({
    size,
    ...(logs && { logs }),
    seed,
    check,
    steps,
  });
  const testsOf = (steps: Turn): readonly OwnSchedule[] => {
    const schedule = inputOf(steps);
    // The run that was opened keeps its finding, also if a law breaks before its end.
    const isFirst = goal && firstDifference(steps, first.steps) === undefined;
    return [...(isFirst ? [{ ...schedule, goal }] : []), schedule, ...withGoals(schedule)];
  };
  return {
    names,
    steps: first.steps,
    examples: 'split s1, heal, copy s1 s2',
    ...(check === '15.10' && { subtitle: "your service on the reference's Raft" }),
    playCheck: raftPlayCheck,
    own,
    emptyRun: { servers: names, events: [], endless: false },
    isStep: (text) => readStep(text, names) !== undefined,
    whyTooLong: whyTooLongForRaft,
    inputOf,
    recordingOf,
    trialsOf: (steps) =>
      testsOf(steps).map((schedule) => ({ schedule, goesOn: schedule.goal !== undefined })),
    testsOf,
    lineOf,
  };
};
