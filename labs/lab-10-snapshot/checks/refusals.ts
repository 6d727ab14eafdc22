/**
 * Check 10.5 of lab 10 (snapshots): no state may be lost if the disk refuses a call in one save, or in several saves in
 * a row. The save after that must work.
 */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import { createDisk, type SimulatedDisk } from '../disk.ts';
import { tailCause } from './clues.ts';
import {
  foundWords,
  isOurs,
  findWrongRecovery,
  readerOf,
  saveAs,
  settled,
  traceOf,
  type Recovery,
  type Start,
} from './cuts.ts';
import {
  INTERRUPTED_MAX,
  NEXT_SAVE_THROWS,
  saveNext,
  shownNext,
  type NextSave,
} from './next-save.ts';
import { drawState } from './states.ts';

interface States {
  /** The state that was saved before. Without one, the refused save is the first on this disk. */
  readonly old?: string;
  readonly state: string;
  /** What is saved after the refused save. By default, it is the same state again. */
  readonly next?: string;
  /** The most saves in a row that are refused. */
  readonly refusedMax: number;
  /** Only refused calls of this method are judged. */
  readonly method?: string;
}

export const methodOf = (call: string): string =>
  call === 'sync folder' ? 'syncFolder' : call.split(' ')[0]!;

/** A save in which one call was refused. */
interface Refusal {
  /** The call, such as `sync new`. */
  readonly call: string;
  /** `save` returned, and did not throw. */
  readonly hasReturned: boolean;
  /** What `load` gives after a power cut, if that is wrong. */
  readonly wrong?: Recovery | undefined;
  /** The following save, if it breaks a property. */
  readonly next?: NextTry;
}

interface NextTry extends NextSave {
  readonly isRestarted: boolean;
  /** The refused calls, one for each save before, and the steps of these saves. */
  readonly calls: readonly string[];
  readonly saves: readonly (readonly string[])[];
}

/** Whether `save` returns. */
const hasSaved = (started: Parts, disk: SimulatedDisk, state: string): boolean => {
  try {
    return !saveAs('refused save', started, disk, state).isAsync;
  } catch (error) {
    if (isOurs(error)) throw error;
    return false;
  }
};

const firstText = ({ old }: States): string => (old === undefined ? ' in the first save' : '');

const namesOf = ({ old, state, next }: States) => ({
  ...(next !== undefined && { [next]: 'the next state' }),
  ...(old !== undefined && { [old]: 'the old state' }),
  [state]: 'the new state',
});

const judgeNext = (next: NextTry, states: States): Finding => {
  const names = namesOf(states);
  const again = states.next === undefined ? 'the same state' : names[states.next];
  const { threw, hasReturned, isRestarted, calls, saves } = next;
  const isOne = calls.length === 1;
  const refused = calls.map((call) => `"${call}"`).join(', then ');
  const between = isRestarted ? 'save throws, and the program is started again' : 'save throws';
  const common = {
    input: `the disk refuses ${refused}${isOne ? ' once' : ''}${firstText(states)}, and then ${again} is saved`,
    ...shownNext(next, names, saves, between),
  };
  if (threw !== undefined) return { ...common, ...NEXT_SAVE_THROWS };
  const because =
    'a refused call can leave a file torn or only in the page cache, so the next save cannot rely on it';
  return hasReturned
    ? {
        ...common,
        diagnosis: 'second-try-saves-nothing',
        headline: 'After a refused call, the next save returns, and its state is not durable',
        expected: `load gives ${names[states.next ?? states.state]}`,
        because,
        ...tailCause(next.wrong?.clue),
      }
    : {
        ...common,
        diagnosis: 'second-try-loses-both',
        headline: isOne
          ? 'After a refused call, a power cut during the next save takes both states away'
          : `After ${calls.length} refused saves in a row, a power cut during the next takes every state away`,
        expected: 'load gives the old state or the new state',
        because,
      };
};

/** The file in which a refused write has stopped. */
const halfWrittenBy = (disk: SimulatedDisk, call: string): ReadonlySet<number> => {
  const { names } = disk.image(disk.steps.indexOf(`${call}: refused`) + 1);
  const files = [...names].filter(([path]) => call === `write ${path.slice(1)}`);
  return new Set(files.map(([, file]) => file));
};

interface Program extends States {
  readonly started: Parts;
  readonly start: Start;
  /** A copy of the code that has saved nothing. */
  readonly reader: Parts;
}

/** Saves again after the refused saves: first in the same program, then after a restart. */
const saveOnceMore = (
  disks: readonly SimulatedDisk[],
  failing: number,
  { started, start, reader, old, state, next: nextState = state }: Program,
): NextTry | undefined => {
  const calls = disks.map((disk) => disk.calls[failing]!);
  const damaged = new Set(disks.flatMap((disk, index) => [...halfWrittenBy(disk, calls[index]!)]));
  for (const isRestarted of [false, true]) {
    const disk = disks.at(-1)!.handOver();
    if (isRestarted) disk.note({ on: 'restart' });
    const next = saveNext({
      started: isRestarted ? start() : started,
      reader,
      disk,
      damaged,
      state: nextState,
      olders: [old, state],
    });
    if (next) return { ...next, isRestarted, calls, saves: disks.map(({ steps }) => steps) };
  }
  return undefined;
};

/** Retries a save while the disk refuses the same call each time, and then tests the next save. */
const saveInVain = (
  before: SimulatedDisk,
  failing: number,
  program: Program,
): NextTry | undefined => {
  const disks: SimulatedDisk[] = [];
  while (disks.length < program.refusedMax) {
    const disk = disks.at(-1)?.handOver(undefined, failing) ?? settled(before, { failing });
    if (hasSaved(program.started, disk, program.state)) return undefined;
    disks.push(disk);
  }
  return saveOnceMore(disks, failing, program);
};

export const refusalCheck: Check = check({
  id: '10.5',
  law: 'If the disk refuses a call, save throws, and no state is lost',
  points: 14,
  place: { file: 'store.ts', symbol: 'save' },
  after: ['10.1'],
  inputs: ({ random }): readonly States[] => [
    ...[2, 1].map((size, index) => ({
      old: drawState(random, 2),
      state: drawState(random, size),
      refusedMax: index === 0 ? INTERRUPTED_MAX : 1,
    })),
    { state: 'ann 5, ben 12', refusedMax: 1 },
    { old: 'ann 4', state: 'ann 5', next: 'ann 4', refusedMax: 1 },
  ],
  observe(parts, input, _others, start = () => parts): { readonly refusals: readonly Refusal[] } {
    const { old, state, refusedMax } = input;
    const reader = readerOf(parts, start);
    /** A program that has saved the old state, and its disk. */
    const afterOldSave = () => {
      const [started, disk] = [start(), createDisk()];
      if (old !== undefined) saveAs('old save', started, disk, old);
      return { started, disk };
    };
    const before = afterOldSave().disk;
    const states = { ...input, start, reader };
    const refusals: Refusal[] = [];
    for (let failing = 0; ; failing++) {
      const disk = settled(before, { failing });
      // Only a program that has saved the old state itself can remember it.
      const started = input.next === undefined ? start() : afterOldSave().started;
      const hasReturned = hasSaved(started, disk, state);
      const call = disk.calls[failing];
      if (call === undefined) return { refusals };
      if (input.method && methodOf(call) !== input.method) continue;
      const allowed = hasReturned ? [state] : [state, old];
      const damaged = hasReturned ? undefined : halfWrittenBy(disk, call);
      const wrong = findWrongRecovery({ reader, disk, when: 'after', allowed, damaged });
      if (wrong) return { refusals: [...refusals, { call, hasReturned, wrong }] };
      // A refusal before the first step leaves nothing behind, so no next save is tried. Many programs read their files
      // at that point.
      const next =
        hasReturned || disk.steps.length === 0
          ? undefined
          : (saveOnceMore([disk], failing, { ...states, started }) ??
            (refusedMax > 1
              ? saveInVain(before, failing, { ...states, started: start() })
              : undefined));
      refusals.push({ call, hasReturned, ...(next && { next }) });
      if (next) return { refusals };
    }
  },
  judge(states, { refusals }): Finding | undefined {
    for (const { call, hasReturned, wrong, next } of refusals) {
      if (next) return judgeNext(next, states);
      if (!wrong) continue;
      const found = foundWords(wrong, namesOf(states));
      const common = {
        input: `the disk refuses "${call}" once${firstText(states)}`,
        call: 'refused save',
        trace: traceOf(wrong, found),
      };
      return hasReturned
        ? {
            ...common,
            diagnosis: 'returns-after-a-refusal',
            headline: 'The disk has refused a call, and save returns as if the state were saved',
            saw: `save returned; after a power cut, ${found}`,
            expected: 'save throws',
            because:
              call.startsWith('sync ') && call !== 'sync folder'
                ? 'after a failed fsync the file can contain anything, even if a later fsync succeeds'
                : 'when save returns, the node relies on its state being durable',
          }
        : {
            ...common,
            diagnosis: 'loses-both-states',
            headline: 'The disk has refused a call, and both states are lost',
            saw: `save threw; after a power cut, ${found}`,
            expected: 'load gives the old state or the new state',
            because: 'a save that fails must not cost the state before it',
          };
    }
    return undefined;
  },
  inputText: () => 'a save on a disk that refuses one call',
  proves: (_, seen) =>
    `${seen.flatMap(({ refusals }) => refusals).length} refused calls: a full disk, a failed fsync, a failed rename`,
});
