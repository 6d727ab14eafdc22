/**
 * Makes the checks of the tasks: each plays schedules in a world in which every server runs the learner's code.
 *
 * A check judges its own laws and those of the checks before it, because some mistakes need a log or a client to show.
 * But a slip is charged once: a law that the scenes of an earlier check already find broken is overlooked.
 */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import type { CreateRaft, CreateService } from '#contracts/raft.ts';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import { linesOf, scheduleText } from '#labs/harness/raft-world/describe.ts';
import { play } from '#labs/harness/raft-world/play.ts';
import type { RaftRun, Schedule } from '#labs/harness/raft-world/run.ts';
import type { Program } from '#labs/harness/raft-world/server.ts';
import { turnsOf } from '#labs/harness/raft-world/turns.ts';
import { noteSharing, whySharing } from '#labs/harness/world/shared-state.ts';
import { create as referenceRaft } from '#reference/layers/raft/raft.ts';
import { judgeRun } from './judge.ts';
import type { Law } from './laws/law.ts';
import { drawSchedules } from './nemesis.ts';
import { smaller } from './smaller.ts';
import { TASKS, type Task } from './tasks.ts';

interface Run extends RaftRun {
  /** The laws that an earlier check reports, by their place among those of this check. */
  readonly charged?: readonly number[];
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

/** Whether this law breaks in a scene of an earlier check that judges it. */
const isCharged = (parts: Parts, law: Law, before: number): boolean =>
  TASKS.slice(0, before).some(
    (task, place) =>
      lawsUpTo(place).includes(law) &&
      task.scenes.some((scene) => law(turnsOf(quietly(() => playTask(parts, task, scene))))),
  );

const withInput = (schedule: Schedule, finding: Finding | undefined): Finding | undefined =>
  finding && { ...finding, input: scheduleText(schedule) };

const checkOf = (task: Task, place: number): Check => {
  const { subject: _subject, laws: _laws, scenes, nemesis, tried, probe, ...stated } = task;
  const laws = lawsUpTo(place);
  const judge = (run: Run): Finding | undefined =>
    judgeRun(
      run,
      laws.filter((_, index) => !run.charged?.includes(index)),
      laws,
    );
  return check<Schedule, Run>({
    ...stated,
    inputs: ({ random }) => [...scenes, ...(nemesis ? drawSchedules(random, nemesis) : [])],
    observe(parts, schedule, _others, load) {
      const copies = load ? copiesBy(load) : parts;
      const playOn = (code: Parts): Run => {
        const run = playTask(code, task, schedule);
        const turns = turnsOf(run);
        const charged = laws.flatMap((law, index) =>
          law(turns) && isCharged(copies, law, place) ? index : [],
        );
        return { ...run, charged };
      };
      // Only the last check shows a variable outside `create`.
      return task.subject === 'both'
        ? noteSharing(playOn(parts), () => playOn(copies), judge)
        : playOn(copies);
    },
    judge(schedule, run) {
      const finding = withInput(schedule, judge(run));
      return finding && run.shares ? whySharing(finding, task.place.file) : finding;
    },
    smaller,
    inputText: scheduleText,
    describe: (_, run) => linesOf(run),
    proves: (count) => `${count} schedules with ${tried}`,
    ...(probe && {
      probes: [
        {
          name: probe.name,
          inputs: () => [probe.scene],
          text: () => probe.text,
          judge: (schedule, run) => withInput(schedule, judgeRun(run, [probe.law])),
        },
      ],
    }),
  });
};

export const raftChecks: readonly Check[] = TASKS.map(checkOf);
