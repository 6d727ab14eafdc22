/**
 * Makes the checks of the tasks: each plays schedules in a world in which every server runs the learner's code.
 *
 * A check judges its own laws and those of the checks before it, because some mistakes need a log or a client to show.
 * But a slip is charged once: see `EXCUSED`.
 */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import type { CreateRaft, CreateService } from '#contracts/raft.ts';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import { linesOf, scheduleText } from '#labs/harness/raft-world/describe.ts';
import { play } from '#labs/harness/raft-world/play.ts';
import { recordingOf } from '#labs/harness/raft-world/recording.ts';
import type { RaftRun, Schedule } from '#labs/harness/raft-world/run.ts';
import type { Program } from '#labs/harness/raft-world/server.ts';
import { turnsOf } from '#labs/harness/raft-world/turns.ts';
import { noteSharing, whySharing } from '#labs/harness/world/shared-state.ts';
import { create as referenceRaft } from '#reference/layers/raft/raft.ts';
import { firstBroken, judgeRun, judgeSafety } from './judge.ts';
import type { Law } from './laws/law.ts';
import { drawSchedules } from './nemesis.ts';
import { smaller } from './smaller.ts';
import { TASKS, type Task } from './tasks.ts';
import { drawWalks } from './walks.ts';

/**
 * How a run is judged that first breaks a law which an earlier check already reports. Most of what follows is damage
 * of that mistake. So only the check's own laws count, and only in its scenes. The first scene must also make progress,
 * so that code which does nothing gets no points.
 */
const EXCUSED = { first: judgeRun, scene: judgeSafety, random: () => undefined };

interface Input extends Schedule {
  /** None once the check has failed, and the schedule is shrunk. */
  readonly kind?: keyof typeof EXCUSED;
}

interface Run extends RaftRun {
  readonly isExcused?: boolean;
}

const programOf = (parts: Parts, { subject }: Task): Program => ({
  raft: subject === 'service' ? referenceRaft : (parts['raft']!['create'] as CreateRaft),
  ...(subject && { service: parts['service']!['create'] as CreateService }),
});

/** Each start of a server gets a copy of the code, as a process would. */
const copiesBy = (load: () => Parts): Parts => {
  const raft: CreateRaft = (options) => (quietly(load)['raft']!['create'] as CreateRaft)(options);
  const service: CreateService = (options) =>
    (quietly(load)['service']!['create'] as CreateService)(options);
  return { raft: { create: raft }, service: { create: service } };
};

/** A service may rely on what its own Raft adds, such as a no-op. If it stalls on the reference, it is tried there too. */
const playTask = (parts: Parts, task: Task, schedule: Schedule): RaftRun => {
  const run = play(schedule, () => programOf(parts, task));
  if (task.subject !== 'service' || !run.missed) return run;
  try {
    const own = quietly(() => play(schedule, () => programOf(parts, { ...task, subject: 'both' })));
    return judgeRun(own, task.laws) ? run : own;
  } catch {
    // The checks of Raft report what it throws.
    return run;
  }
};

const lawsUpTo = (place: number): readonly Law[] => [
  ...new Set(TASKS.slice(0, place + 1).flatMap(({ laws }) => laws)),
];

/** Whether the first law that this run breaks also breaks in a scene of an earlier check that judges it. */
const isExcused = (parts: Parts, run: RaftRun, place: number): boolean => {
  const law = firstBroken(lawsUpTo(place - 1), turnsOf(run));
  if (!law) return false;
  const owner = TASKS.findIndex(({ laws }) => laws.includes(law));
  return TASKS.slice(owner, place).some((task) =>
    task.scenes.some((scene) => law(turnsOf(quietly(() => playTask(parts, task, scene))))),
  );
};

const withInput = (schedule: Schedule, finding: Finding | undefined): Finding | undefined =>
  finding && { ...finding, input: scheduleText(schedule) };

const checkOf = (task: Task, place: number): Check => {
  const {
    subject,
    laws: ownLaws,
    scenes,
    nemesis,
    lastScenes = [],
    walks,
    tried,
    probe,
    ...stated
  } = task;
  const laws = lawsUpTo(place);
  const judge = ({ kind }: Input, run: Run): Finding | undefined =>
    kind && run.isExcused && !EXCUSED[kind](run, ownLaws) ? undefined : judgeRun(run, laws);
  return check<Input, Run>({
    ...stated,
    inputs: ({ random }) => [
      ...scenes.map((scene, index): Input => ({ ...scene, kind: index === 0 ? 'first' : 'scene' })),
      ...(nemesis ? drawSchedules(random, nemesis) : []).map((drawn): Input => ({
        ...drawn,
        kind: 'random',
      })),
      ...lastScenes.map((scene): Input => ({ ...scene, kind: 'scene' })),
      ...(walks ? drawWalks(random.fork('walks'), walks) : []).map((walk): Input => ({
        ...walk,
        kind: 'random',
      })),
    ],
    observe(parts, input, _others, load) {
      const copies = load ? copiesBy(load) : parts;
      const playOn = (code: Parts): Run => {
        const run = playTask(code, task, input);
        return { ...run, isExcused: input.kind !== undefined && isExcused(copies, run, place) };
      };
      if (subject !== 'both') return playOn(copies);
      // Only the last check shows a variable outside `create`.
      return noteSharing(
        playOn(parts),
        () => playOn(copies),
        (run) => judge(input, run),
      );
    },
    judge(input, run) {
      const finding = withInput(input, judge(input, run));
      return finding && run.shares ? whySharing(finding, 'raft.ts') : finding;
    },
    smaller: ({ kind: _, ...schedule }) => smaller(schedule),
    inputText: scheduleText,
    describe: (_, run) => linesOf(run),
    recording: (_, run) => recordingOf(run),
    proves: (count) => `${count} schedules with ${tried}`,
    ...(probe && {
      probes: [
        {
          name: probe.name,
          inputs: () => [probe.scene],
          text: () => probe.text,
          judge: (schedule, run) => withInput(schedule, judgeSafety(run, [probe.law])),
        },
      ],
    }),
  });
};

export const raftChecks: readonly Check[] = TASKS.map(checkOf);
