/**
 * Check 15.15 of lab 15 (Raft): runs the learner's own schedules, which come from `schedules.txt` or from a play (a run
 * that the learner steers by hand). The checks in `tasks.ts` run and judge them.
 *
 * The stub calls no function of the lab's step 3 (commitment), so no `todo` shows that this step is still unwritten. A
 * run without faults therefore detects how much of the code is written, and the laws and goals of later steps are left
 * out.
 */
import { check, type Check, type OwnInputs } from '#checkpoint';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { linesOf } from '#labs/harness/raft-world/describe.ts';
import { recordingOf } from '#labs/harness/raft-world/recording.ts';
import type { Goal, RaftRun, Schedule } from '#labs/harness/raft-world/run.ts';
import { statesOf } from '#labs/harness/raft-world/states.ts';
import { readStep, SERVERS } from '#labs/harness/raft-world/step.ts';
import { fileReader, SCHEDULES_FILE } from '#labs/harness/world/schedules-file.ts';
import { inRaft } from './laws/law.ts';
import { lineOf, readLine, SEED, written, type OwnSchedule } from './own-line.ts';
import { raftChecks } from './playing.ts';
import { scene } from './scenes.ts';
import { smaller } from './smaller.ts';
import { TASKS } from './tasks.ts';

/**
 * How much of the learner's Raft is written: the last check whose laws count, and the goal that replaces later goals.
 */
interface Stage {
  readonly lastCheck: string;
  readonly goal?: Goal;
}

type Run = RaftRun & Pick<Stage, 'lastCheck'>;

const ELECTS: Stage = { lastCheck: '15.4', goal: 'leader' };
const REPLICATES: Stage = { lastCheck: '15.6', goal: 'logs' };
const COMMITS: Stage = { lastCheck: '15.11' };
const CALM = scene(3, 'timeout s1, propose s1, wait 0.4');

const stageOf = (playCalm: () => RaftRun): Stage => {
  try {
    const states = Object.values(statesOf(quietly(playCalm)));
    if (states.some(({ commitIndex }) => commitIndex > 0)) return COMMITS;
    return states.some(({ log }) => log.length > 0) ? REPLICATES : ELECTS;
  } catch {
    // The error is ignored here, because a schedule that needs the same code reports it.
    return ELECTS;
  }
};

const checkNamed = (name: string): Check<Schedule, RaftRun> =>
  raftChecks.find(({ id }) => id === name) as Check<Schedule, RaftRun>;

const hasClients = ({ steps }: Schedule): boolean =>
  steps.some((step) => readStep(step, SERVERS)?.verb === 'request');

/** The check that plays a schedule. The service runs only where it is needed, because it is written last. */
export const playerOf = (schedule: OwnSchedule): Check<Schedule, RaftRun> => {
  const task = TASKS.find(({ id, subject }) => subject && id === schedule.check);
  return checkNamed(task?.id ?? (hasClients(schedule) ? '15.11' : '15.9'));
};

const goalsOf = (schedule: OwnSchedule): readonly Goal[] => {
  const task = TASKS.find(({ id }) => id === schedule.check);
  if (!task) return ['lasting leader', hasClients(schedule) ? 'answers' : 'applied'];
  return [...new Set([...task.scenes, task.nemesis].flatMap((each) => each?.goal ?? []))];
};

/** Returns one copy of the schedule for each goal that the cluster must reach in a time without faults. */
export const withGoals = (schedule: OwnSchedule): readonly OwnSchedule[] =>
  goalsOf(schedule).map((goal) => ({ ...schedule, goal }));

const inputsOf = (line: OwnSchedule): readonly OwnSchedule[] =>
  line.goal ? withGoals(line) : [line];

const ownCheck = check<OwnSchedule, Run>({
  id: '15.15',
  verb: 'implement',
  law: 'Your own schedules break no law',
  points: 0,
  place: inRaft('create'),
  after: ['15.1'],
  hints: [
    'If a line cannot be read, correct it as the verdict says. Otherwise read the trace from the marked line upwards.',
    'Look at the picture of the run. Compare the terms and logs of the servers before the marked moment.',
    'Find the rule of figure 2 for the marked message or timer, and compare it with your handler.',
  ],
  inputs: () => [],
  observe(parts, schedule, others, load) {
    const play = (given: OwnSchedule): RaftRun =>
      playerOf(given).observe(parts, given, others, load) as RaftRun;
    const { lastCheck, goal = schedule.goal } = stageOf(() => play(CALM));
    const needsCommit = schedule.goal === 'applied' || schedule.goal === 'answers';
    return {
      ...play(needsCommit && !schedule.check ? { ...schedule, goal } : schedule),
      lastCheck,
    };
  },
  judge(schedule, run) {
    const judge = (id?: string) => (id ? checkNamed(id).judge(schedule, run) : undefined);
    const finding = judge(schedule.check) ?? judge(run.lastCheck);
    return finding && { ...finding, input: lineOf(schedule) };
  },
  // Each smaller schedule is one that reading its line would produce again.
  smaller: (schedule) =>
    [
      ...(schedule.check ? inputsOf({ ...schedule, check: undefined }) : []),
      { ...schedule, seed: SEED },
      ...smaller(schedule),
    ].filter((each) => !each.goal || goalsOf(each).includes(each.goal)),
  written,
  inputText: lineOf,
  describe: (_, run) => linesOf(run),
  recording: (_, run) => recordingOf(run),
  proves: (count, [run]) =>
    `${count} ${count === 1 ? 'run' : 'runs'} of ${SCHEDULES_FILE}, with the laws up to ${run?.lastCheck}`,
});

export const own: OwnInputs = {
  file: SCHEDULES_FILE,
  check: ownCheck,
  read: fileReader(readLine, (lines) => lines.flatMap(inputsOf)),
};
