/**
 * The world of a learner's folder. The steps are played as far as the code is written, and then as own schedules
 * are. So what is found here is what the lab finds in `schedules.txt`.
 */
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import type { Recording } from '#reference/picture/recording.ts';
import type { Lab } from '#labs/catalog.ts';
import type { FolderSubject } from '../context/places.ts';
import { watchFolder } from '../context/saves.ts';
import { whereText } from '../naming.ts';
import { writtenToken } from '../grading/check.ts';
import { judgeReply, type Judgement } from '../grading/judge.ts';
import { diskFiles } from '../grading/node/files.ts';
import type { SourceLine } from '../grading/result.ts';
import { readText } from '../grading/node/source-text.ts';
import { findSpelled } from '../grading/spelling.ts';
import type { LoadedCode } from '../grading/target.ts';
import { foundIn } from '../gossip-world/recording.ts';
import type { Seen } from './checkpoint.ts';
import type { Rules } from './rules.ts';
import type { Turn } from './turns.ts';
import { createPlayer, perform, smallest } from './player.ts';
import { withDecisions } from './decisions.ts';
import { createCheckWatcher } from './check-watcher.ts';
import type { PlayedSchedule, Problem, Whose, PlayWorld } from './world.ts';

export interface PlayWorldOptions {
  readonly lab: Lab;
  readonly subject: FolderSubject;
  readonly rules: Rules;
  /** Told in a line how saves are followed, where the system does not report them. */
  readonly note?: (line: string) => void;
}

const SEED = 'own';

/** Writes a line below the others, unless it stands there already. */
const addLine = async (path: string, line: string): Promise<void> => {
  const text = existsSync(path) ? await readText(path) : '';
  if (text.split('\n').includes(line)) return;
  await writeFile(path, `${text}${text === '' || text.endsWith('\n') ? '' : '\n'}${line}\n`);
};

export const openWorld = (options: PlayWorldOptions): PlayWorld => {
  const { lab, subject, rules, note = () => {} } = options;
  const { playCheck, own } = rules;
  const title = `Lab ${lab.number}, a schedule of your own`;
  const players = {
    mine: createPlayer(
      {
        lab,
        subject: subject.name,
        folder: subject.folder,
        ...(subject.sandbox && { sandbox: subject.sandbox }),
      },
      rules.checkpoint,
    ),
    reference: createPlayer({ lab, subject: 'reference', reference: true }, rules.checkpoint),
  };
  // It gets ready while the browser opens; whoever plays first hears of a defect.
  players.mine.ready().catch(() => undefined);
  const checkWatcher = createCheckWatcher(lab, subject);
  const listeners = new Set<() => void>();
  let saveCount = 0;
  const saved = (): void => {
    saveCount++;
    players.mine.renew();
    checkWatcher.renew();
    for (const changed of listeners) changed();
  };
  const saves = watchFolder(subject.folder, saved, note);

  const readSteps = (steps: readonly string[]): Turn => {
    const unknown = steps.find((step) => !rules.isStep(step));
    if (unknown !== undefined) throw new Fault('usage', `no step of a schedule: ${unknown}`);
    const why = rules.whyTooLong?.(steps);
    if (why) throw new Fault('usage', `This turn is too long: ${why}. Go back to an earlier step`);
    return steps;
  };

  const shownWhere = (where: SourceLine, whose: Whose): string =>
    // Files of the reference are named from the project's root.
    whereText(where, whose === 'mine' ? subject.pathOf : (file) => file);

  const problemIn = (judgement: Judgement, whose: Whose): Problem | undefined => {
    if (judgement.verdict === 'defect') throw new Error(judgement.reason);
    if (!('reason' in judgement)) return undefined;
    const { reason, where } = judgement;
    const task = 'task' in judgement && { task: judgement.task };
    return { reason, where: shownWhere(where, whose), ...task };
  };

  const recorded = (run: unknown): Recording => {
    const recording = rules.recordingOf(run);
    return { ...recording, title, events: withDecisions(recording.events) };
  };
  const empty = recorded(rules.emptyRun);

  /** Plays the steps; if the code comes to no end, as many of them as it can, by halves. */
  const see = async (
    loaded: LoadedCode,
    steps: Turn,
  ): Promise<{ readonly seen?: Seen; readonly judgement: Judgement }> => {
    const play = async (count: number) => {
      const input = rules.inputOf(steps.slice(0, count));
      const { reply, judgement } = await perform(loaded, playCheck, input);
      if (reply.kind !== 'observed') return { judgement };
      const seen = rules.seenIn?.(reply.observation) ?? (reply.observation as Seen);
      const { thrown } = seen;
      const told = thrown ? judgeReply(loaded.code, playCheck, input, thrown) : judgement;
      return { seen, judgement: told };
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
    return { judgement: whole.judgement, ...(seen && { seen }) };
  };

  /** The first law that is broken, now or in the end; or else what stands in the way of knowing. */
  const foresee = async (
    loaded: LoadedCode,
    steps: Turn,
    whose: Whose,
  ): Promise<Partial<PlayedSchedule>> => {
    let problem: Problem | undefined;
    for (const { schedule, goesOn, isBeforeDigests } of rules.trialsOf(steps)) {
      const { reply, judgement } = await perform(loaded, own.check, schedule);
      problem ??= problemIn(judgement, whose);
      if (!('finding' in judgement) || reply.kind !== 'observed') continue;
      const found = foundIn(judgement.finding, shownWhere(judgement.where, whose));
      const recording = { ...recorded(reply.observation), finding: found };
      const token = whose === 'mine' ? writtenToken(own.check, SEED, schedule, loaded) : undefined;
      return {
        ...(goesOn ? { outlook: found, ending: recording } : { recording }),
        ...(isBeforeDigests && { isBeforeDigests }),
        ...(token !== undefined && { token }),
      };
    }
    return problem ? { problem } : {};
  };

  /** The shortest schedule in which the lab's own check finds the fault; undefined if it finds none. */
  const shortest = async (loaded: LoadedCode, steps: Turn): Promise<unknown> => {
    for (const schedule of rules.testsOf(steps)) {
      const found = await smallest(loaded, own.check, schedule);
      if (found) return found;
    }
    return undefined;
  };

  const play = async (steps: Turn, whose: Whose): Promise<PlayedSchedule> => {
    const loaded = await players[whose].ready();
    if ('kind' in loaded) {
      const { reason, where } = loaded;
      const at = where && { where: shownWhere(where, whose) };
      return { recording: empty, problem: { reason, ...at } };
    }
    const { seen, judgement } = await see(loaded, steps);
    const recording = seen ? recorded(seen.run) : empty;
    const problem = problemIn(judgement, whose);
    // An error is met again in every ending.
    if (problem && problem.task === undefined) return { recording, problem };
    return { recording, ...(await foresee(loaded, steps, whose)), ...(problem && { problem }) };
  };

  /** A save ends the process that runs the old code. A play that it interrupts begins again. */
  const playLatest = (steps: Turn, whose: Whose): Promise<PlayedSchedule> => {
    const savesBefore = saveCount;
    return play(steps, whose).catch((error: unknown) => {
      if (saveCount === savesBefore) throw error;
      return playLatest(steps, whose);
    });
  };

  return {
    play: async (given, whose) => playLatest(readSteps(given), whose),
    async keep(given) {
      const loaded = await players.mine.ready();
      const found = 'kind' in loaded ? undefined : await shortest(loaded, readSteps(given));
      if (!found) throw new Fault('usage', 'no fault is found in these steps now');
      const line = rules.lineOf(found);
      const read = own.read(line);
      if ('reason' in read) throw new Fault('usage', `this is no schedule: ${read.reason}`);
      await addLine(
        findSpelled(diskFiles, subject.folder, own.file) ?? join(subject.folder, own.file),
        line,
      );
      return { line, file: subject.pathOf(own.file) };
    },
    standing: () => checkWatcher.now(),
    saved(changed) {
      listeners.add(changed);
      return () => void listeners.delete(changed);
    },
    async close() {
      saves.close();
      await Promise.all([...Object.values(players), checkWatcher].map((each) => each.close()));
    },
  };
};
