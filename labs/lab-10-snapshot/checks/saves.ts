/** 10.3 and 10.4: one save, and a power cut during it or after it. */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { createDisk } from '../disk.ts';
import { functionsOf } from '../parts.ts';
import * as bytes from '../reference/bytes.ts';
import * as store from '../reference/store.ts';
import {
  foundWords,
  recoveriesAfterCuts,
  settled,
  traceOf,
  type Recovery,
  type Start,
} from './cuts.ts';
import { priceOf, type Price } from './price.ts';
import { drawState } from './states.ts';

/** States that are saved one after the other. The power is cut around the last save. */
interface Saves {
  readonly states: readonly string[];
  /** Between two saves, the disk has time to write everything by itself. */
  readonly isSlow: boolean;
}

const drawSaves = (random: Random): readonly Saves[] =>
  [
    { sizes: [2], isSlow: true },
    { sizes: [2, 2], isSlow: true },
    { sizes: [3, 1, 2], isSlow: true },
    { sizes: [1, 4, 1, 3], isSlow: true },
    { sizes: [3, 1], isSlow: false },
    { sizes: [1, 2, 3], isSlow: false },
    { sizes: [2, 8, 1, 1], isSlow: false },
    // A number in a file or a name gets a second digit.
    { sizes: Array.from({ length: 10 }, () => 2), isSlow: true },
    { sizes: Array.from({ length: 11 }, () => 2), isSlow: true },
  ].map(({ sizes, isSlow }) => ({
    states: sizes.map((size) => drawState(random, size)),
    isSlow,
  }));

const savesText = ({ states }: Saves): string =>
  states.length === 1 ? 'the first save on an empty disk' : `save number ${states.length}`;

/** The last save, and the number of steps before it. */
const play = (start: Start, { states, isSlow }: Saves) => {
  const { save } = functionsOf(start());
  let disk = createDisk();
  let from = 0;
  let isAsync = false;
  for (const state of states) {
    if (isSlow) disk = settled(disk);
    from = disk.steps.length;
    isAsync ||= save(disk, state) instanceof Promise;
  }
  return { disk, from, end: disk.steps.length, isAsync };
};

/** What the states are called. */
const namesOf = (states: readonly string[]) => ({
  ...Object.fromEntries(states.slice(0, -2).map((state) => [state, 'an older state'])),
  ...(states.length > 1 && { [states.at(-2)!]: 'the old state' }),
  [states.at(-1)!]: 'the new state',
});

const place = { file: 'store.ts', symbol: 'save' };
const after = ['10.1'];

const startOf = (parts: Parts, load?: () => Parts): Start => load ?? (() => parts);

// --- 10.3 -------------------------------------------------------------------------------------------

const durableCheck = check({
  id: '10.3',
  law: 'After save has returned, a power cut changes nothing',
  points: 14,
  place,
  after,
  inputs: ({ random }) => drawSaves(random),
  observe(
    parts,
    saves: Saves,
    _others,
    load,
  ): { readonly recoveries: readonly Recovery[]; readonly isAsync: boolean } {
    const start = startOf(parts, load);
    const { disk, from, end, isAsync } = play(start, saves);
    return { recoveries: recoveriesAfterCuts(start(), disk, from, [end]), isAsync };
  },
  judge(saves, { recoveries, isAsync }): Finding | undefined {
    if (isAsync) {
      return {
        diagnosis: 'saves-later',
        headline: 'save returns a promise, so it returns before the state is saved',
        input: savesText(saves),
        saw: 'a promise',
        expected: 'save is not async, and uses no await',
        because: 'each call of the disk is done when it returns',
      };
    }
    const state = saves.states.at(-1)!;
    const wrong = recoveries.find(({ text }) => text !== state);
    if (!wrong) return undefined;
    const saw = foundWords(wrong, namesOf(saves.states));
    const common = { input: savesText(saves), saw, expected: 'load gives the new state' };
    const trace = traceOf(wrong, saw);
    if (!recoveries.some(({ text }) => text === state)) {
      return {
        ...common,
        diagnosis: 'saves-nothing',
        headline: 'save has returned, and load does not find the state',
        because: 'load reads what save has written',
        trace,
      };
    }
    return wrong.isDamaged
      ? {
          ...common,
          diagnosis: 'content-not-synced',
          headline: 'save has returned, and a power cut damages the state',
          because: 'the content of a file is durable only after a sync of this file',
          trace,
        }
      : {
          ...common,
          diagnosis: 'name-not-synced',
          headline: 'save has returned, and a power cut takes the state away',
          because: 'a new name is durable only after a sync of the folder',
          trace,
        };
  },
  inputText: savesText,
  proves: (count) => `${count} saves, and every disk that a power cut can leave after them`,
});

// --- 10.4 -------------------------------------------------------------------------------------------

interface Seen {
  readonly recoveries: readonly Recovery[];
  readonly moments: number;
  readonly price: Price;
}

const pricesText = ({ syncs, generations }: Price): string =>
  `${syncs} ${syncs === 1 ? 'sync' : 'syncs'}, ${generations} ${generations === 1 ? 'generation' : 'generations'}`;

const betweenCheck = check({
  id: '10.4',
  law: 'During a save, a power cut leaves the old state or the new one',
  points: 16,
  place,
  after,
  inputs: ({ random }) => drawSaves(random),
  observe(parts, saves: Saves, _others, load): Seen {
    const start = startOf(parts, load);
    const { disk, from, end } = play(start, saves);
    const moments = Array.from({ length: end - from }, (_, index) => from + index);
    return {
      recoveries: recoveriesAfterCuts(start(), disk, from, moments),
      moments: moments.length,
      price: priceOf(start),
    };
  },
  judge(saves, { recoveries }): Finding | undefined {
    const [old, state] = [saves.states.at(-2), saves.states.at(-1)!];
    const isOld = ({ text, other }: Recovery): boolean =>
      old === undefined ? other === 'undefined' : text === old;
    const wrong = recoveries.find((recovery) => recovery.text !== state && !isOld(recovery));
    if (!wrong) return undefined;
    const saw = foundWords(wrong, namesOf(saves.states));
    const common = {
      input: savesText(saves),
      saw,
      expected: `load gives ${old === undefined ? 'nothing' : 'the old state'} or the new state`,
      trace: traceOf(wrong, saw),
    };
    if (wrong.text !== undefined) {
      return {
        ...common,
        diagnosis: 'wrong-state',
        headline:
          'In the middle of a save, load finds a state that is neither the old nor the new one',
        because: wrong.isDamaged
          ? 'a file can have new bytes at its beginning and old ones behind them, and load believes both'
          : 'each change of a name can be on the disk without the others',
      };
    }
    return {
      ...common,
      diagnosis: wrong.isDamaged ? 'half-written' : 'no-name',
      headline: wrong.isDamaged
        ? 'In the middle of a save, the only state that load finds is half-written'
        : 'In the middle of a save, load finds no state',
      because: wrong.isDamaged
        ? 'before its sync, a file can contain any part of what was written'
        : 'each change of a name can be on the disk without the others',
    };
  },
  inputText: savesText,
  proves(_, seen) {
    const moments = seen.reduce((sum, each) => sum + each.moments, 0);
    const own = seen[0]!.price;
    const reference = priceOf(() => ({ bytes: { ...bytes }, store: { ...store } }));
    return (
      `${moments} moments of ${seen.length} saves. Yours: ${pricesText(own)}; the reference: ${pricesText(reference)}. ` +
      `If the newest file is damaged later, your load gives ${own.generations > 1 ? 'the state before' : 'nothing'}`
    );
  },
});

export const saveChecks: readonly Check[] = [durableCheck, betweenCheck];
