/**
 * Checks 10.3 and 10.4 of lab 10 (snapshots). After a power cut that follows a save, `load` must give the new state
 * (10.3). After a power cut during a save, it must give the old or the new state (10.4).
 */
import { check, type Check, type Finding, type Parts, type TraceLine } from '#checkpoint';
import { BEYOND, CONFUSABLE } from '#labs/harness/checks/awkward.ts';
import type { Random } from '#reference/sim/random.ts';
import { createDisk } from '../disk.ts';
import * as bytes from '../reference/bytes.ts';
import * as store from '../reference/store.ts';
import { loadsFromNothing, type Explained } from './causes.ts';
import { causeOf, tailCause } from './clues.ts';
import {
  findWrongRecovery,
  foundWords,
  loadFrom,
  readerOf,
  saveAs,
  settled,
  traceOf,
  type Recovery,
  type Start,
} from './cuts.ts';
import { priceOf, type Price } from './price.ts';
import { isUnsealedAgain, lostBy } from './round-trips.ts';
import {
  brief,
  drawState,
  NODE_STATE,
  shorter,
  shown,
  textOf,
  UNUSUAL_STATES,
  type State,
} from './states.ts';
import { report } from './trials.ts';

/** States that are saved one after the other. The power is cut around the last save. */
interface Saves {
  readonly states: readonly State[];
  /** Between two saves, the disk has time to write everything by itself. */
  readonly isSlow: boolean;
  /** The program is started again before each save. */
  readonly isRestarted?: boolean;
  /**
   * Whether a mistake of an earlier check can excuse a failure on this input. Other inputs test the same property with
   * simpler states.
   */
  readonly isAwkward?: boolean;
  /**
   * Whether a probe (a test without points) skips this input if its states do not come back from `seal` and `unseal`.
   */
  readonly isUnusual?: boolean;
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
    // With ten saves or more, a counter in a file or in a file name gets a second digit.
    { sizes: Array.from({ length: 10 }, () => 2), isSlow: true },
    { sizes: Array.from({ length: 11 }, () => 2), isSlow: true },
  ].map(({ sizes, isSlow }) => ({
    states: sizes.map((size) => drawState(random, size)),
    isSlow,
    isAwkward: sizes.length >= 10,
  }));

/** Inputs in which a state is saved again, or the program restarts between the saves. */
const AWKWARD_SAVES: readonly Saves[] = [
  { states: ['ann', 'ann'], isSlow: false },
  { states: ['ann', 'ben', 'ann'], isSlow: false },
  { states: ['ann', 'ben'], isSlow: true, isRestarted: true },
  { states: ['ann', 'ben', 'cleo', 'dora'], isSlow: true, isRestarted: true },
].map((saves) => ({ ...saves, isAwkward: true }));

const unusual = (...states: readonly State[]): Saves => ({ states, isSlow: true, isUnusual: true });

const savesText = ({ states, isRestarted }: Saves): string => {
  if (states.length === 0) return 'load on an empty disk';
  const last = states.slice(-3).map((state) => shown(textOf(state)));
  if (states.length === 1) return `the first save on an empty disk, of ${last[0]}`;
  const restarts = isRestarted ? ', with a restart before each' : '';
  return `${states.length} saves${restarts}: ${states.length > last.length ? '..., ' : ''}${last.join(', ')}`;
};

/** Smaller inputs for shrinking: one save fewer, or a shorter last state if it is long or unusual. */
const fewer = (saves: Saves): readonly Saves[] => {
  const { states } = saves;
  const last = states.at(-1) ?? '';
  const isPlain = typeof last === 'string' && (last.length < 10 || /^[\w :]*$/.test(last));
  const lists = [
    ...(states.length < 2 ? [] : states.map((_, index) => states.toSpliced(index, 1))),
    ...(isPlain ? [] : shorter(last)).map((state) => [...states.slice(0, -1), state]),
  ];
  return lists.map((each) => ({ ...saves, states: each }));
};

/** The disk after the last save, and the number of steps before that save. */
const play = (start: Start, { states, isSlow, isRestarted }: Saves) => {
  let program: Parts | undefined;
  let disk = createDisk();
  let from = 0;
  let isAsync = false;
  for (const [index, state] of states.entries()) {
    if (isSlow) disk = settled(disk);
    if (isRestarted && program) disk.note({ on: 'restart' });
    if (isRestarted || !program) program = start();
    from = disk.steps.length;
    if (saveAs(`save ${index + 1}`, program, disk, textOf(state)).isAsync) isAsync = true;
  }
  return { disk, from, isAsync };
};

/** Maps each state to its description in the feedback, such as "the old state". */
const namesOf = ({ states }: Saves) =>
  Object.fromEntries(
    states.map((state, index) => {
      const name =
        ['the new state', 'the old state'][states.length - 1 - index] ?? 'an older state';
      return [textOf(state), name];
    }),
  );

/** The last state and the one before it; `undefined` if there is none. */
const lastTwo = ({ states }: Saves): readonly (string | undefined)[] =>
  [states.at(-1), states.at(-2)].map((state) => (state === undefined ? undefined : textOf(state)));

/**
 * Adds the call that a finding is about: `load` if the cause lies there or in `unseal`, and otherwise the last save.
 */
const withCall = (finding: Finding, { states }: Saves): Finding => ({
  ...finding,
  call: finding.place ? 'load' : `save ${states.length}`,
});

const causesOf = (start: Start, { states, isAwkward, isRestarted }: Saves): readonly string[] =>
  isAwkward ? lostBy(start, states.map(textOf), isRestarted) : [];

const place = { file: 'store.ts', symbol: 'save' };
const after = ['10.1'];

// --- 10.3 -------------------------------------------------------------------------------------------

interface AfterSave extends Explained {
  readonly isAsync: boolean;
  readonly wrong?: Recovery | undefined;
  /** `load` is wrong even if the power stays on. */
  readonly isWrongUncut?: boolean;
}

const judgeDurable = (
  saves: Saves,
  { wrong, isAsync, isWrongUncut }: AfterSave,
): Finding | undefined => {
  const input = savesText(saves);
  if (isAsync) {
    return {
      diagnosis: 'saves-later',
      headline: 'save returns a promise, so it returns before the state is saved',
      input,
      saw: 'a promise',
      expected: 'save is not async, and uses no await',
      because: 'each call of the disk is done when it returns',
    };
  }
  if (!wrong) return undefined;
  const saw = foundWords(wrong, namesOf(saves));
  if (saves.states.length === 0) return loadsFromNothing(saw);
  const common = { input, saw, expected: 'load gives the new state', trace: traceOf(wrong, saw) };
  if (isWrongUncut) {
    return {
      ...common,
      diagnosis: 'saves-nothing',
      headline: `save has returned, and load does not find the ${saves.states.at(-1) === '' ? 'empty ' : ''}state`,
      because:
        'this happens after every restart, even without a power cut: load has only the files',
      ...causeOf(wrong.clue),
    };
  }
  return {
    ...common,
    ...(wrong.isDamaged
      ? {
          diagnosis: 'content-not-synced',
          headline: 'save has returned, and a power cut damages the state',
          because: 'the content of a file is durable only after an fsync of this file (sync)',
        }
      : {
          diagnosis: 'name-not-synced',
          headline: 'save has returned, and a power cut takes the state away',
          because: 'a new name is durable only after an fsync of the directory (syncFolder)',
        }),
  };
};

export const durableCheck: Check = check({
  id: '10.3',
  law: 'After save has returned, a power cut changes nothing',
  points: 14,
  place,
  after,
  inputs: ({ random }): readonly Saves[] => [
    ...drawSaves(random),
    { states: [], isSlow: true },
    ...AWKWARD_SAVES,
    { states: ['ann', NODE_STATE], isSlow: true, isAwkward: true },
    { states: [{ length: BEYOND.spread }], isSlow: true, isAwkward: true },
  ],
  probes: [
    {
      name: 'unusual-state',
      inputs: () => [
        ...UNUSUAL_STATES.map((state) => unusual('ann', state)),
        unusual(...CONFUSABLE.accent),
        unusual(''),
        unusual('', 'ann'),
      ],
      text: ({ states }: Saves) => `load fails after saving ${states.map(brief).join(', ')}`,
    },
  ],
  observe(parts, saves, _others, start = () => parts): AfterSave {
    const reader = readerOf(parts, start);
    if (saves.isUnusual && !saves.states.every((state) => isUnsealedAgain(parts, textOf(state))))
      return { isAsync: false };
    const { disk, from, isAsync } = play(start, saves);
    const [state] = lastTwo(saves);
    if (state === undefined) {
      const wrong = {
        ...loadFrom(reader, disk.image(), true),
        steps: [],
        files: [],
        isDamaged: false,
      };
      const isWrong = wrong.other !== 'undefined';
      report({ disk, load: { found: wrong }, allowed: [undefined], isWrong });
      return { isAsync, ...(isWrong && { wrong }) };
    }
    const wrong = findWrongRecovery({ reader, disk, from, when: 'after', allowed: [state] });
    return {
      isAsync,
      wrong,
      causedBy: wrong && causesOf(start, saves),
      ...(wrong && { isWrongUncut: loadFrom(reader, disk.image()).text !== state }),
    };
  },
  judge(saves, seen) {
    const finding = judgeDurable(saves, seen);
    return finding && withCall(finding, saves);
  },
  smaller: fewer,
  inputText: savesText,
  proves: (count) => `${count} saves, and every disk that a power cut can leave after them`,
});

// --- 10.4 -------------------------------------------------------------------------------------------

interface DuringSave extends Explained {
  readonly wrong?: Recovery | undefined;
  /** One harmless power cut for each moment of the save. */
  readonly examples?: readonly Recovery[];
  readonly moments: number;
  /** The cost of a save, which is measured only with the first input. */
  readonly price?: Price;
}

const referencePrice = (): Price => priceOf(() => ({ bytes: { ...bytes }, store: { ...store } }));

const pricesText = ({ syncs, generations }: Price): string =>
  `${syncs} ${syncs === 1 ? 'fsync' : 'fsyncs'} in a save, ${generations} ${generations === 1 ? 'generation' : 'generations'}`;

/** The cause, if `load` throws or gives neither a string nor undefined. */
const IN_LOAD: Partial<Finding> = {
  because: 'load meets whatever a power cut leaves, including missing, empty and torn files',
  place: { file: 'store.ts', symbol: 'load' },
};

const mistakeOf = ({
  text,
  other,
  isDamaged,
  clue,
}: Recovery): Pick<Finding, 'diagnosis' | 'headline' | 'because' | 'place'> => {
  const because = isDamaged
    ? 'before its fsync, a file can contain any part of what was written, also in front of old bytes'
    : 'before an fsync of the directory, each change of a name can be on the disk without the others';
  if (text !== undefined) {
    const headline =
      'In the middle of a save, load finds a state that is neither the old nor the new one';
    return {
      diagnosis: 'wrong-state',
      headline,
      because,
      ...(clue?.kind === 'overlooked' ? causeOf(clue) : tailCause(clue)),
    };
  }
  // If a file is torn, a state in a file that `load` never reads is only a leftover, and not the cause.
  const cause =
    other !== 'undefined' ? IN_LOAD : isDamaged && clue?.kind === 'unknown' ? {} : causeOf(clue);
  return isDamaged
    ? {
        diagnosis: 'half-written',
        headline: 'In the middle of a save, load finds only a torn state',
        because,
        ...cause,
      }
    : {
        diagnosis: 'no-name',
        headline: 'In the middle of a save, load finds no state',
        because,
        ...cause,
      };
};

/**
 * The lines for a replay: the last save up to its harmful power cut or, if there is none, up to each harmless example.
 */
const describeCuts = (saves: Saves, { wrong, examples = [] }: DuringSave): readonly TraceLine[] =>
  (wrong ? [wrong] : examples).flatMap((recovery) => [
    { text: `save(${brief(saves.states.at(-1) ?? '')}) begins` },
    ...traceOf(recovery, '', recovery.steps.length).map(({ text }) => ({ text })),
    { text: foundWords(recovery, namesOf(saves)) },
  ]);

export const betweenCheck: Check = check({
  id: '10.4',
  law: 'During a save, a power cut leaves the old state or the new one',
  points: 16,
  place,
  after,
  inputs: ({ random }): readonly Saves[] => [...drawSaves(random), ...AWKWARD_SAVES],
  observe(parts, saves, _others, start = () => parts): DuringSave {
    const reader = readerOf(parts, start);
    const { disk, from } = play(start, saves);
    const examples: Recovery[] = [];
    const wrong = findWrongRecovery({
      reader,
      disk,
      from,
      when: 'during',
      allowed: lastTwo(saves),
      onRight: (recovery) => examples.push(recovery),
    });
    const isFirst = saves.states.length === 1 && !wrong;
    return {
      wrong,
      causedBy: wrong && causesOf(start, saves),
      examples,
      moments: disk.steps.length - from,
      ...(isFirst && { price: priceOf(start) }),
    };
  },
  judge(saves, { wrong }): Finding | undefined {
    if (!wrong) return undefined;
    const saw = foundWords(wrong, namesOf(saves));
    const expected = `load gives ${saves.states.length === 1 ? 'undefined' : 'the old state'} or the new state`;
    return withCall(
      { ...mistakeOf(wrong), input: savesText(saves), saw, expected, trace: traceOf(wrong, saw) },
      saves,
    );
  },
  smaller: fewer,
  inputText: savesText,
  describe: describeCuts,
  proves(_, seen) {
    const moments = seen.reduce((sum, each) => sum + each.moments, 0);
    return `${moments} power cuts in ${seen.length} saves. Yours: ${pricesText(seen[0]!.price!)}; the reference: ${pricesText(referencePrice())}`;
  },
  goal: ([first]) => ({
    isMet: first!.price!.generations > 1,
    text: 'if the file of the newest state is damaged later, load gives the state before',
  }),
  figure([first]) {
    const [yours, reference] = [first!.price!, referencePrice()];
    return {
      value: yours.syncs,
      reference: reference.syncs,
      unit: `${yours.syncs === 1 ? 'fsync' : 'fsyncs'} in a save`,
      better: 'less',
      ...(yours.generations < reference.generations && {
        price: 'no older generation to fall back on; the reference keeps one',
      }),
    };
  },
});
