/**
 * Builds checks 15.1 to 15.11 of lab 15 (Raft) from `tasks.ts`. Each runs schedules in a simulated cluster in which
 * every server runs the learner's code.
 *
 * A check judges its own laws and those of the checks before it, because some mistakes show only with a log or a
 * client. But a slip (a small mistake) costs points only once: see `slips.ts`.
 */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import type { CreateRaft, CreateService } from '#contracts/raft.ts';
import { passesQuietly, quietly } from '#labs/harness/checks/quietly.ts';
import { linesOf, scheduleText } from '#labs/harness/raft-world/describe.ts';
import { play } from '#labs/harness/raft-world/play.ts';
import { recordingOf } from '#labs/harness/raft-world/recording.ts';
import type { RaftRun, Schedule } from '#labs/harness/raft-world/run.ts';
import type { Program } from '#labs/harness/raft-world/server.ts';
import { noteSharing, whySharing } from '#labs/harness/world/shared-state.ts';
import { create as referenceRaft } from '#reference/layers/raft/raft.ts';
import { judgeRun, judgeSafety } from './judge.ts';
import type { Law } from './laws/law.ts';
import { drawSchedules } from './nemesis.ts';
import {
  causesFor,
  findingFor,
  lawsBrokenIn,
  withEvidence,
  type Input,
  type Run,
} from './slips.ts';
import { smaller } from './smaller.ts';
import { TASKS, type Task } from './tasks.ts';
import { drawWalks } from './walks.ts';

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

/**
 * Runs one schedule. A service may rely on something that the learner's Raft adds, such as a no-op. So if it makes no
 * progress on the reference's Raft, it is also tried on the learner's.
 */
const playTask = (parts: Parts, task: Task, schedule: Schedule): RaftRun => {
  const run = play(schedule, () => programOf(parts, task));
  if (task.subject !== 'service' || !run.missed) return run;
  let own = run;
  const passes = passesQuietly(() => {
    own = play(schedule, () => programOf(parts, { ...task, subject: 'both' }));
    return !judgeRun(own, task.laws);
  });
  return passes ? own : run;
};

/**
 * The cache of `brokenInScenes`, keyed by the program's loader. Shrinking needs the same evidence for each schedule
 * that it tries.
 */
const sceneLaws = new WeakMap<() => Parts, Map<Task, readonly Law[]>>();

/** The laws that a program breaks in the scenes (fixed schedules) of a task. */
const brokenInScenes = (load: () => Parts, task: Task): readonly Law[] => {
  const known = sceneLaws.getOrInsertComputed(load, () => new Map());
  if (!known.has(task)) {
    const laws: Law[] = [];
    // A scene in which the code throws gives no evidence.
    for (const scene of [...task.scenes, ...(task.lastScenes ?? [])])
      passesQuietly(() => {
        laws.push(...lawsBrokenIn(playTask(copiesBy(load), task, scene), task));
        return true;
      });
    known.set(task, laws);
  }
  return known.get(task)!;
};

const withInput = (schedule: Schedule, finding: Finding | undefined): Finding | undefined =>
  finding && { ...finding, input: scheduleText(schedule) };

const checkOf = (task: Task): Check => {
  const {
    subject,
    laws: _,
    scenes,
    nemesis,
    lastScenes = [],
    walks,
    tried,
    probe,
    ...stated
  } = task;
  return check<Input, Run>({
    ...stated,
    inputs: ({ random }) => [
      ...scenes.map((scene, index): Input => ({ ...scene, kind: index === 0 ? 'first' : 'scene' })),
      ...[
        ...(nemesis ? drawSchedules(random, nemesis) : []),
        ...lastScenes,
        ...(walks ? drawWalks(random.fork('walks'), walks) : []),
      ].map((schedule): Input => ({ ...schedule, kind: 'further' })),
    ],
    observe(parts, input, _others, load = () => parts) {
      const playOn = (code: Parts): Run => {
        const run = playTask(code, task, input);
        return input.kind && subject !== 'service'
          ? withEvidence(run, task, (earlier) => brokenInScenes(load, earlier))
          : run;
      };
      if (subject !== 'both') return playOn(copiesBy(load));
      // Only in the last check do the servers share one copy of the code, which exposes a variable outside `create`.
      return noteSharing(
        playOn(parts),
        () => playOn(copiesBy(load)),
        // Without a broken law, only the history and the goal are left to judge.
        (run) => (run.shownBy?.length === 0 ? judgeRun(run, []) : findingFor(input, run, task)),
      );
    },
    judge(input, run) {
      const finding = withInput(input, findingFor(input, run, task));
      return finding && run.shares ? whySharing(finding, 'raft.ts') : finding;
    },
    causes: (failed) => causesFor(failed, task),
    smaller,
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
