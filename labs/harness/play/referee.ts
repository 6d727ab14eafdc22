/**
 * Runs the steps of the `play` page on the learner's or the reference's code, and judges them. The steps first run as
 * far as the code is written. Then they are judged like the learner's own schedules, so the page finds what the lab
 * finds in `schedules.txt`. This file does no I/O: the terminal and the workbench both use it.
 */
import { Fault } from '#contracts/faults.ts';
import type { Recording } from '#reference/picture/recording.ts';
import type { Lab } from '#labs/catalog.ts';
import { whereText } from '../naming.ts';
import { writtenToken } from '../grading/check.ts';
import { judgeReply } from '../grading/judge.ts';
import type { LoadProblem, SourceLine } from '../grading/result.ts';
import type { LoadedCode } from '../grading/target.ts';
import { foundIn } from '../gossip-world/recording.ts';
import type { Seen } from './checkpoint.ts';
import { withDecisions } from './decisions.ts';
import { perform, smallest, type JudgedRun, type PlayableCode, type Player } from './player.ts';
import type { Rules } from './rules.ts';
import type { Turn } from './turns.ts';
import type { PlayedSchedule, PlayWorld, Problem, Whose } from './world.ts';

export interface RefereeOptions {
  readonly lab: Lab;
  readonly rules: Rules;
  readonly mine: Player;
  readonly reference: () => Promise<PlayableCode | LoadProblem>;
  /** Returns the path of a learner's file as it is shown to people. */
  readonly pathOf: (file: string) => string;
}

export interface Referee extends Pick<PlayWorld, 'play'> {
  /**
   * Returns the line for `schedules.txt`. If the steps break a law in the learner's code, they are shrunk first.
   *
   * @throws Fault `usage` if the lab cannot read that line.
   */
  lineOf(steps: Turn, whose: Whose): Promise<string>;
  /** The learner's code has changed. A play that this interrupts begins again. */
  renew(): void;
}

const SEED = 'own';

export const createReferee = (options: RefereeOptions): Referee => {
  const { lab, rules, mine, reference, pathOf } = options;
  const { playCheck, own } = rules;
  const title = `Lab ${lab.number}, a schedule of your own`;
  let changes = 0;

  const readSteps = (steps: Turn): Turn => {
    const unknown = steps.find((step) => !rules.isStep(step));
    if (unknown !== undefined) throw new Fault('usage', `no step of a schedule: ${unknown}`);
    const why = rules.whyTooLong?.(steps);
    if (why) throw new Fault('usage', `This turn is too long: ${why}. Go back to an earlier step`);
    const refusal = rules.refusalOf?.(steps);
    if (refusal) throw new Fault('usage', refusal);
    return steps;
  };

  const shownWhere = (where: SourceLine, whose: Whose): string =>
    // Files of the reference are named from the project's root.
    whereText(where, whose === 'mine' ? pathOf : (file) => file);

  const problemIn = ({ reply, judgement }: JudgedRun, whose: Whose): Problem | undefined => {
    if (judgement.verdict === 'defect') throw new Error(judgement.reason);
    if (!('reason' in judgement)) return undefined;
    // Without a stack trace, the line of the verdict is only a guess.
    if (reply.kind === 'died' && !reply.stack) return { reason: `the code ${reply.reason}` };
    const { reason, where } = judgement;
    const task = 'task' in judgement && { task: judgement.task };
    return { reason, where: shownWhere(where, whose), ...task };
  };

  const recorded = (run: unknown): Recording => {
    const recording = rules.recordingOf(run);
    return { ...recording, title, events: withDecisions(recording.events) };
  };
  const empty = recorded(rules.emptyRun);

  /** Plays the steps. If the run does not finish, a binary search finds how many of the steps the code can play. */
  const see = async (
    loaded: PlayableCode,
    steps: Turn,
    whose: Whose,
  ): Promise<{ readonly seen?: Seen | undefined; readonly problem: Problem | undefined }> => {
    const play = async (count: number) => {
      const input = rules.inputOf(steps.slice(0, count));
      const run = await perform(loaded, playCheck, input);
      const { reply } = run;
      if (reply.kind !== 'observed') return { problem: problemIn(run, whose) };
      const seen = rules.seenIn?.(reply.observation) ?? (reply.observation as Seen);
      const { thrown } = seen;
      const judgement = thrown ? judgeReply(loaded.code, playCheck, input, thrown) : run.judgement;
      return { seen, problem: problemIn({ reply, judgement }, whose) };
    };
    const whole = await play(steps.length);
    if (whole.seen) return whole;
    let [most, tooMany, seen] = [-1, steps.length, undefined as Seen | undefined];
    while (tooMany - most > 1) {
      const count = Math.floor((most + tooMany) / 2);
      const part = await play(count);
      if (part.seen) [most, seen] = [count, part.seen];
      else tooMany = count;
    }
    return { seen, problem: whole.problem && { ...whole.problem, step: steps[most] } };
  };

  /**
   * Finds the first violated property, during the steps or in an ending after them. If there is none, returns any
   * problem that kept an ending from being judged.
   */
  const foresee = async (
    loaded: PlayableCode | LoadedCode,
    steps: Turn,
    whose: Whose,
  ): Promise<Partial<PlayedSchedule>> => {
    let problem: Problem | undefined;
    for (const { schedule, goesOn, isBeforeDigests } of rules.trialsOf(steps)) {
      const { reply, judgement } = await perform(loaded, own.check, schedule);
      problem ??= problemIn({ reply, judgement }, whose);
      if (!('finding' in judgement) || reply.kind !== 'observed') continue;
      const found = foundIn(judgement.finding, shownWhere(judgement.where, whose));
      const recording = { ...recorded(reply.observation), finding: found };
      const hasToken = whose === 'mine' && 'bundle' in loaded;
      const token = hasToken ? writtenToken(own.check, SEED, schedule, loaded) : undefined;
      return {
        ...(goesOn ? { outlook: found, ending: recording } : { recording }),
        ...(isBeforeDigests && { isBeforeDigests }),
        ...(token !== undefined && { token }),
      };
    }
    return problem ? { problem: { ...problem, isInEnding: true } } : {};
  };

  const play = async (steps: Turn, whose: Whose): Promise<PlayedSchedule> => {
    const loaded = await (whose === 'mine' ? mine.ready() : reference());
    if ('kind' in loaded) {
      const { reason, where } = loaded;
      const at = where && { where: shownWhere(where, whose) };
      return { recording: empty, problem: { reason, ...at } };
    }
    const { seen, problem } = await see(loaded, steps, whose);
    const recording = seen ? recorded(seen.run) : empty;
    // After an error, the endings are not tried, because each would meet the same error.
    if (problem && problem.task === undefined) return { recording, problem };
    return { recording, ...(await foresee(loaded, steps, whose)), ...(problem && { problem }) };
  };

  /** The shortest schedule in which the lab's own check finds a fault; undefined if it finds none. */
  const shortest = async (steps: Turn): Promise<unknown> => {
    const loaded = await mine.ready();
    if ('kind' in loaded) return undefined;
    for (const schedule of rules.testsOf(steps)) {
      const found = await smallest(loaded, own.check, schedule);
      if (found) return found;
    }
    return undefined;
  };

  /** A change of the code ends the child that runs the old code, so `act` begins again. */
  const withLatestCode = <Value>(act: () => Promise<Value>): Promise<Value> => {
    const changesBefore = changes;
    return act().catch((error: unknown) => {
      if (changes === changesBefore) throw error;
      return withLatestCode(act);
    });
  };

  return {
    play: (steps, whose) => withLatestCode(async () => play(readSteps(steps), whose)),
    async lineOf(steps, whose) {
      readSteps(steps);
      const failing = whose === 'mine' ? await withLatestCode(() => shortest(steps)) : undefined;
      const line = rules.lineOf(failing ?? rules.testsOf(steps)[0]);
      const read = own.read(line);
      if ('reason' in read) throw new Fault('usage', `this is no schedule: ${read.reason}`);
      return line;
    },
    renew() {
      changes++;
      mine.renew();
    },
  };
};
