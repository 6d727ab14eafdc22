/**
 * Runs a history (a series of saves with faults) on the learner's code in lab 10 (snapshots), and compares the results
 * of `load` with a model of what the stub specifies. The model is the list of states that `load` may give:
 *
 *   a save begins    its state is added
 *   a save returns   only its state is left
 *   a power cut      only the state that `load` finds then is left
 */
import type { Check, FailedInput, Finding, Parts } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { passesQuietly, quietly } from '#labs/harness/checks/quietly.ts';
import { createRandom } from '#reference/sim/random.ts';
import { createDisk, type DiskImage } from '../disk.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import type { Explained } from './causes.ts';
import { tailCause } from './clues.ts';
import {
  afterCut,
  findWrongRecovery,
  foundWords,
  isAmong,
  isOurs,
  loadFrom,
  readerOf,
  saveAs,
  traceOf,
  tryLoad,
  type Recovery,
  type Start,
} from './cuts.ts';
import {
  historyText,
  isLoadedAfter,
  LATE_REFUSALS,
  plainState,
  plainText,
  shorterThan,
  withoutFaults,
  withoutRefusals,
  type History,
  type Refusal,
} from './histories.ts';
import { NEXT_SAVE_THROWS } from './next-save.ts';
import { methodOf, refusalCheck } from './refusals.ts';
import { shown } from './states.ts';
import { forgetTrials, report } from './trials.ts';

/** The first result of `load` that the model does not allow. */
interface Violation {
  /** What has happened before, a line for each event. */
  readonly events: readonly string[];
  /** The number of saves that have begun. */
  readonly saves: number;
  /** The allowed states, in words. */
  readonly allowed: string;
  /** What `load` gave after a power cut that came during or after the last save. */
  readonly recovery?: Recovery;
  /** If there was no power cut, what `load` gave in the running program, and whether it is right after a restart. */
  readonly loaded?: { readonly words: string; readonly isRightAnew: boolean };
}

/** When the power is cut: in the middle of each save, or after it. */
type Cuts = readonly ('during' | 'after')[];

/**
 * The fault-free saves stop after this many disk calls, because a program that keeps every generation needs more calls
 * with each save.
 */
const CALLS_MAX = 12_000;

const stateText = (state: unknown): string =>
  typeof state === 'string' ? shown(state) : wordsOf(state);

/**
 * Whether no file has two names. The simulator can keep a later rename of a file and lose an earlier one, but the lab
 * page does not mention that case.
 */
const hasOneNameEach = ({ names }: DiskImage): boolean =>
  new Set(names.values()).size === names.size;

/**
 * Runs a history, and returns its first violation. `reader` is a copy of the code that has saved nothing. If
 * `isLenient`, a load need only be right after a restart.
 */
const play = (
  start: Start,
  reader: Parts,
  { plain, saves }: History,
  cuts: Cuts,
  isLenient = false,
): Violation | undefined => {
  let program: Parts = start();
  let allowed: readonly (string | undefined)[] = [undefined];
  const events: string[] = [];
  let count = 0;

  let refusal: Refusal | undefined;
  /** The calls of the running save that `refusal` is about. */
  let calls: string[] = [];
  const failing = (call: string): boolean => {
    if (methodOf(call) !== refusal?.method) return false;
    const index = calls.push(call) - 1 - refusal.skipped;
    return 0 <= index && index < refusal.times;
  };
  // As in a node, a program gets the same object for all its calls.
  let disk = createDisk({ failing });

  const violation = (seen: Partial<Violation>): Violation => ({
    events: plain > 0 ? [plainText(Math.min(plain, count)), ...events] : events,
    saves: count,
    allowed: [...new Set(allowed)].map(stateText).join(' or '),
    ...seen,
  });
  const wrongLoad = (): Violation | undefined => {
    const from = disk.calls.length;
    const found = tryLoad(() => named('load', () => functionsOf(program).load(disk)));
    const isRightAnew = (): boolean => isAmong(allowed, loadFrom(reader, disk.image()), reader);
    const isWrong = !isAmong(allowed, found, reader) && !(isLenient && isRightAnew());
    disk.note({ on: 'load' });
    report({ disk, load: { found, calls: disk.calls.slice(from) }, allowed, isWrong });
    if (!isWrong) return undefined;
    return violation({
      loaded: { words: found.other ?? stateText(found.text), isRightAnew: isRightAnew() },
    });
  };

  while (count < plain && disk.calls.length < CALLS_MAX) {
    const state = plainState(++count);
    disk.note({ on: 'save', state });
    quietly(() => functionsOf(program).save(disk, state));
    disk.note({ on: 'end', how: 'returns' });
    allowed = [state];
    const wrong = isLoadedAfter(count) && quietly(wrongLoad);
    if (wrong) return wrong;
  }

  for (const save of saves) {
    const { state, crash } = save;
    if (save.isRestarted)
      [program, disk] = [start(), disk.handOver(undefined, failing).note({ on: 'restart' })];
    const wrong = save.isLoaded && wrongLoad();
    const before = `${save.isRestarted ? 'restart, ' : ''}${save.isLoaded ? 'load, ' : ''}`;
    if (wrong)
      return { ...wrong, events: [...wrong.events, ...(save.isRestarted ? ['restart'] : [])] };

    const from = disk.steps.length;
    [refusal, calls] = [save.refusal, []];
    const refusedCalls = () => calls.slice(refusal?.skipped).slice(0, refusal?.times);
    let hasReturned: boolean;
    try {
      hasReturned = !saveAs(`save ${++count}`, program, disk, state).isAsync;
    } catch (error) {
      if (isOurs(error) || refusedCalls().length === 0) throw error;
      hasReturned = false;
    }
    const refused = refusedCalls().map((call) => `"${call}"`);
    refusal = undefined;
    const begun = `${before}save ${shown(state)}${refused.length > 0 ? `: the disk refuses ${refused.join(', ')}` : ''}`;
    const ended = `${begun}; it ${hasReturned ? 'returns' : 'throws'}`;

    const meanwhile = [...allowed, state];
    for (const when of cuts) {
      const isDone = when === 'after' && hasReturned;
      allowed = isDone ? [state] : meanwhile;
      const recovery = findWrongRecovery({ reader, disk, from, when, allowed });
      if (!recovery) continue;
      events.push(when === 'after' ? ended : begun);
      return violation({ recovery });
    }
    if (!crash) {
      events.push(ended);
      continue;
    }

    // The save has run to its end. The next program gets the disk of an earlier moment.
    const moment = from + Math.ceil(crash.progress * Math.max(0, disk.steps.length - from - 1));
    events.push(`${begun}: ${[...disk.steps.slice(from, moment), crash.event].join(', ')}`);
    program = start();
    if (crash.event === 'SIGKILL') {
      [disk, allowed] = [disk.handOver(moment, failing).note({ on: 'SIGKILL' }), meanwhile];
    } else {
      const images = disk.cut(moment).filter(hasOneNameEach);
      const image = images[Math.floor(crash.outcome * images.length)]!;
      [disk, allowed] = [
        afterCut(disk, moment, { image, failing }),
        [loadFrom(reader, image).text],
      ];
      events.push(`${events.pop()}; the disk has ${stateText(allowed[0])} then`);
    }
  }
  return wrongLoad();
};

const EVENTS_SHOWN_MAX = 6;

const findingOf = (violation: Violation): Finding => {
  const { events, saves, allowed, recovery, loaded } = violation;
  const trace = events.slice(-EVENTS_SHOWN_MAX).map((text) => ({ text }));
  const common = {
    input: `${saves} ${saves === 1 ? 'save' : 'saves'} on one disk, as listed below`,
    expected: `load gives ${allowed}`,
  };
  if (!recovery) {
    const saw = `load gives ${loaded!.words}`;
    return {
      ...common,
      diagnosis: 'loads-another-state',
      headline: 'load gives a wrong state, although the power has stayed on',
      saw,
      because: loaded!.isRightAnew
        ? 'after a restart, load is right on the same files: the program remembers something that is out of date'
        : 'load is wrong after a restart too: look at what save writes, and at how load chooses a file',
      trace: [...trace, { text: 'load', bad: true, mark: saw }],
      place: { file: 'store.ts', symbol: 'load' },
      call: 'load',
    };
  }
  const saw = foundWords(recovery, {});
  const steps = recovery.steps.slice(-8).join(', ') || 'none';
  return {
    ...common,
    diagnosis: 'returned-save-is-lost',
    headline: 'A power cut loses a state that was saved',
    saw,
    because:
      'save may return only when its state is durable, and this state must stay where load finds it until a newer one is durable',
    trace: [...trace, { text: `steps of this save: ${steps}` }, traceOf(recovery, saw).at(-1)!],
    call: `save ${saves}`,
    ...tailCause(recovery.clue),
  };
};

const isHistory = (input: unknown): input is History => 'plain' in (input as object);

const ALL_CUTS: Cuts = ['during', 'after'];

const verdicts = new WeakMap<Parts, Map<string, boolean>>();

/**
 * Whether the code passes those inputs of 10.5 in which the disk refuses this method. It is called only after a
 * failure, and its result is cached.
 */
const copesWith = (method: string, parts: Parts, start: Start): boolean => {
  const known = verdicts.getOrInsertComputed(parts, () => new Map());
  const random = createRandom(method);
  const passes = (): boolean =>
    refusalCheck
      .inputs({ random, own: random })
      .map((input) => ({ ...(input as object), method }))
      .every(
        (input) => !refusalCheck.judge(input, refusalCheck.observe(parts, input, {}, start)),
      ) &&
    LATE_REFUSALS.filter(({ saves }) => saves[0]!.refusal!.method === method).every(
      (history) => !play(start, readerOf(parts, start), history, ALL_CUTS, true),
    );
  return known.getOrInsertComputed(method, () => passesQuietly(passes));
};

interface Played extends Explained {
  readonly violation?: Violation | undefined;
}

/**
 * Observes a history with faults. A history mixes what several checks test, so a failing one is run again without some
 * of its faults, to find the check that the failure belongs to.
 */
const observeFaults = (parts: Parts, start: Start, history: History): Played => {
  const played = (each: History, isLenient = false): Violation | undefined =>
    play(start, readerOf(parts, start), each, ALL_CUTS, isLenient);
  let violation = played(history);
  if (!violation) return {};
  if (violation.loaded && passesQuietly(() => Boolean(played(withoutFaults(history))?.loaded))) {
    if (passesQuietly(() => !played(history, true)?.recovery))
      return { violation, causedBy: ['10.3'] };
    forgetTrials();
    violation = played(history, true) ?? violation;
  }
  const isOfRefusals =
    history.saves
      .slice(0, Math.max(0, violation.saves - history.plain))
      .some(({ refusal }) => refusal && !copesWith(refusal.method, parts, start)) &&
    passesQuietly(() => !played(withoutRefusals(history), true));
  return { violation, causedBy: isOfRefusals ? ['10.5'] : [] };
};

/** Observes a history without faults. The power is cut only after a save. */
export const observeLife = (parts: Parts, start: Start, history: History): Played => ({
  violation: play(start, readerOf(parts, start), history, ['after']),
});

/** Extends a check with histories, which follow its own inputs. */
export const withHistories = (
  own: Check,
  histories: () => readonly History[],
  observe: typeof observeFaults = observeFaults,
): Check => ({
  ...own,
  inputs: (draw) => [...own.inputs(draw), ...histories()],
  observe: (parts, input, others, start = () => parts) =>
    isHistory(input) ? observe(parts, start, input) : own.observe(parts, input, others, start),
  judge: (input, seen: Played) =>
    isHistory(input) ? seen.violation && findingOf(seen.violation) : own.judge(input, seen),
  causes({ input, thrownAt }) {
    if (!thrownAt || !isHistory(input)) return [];
    const isSame = (theirs: FailedInput): boolean =>
      theirs.thrownAt === thrownAt || theirs.finding?.diagnosis === NEXT_SAVE_THROWS.diagnosis;
    return [{ check: '10.5', isSame, control: withoutRefusals(input) }];
  },
  smaller: (input) => (isHistory(input) ? shorterThan(input) : (own.smaller?.(input) ?? [])),
  inputText: (input) => (isHistory(input) ? historyText(input) : own.inputText!(input)),
  proves(_, seen, inputs) {
    const count = inputs.findIndex(isHistory);
    const saves = inputs.filter(isHistory).map(({ plain, saves }) => plain + saves.length);
    const proved = own.proves(count, seen.slice(0, count), inputs.slice(0, count));
    return `${proved}; up to ${Math.max(...saves)} saves in a row`;
  },
});
