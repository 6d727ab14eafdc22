/** 10.5: the disk refuses a call of one save, or of several in a row, and the state is saved again. */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import { createDisk, type DiskImage, type SimulatedDisk } from '../disk.ts';
import { functionsOf } from '../parts.ts';
import {
  foundWords,
  isOurs,
  recoveriesAfterCuts,
  traceOf,
  type Recovery,
  type Start,
} from './cuts.ts';
import { INTERRUPTED_MAX, saveNext, shownNext, type NextSave } from './next-save.ts';
import { drawState } from './states.ts';

interface States {
  readonly old: string;
  readonly state: string;
  /** So many saves in a row are refused. */
  readonly refusedMax: number;
}

/** A save in which one call was refused. */
interface Refusal {
  /** The call, such as `sync new`. */
  readonly call: string;
  /** `save` returned, and did not throw. */
  readonly hasReturned: boolean;
  readonly recoveries: readonly Recovery[];
  /** The same state is saved once more, and this breaks a law. */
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
    functionsOf(started).save(disk, state);
    return true;
  } catch (error) {
    if (isOurs(error)) throw error;
    return false;
  }
};

const judgeNext = (next: NextTry, names: { readonly [text: string]: string }): Finding => {
  const { threw, hasReturned, isRestarted, calls, saves } = next;
  const isOne = calls.length === 1;
  const refused = calls.map((call) => `"${call}"`).join(', then ');
  const between = isRestarted ? 'save throws, and the program is started again' : 'save throws';
  const common = {
    input: `the disk refuses ${refused}${isOne ? ' once' : ''}, and then the same state is saved again`,
    ...shownNext(next, names, saves, between),
  };
  if (threw !== undefined) {
    return {
      ...common,
      diagnosis: 'second-try-throws',
      headline: 'The disk has refused one call, and the next save throws too',
      expected: 'the next save works',
      because: 'a save that has failed can leave some names, and not the others',
    };
  }
  const because =
    'a refused call leaves files that are half-written or only in memory, and the next save meets them';
  return hasReturned
    ? {
        ...common,
        diagnosis: 'second-try-saves-nothing',
        headline: 'After a refused call, the next save returns, and its state is not durable',
        expected: 'load gives the new state',
        because,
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
  const files = [...disk.image().names].filter(([path]) => call === `write ${path.slice(1)}`);
  return new Set(files.map(([, file]) => file));
};

interface Program extends States {
  readonly started: Parts;
  readonly start: Start;
}

/** The caller saves the same state again: in the same program, or after a new start. */
const saveOnceMore = (
  disks: readonly SimulatedDisk[],
  failing: number,
  { started, start, old, state }: Program,
): NextTry | undefined => {
  const calls = disks.map((disk) => disk.calls[failing]!);
  const damaged = new Set(disks.flatMap((disk, index) => [...halfWrittenBy(disk, calls[index]!)]));
  for (const isRestarted of [false, true]) {
    const next = saveNext({
      started: isRestarted ? start() : started,
      reader: start(),
      disk: disks.at(-1)!.handOver(),
      damaged,
      state,
      olders: [old],
    });
    if (next) return { ...next, isRestarted, calls, saves: disks.map(({ steps }) => steps) };
  }
  return undefined;
};

/** The caller tries again and again, and the disk refuses the same call each time. */
const saveInVain = (image: DiskImage, failing: number, program: Program): NextTry | undefined => {
  const disks: SimulatedDisk[] = [];
  while (disks.length < program.refusedMax) {
    const disk = disks.at(-1)?.handOver(undefined, failing) ?? createDisk({ image, failing });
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
  inputs: ({ random }): readonly States[] =>
    [2, 1, 4].map((size, index) => ({
      old: drawState(random, 2),
      state: drawState(random, size),
      refusedMax: index === 0 ? INTERRUPTED_MAX : 1,
    })),
  observe(parts, { old, state, refusedMax }, _others, load): readonly Refusal[] {
    const start: Start = load ?? (() => parts);
    const before = createDisk();
    functionsOf(start()).save(before, old);
    const image = before.image();
    const reader = start();
    const states = { start, old, state, refusedMax };
    const refusals: Refusal[] = [];
    for (let failing = 0; ; failing++) {
      const disk = createDisk({ image, failing });
      const started = start();
      const hasReturned = hasSaved(started, disk, state);
      const call = disk.calls[failing];
      if (call === undefined) return refusals;
      const recoveries = recoveriesAfterCuts(reader, disk, 0, [disk.steps.length]);
      // Before the first step, nothing is left behind: many programs read their files then.
      const next =
        hasReturned || disk.steps.length === 0
          ? undefined
          : (saveOnceMore([disk], failing, { ...states, started }) ??
            (refusedMax > 1
              ? saveInVain(image, failing, { ...states, started: start() })
              : undefined));
      refusals.push({ call, hasReturned, recoveries, ...(next && { next }) });
    }
  },
  judge({ old, state }, refusals): Finding | undefined {
    const names = { [old]: 'the old state', [state]: 'the new state' };
    for (const { call, hasReturned, recoveries, next } of refusals) {
      const wrong = recoveries.find(({ text }) => text !== state && (hasReturned || text !== old));
      if (!wrong && next) return judgeNext(next, names);
      if (!wrong) continue;
      const found = foundWords(wrong, names);
      const common = { input: `the disk refuses "${call}" once`, trace: traceOf(wrong, found) };
      return hasReturned
        ? {
            ...common,
            diagnosis: 'returns-after-a-refusal',
            headline: 'The disk has refused a call, and save returns as if the state were saved',
            saw: `save returned; after a power cut, ${found}`,
            expected: 'save throws',
            because: call.startsWith('sync ')
              ? 'after a failed sync, nobody knows what is on the disk, and a second sync does not change that'
              : 'a node goes on in the belief that its state is durable',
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
    `${seen.flat().length} refused calls: a full disk, a failed sync, a failed rename`,
});
