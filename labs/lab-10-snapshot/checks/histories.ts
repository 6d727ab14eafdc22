/**
 * The histories for the checks of lab 10 (snapshots). A history is a series of saves on one disk, in each of which a
 * fault can occur. `model.ts` runs and judges them.
 */
import { combinations, CONFUSABLE } from '#labs/harness/checks/awkward.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
import { shown } from './states.ts';

const METHODS = ['write', 'sync', 'rename', 'syncFolder', 'read'] as const;

/** After `skipped` calls of one method, the disk refuses the next `times` of them, as long as this save runs. */
export interface Refusal {
  readonly method: (typeof METHODS)[number];
  readonly skipped: number;
  readonly times: number;
}

/** A crash in the middle of a save. Programs differ in their steps, so both numbers are fractions from 0 to 1. */
export interface Crash {
  readonly event: 'SIGKILL' | 'power cut';
  /** How much of the save is done. */
  readonly progress: number;
  /** Selects one of the disks that a power cut can leave. */
  readonly outcome: number;
}

export interface Save {
  readonly state: string;
  /** The program is started again before this save. */
  readonly isRestarted?: boolean;
  /** The program calls `load` before this save. */
  readonly isLoaded?: boolean;
  readonly refusal?: Refusal | undefined;
  readonly crash?: Crash | undefined;
}

export interface History {
  /** The number of saves without a fault that come first. */
  readonly plain: number;
  readonly saves: readonly Save[];
}

/** The state of a plain save, counted from 1. */
export const plainState = (number: number): string => `state ${number}`;

/** More refusals than a program has attempts, and few enough for one that tries until it succeeds. */
const OFTEN = 5;

/** Histories for 10.3, in which one program saves many states, and loads them in between. */
export const LONG_LIVES: readonly History[] = [
  // A careless comparison treats each state as equal to the one before it.
  {
    plain: 0,
    saves: [...CONFUSABLE.letterCase, 'anna', 'ann', 'ab', 'ba'].map((state) => ({
      state,
      isLoaded: true,
    })),
  },
  // In this history, a counter of saves passes 255 and 999.
  { plain: 1_002, saves: [] },
];

/**
 * Histories for 10.5: a refused call after the program has made all its generations (saved states), and a disk that
 * also refuses the retries.
 */
export const LATE_REFUSALS: readonly History[] = [
  ...combinations({ plain: [3], method: METHODS, skipped: [0, 1], times: [1] }),
  ...combinations({ plain: [0, 2], method: METHODS, skipped: [0], times: [OFTEN] }),
].map(({ plain, ...refusal }) => ({ plain, saves: [{ state: 'ann', refusal }] }));

const drawHistory = (random: Random, length: number): History => {
  const saves: Save[] = [];
  // No `sync` is refused while the page cache has changes of a killed program, because `labs/marks.md` leaves that case
  // open.
  let isAfterKill = false;
  for (const letter of 'abcdefghijkl'.slice(0, length)) {
    const states = [1, 2, 3, 30].map((count) => letter.repeat(count));
    const state = random.pick([...states, saves.at(-1)?.state ?? 'z', saves.at(-2)?.state ?? 'z']);
    const fault = random.pick(['none', 'refusal', 'refusal', 'SIGKILL', 'power cut'] as const);
    const refusal = {
      method: random.pick(METHODS.filter((method) => !isAfterKill || method !== 'sync')),
      skipped: random.pick([0, 0, 0, 1]),
      times: random.pick([1, 1, OFTEN]),
    };
    const isCrash = fault === 'SIGKILL' || fault === 'power cut';
    saves.push({
      state: random.integer(12) === 0 ? 'z' : state,
      isRestarted: !saves.at(-1)?.crash && saves.length > 0 && random.integer(5) === 0,
      isLoaded: random.integer(2) === 0,
      ...(fault === 'refusal' && { refusal }),
      ...(isCrash && { crash: { event: fault, progress: random.next(), outcome: random.next() } }),
    });
    if (fault !== 'refusal') isAfterKill = fault === 'SIGKILL';
  }
  // A history has at most nine saves, because 10.3 tests the tenth, at which a counter gets a second digit.
  const plain = random.integer(4);
  return { plain, saves: saves.slice(0, 9 - plain) };
};

const FAULTS: readonly Omit<Save, 'state'>[] = [
  ...[
    ...combinations({ method: METHODS, skipped: [0], times: [1] }),
    ...combinations({ method: ['rename', 'syncFolder'] as const, skipped: [1], times: [1] }),
  ].map((refusal) => ({ refusal })),
  ...[0.5, 1].map((progress) => ({ crash: { event: 'SIGKILL', progress, outcome: 0 } as const })),
];

/** Histories in which a fault hits one save. The next save has the previous state, the same state or a shorter one. */
const SECOND_ATTEMPTS: readonly History[] = combinations({
  fault: FAULTS,
  next: [plainState(2), 'ann 5, ben 12', 'ann'],
}).map(({ fault, next }) => ({
  plain: 2,
  saves: [
    { state: 'ann 5, ben 12', ...fault },
    { state: next, isLoaded: fault.crash !== undefined },
  ],
}));

/**
 * Histories for 10.6, with faults of all kinds in a row. They are the same under every seed, so that the verdict is
 * too.
 */
export const mixedFaults = (): readonly History[] => {
  const random = createRandom('histories');
  return [...SECOND_ATTEMPTS, ...Array.from({ length: 24 }, () => drawHistory(random, 8))];
};

export const withoutRefusals = ({ plain, saves }: History): History => ({
  plain,
  saves: saves.map((save) => ({ ...save, refusal: undefined })),
});

/** The history without its faults. A crash becomes a restart after the save. */
export const withoutFaults = ({ plain, saves }: History): History => ({
  plain,
  saves: saves.map(({ state, isRestarted }, index) => {
    return { state, isLoaded: true, isRestarted: isRestarted || Boolean(saves[index - 1]?.crash) };
  }),
});

/** Takes out a refused fsync after SIGKILL, which `labs/marks.md` leaves open. It can arise when a save is left out. */
const withoutOpenCase = (saves: readonly Save[]): readonly Save[] => {
  let isAfterKill = false;
  return saves.map((save) => {
    const refusal = isAfterKill && save.refusal?.method === 'sync' ? undefined : save.refusal;
    if (!refusal) isAfterKill = save.crash?.event === 'SIGKILL';
    return { ...save, refusal };
  });
};

/** Smaller histories for shrinking: first with fewer saves, then with simpler ones. */
export const shorterThan = ({ plain, saves }: History): readonly History[] => {
  const plainer = (save: Save): readonly Save[] => [
    { ...save, refusal: undefined, crash: undefined },
    { ...save, isRestarted: false },
    { ...save, isLoaded: false },
    ...(save.refusal ? [{ ...save, refusal: { ...save.refusal, times: 1 } }] : []),
  ];
  const lists = [
    ...saves.map((_, index) => saves.slice(0, index)),
    ...saves.map((_, index) => saves.slice(saves.length - index)),
    ...saves.map((_, index) => saves.toSpliced(index, 1)),
  ];
  const edits = saves.flatMap((save, index) =>
    plainer(save).map((each) => saves.with(index, each)),
  );
  return [
    ...lists
      .filter(({ length }) => length > 0)
      .map((each) => ({ plain, saves: withoutOpenCase(each) })),
    ...[0, 1, plain >> 1].filter((less) => less < plain).map((less) => ({ plain: less, saves })),
    ...edits.map((each) => ({ plain, saves: each })),
  ];
};

/**
 * Whether the program calls `load` after this many fault-free saves: after the first 20, and where a counter can
 * overflow.
 */
export const isLoadedAfter = (count: number): boolean =>
  count <= 20 || [32, 64, 100, 128, 256, 1_000].some((border) => Math.abs(count - border) <= 2);

export const plainText = (count: number): string =>
  count === 1
    ? `save ${shown(plainState(1))}, load`
    : `save ${shown(plainState(1))} to ${shown(plainState(count))}, with loads between them`;

const faultText = ({ refusal, crash }: Save): string => {
  if (crash) return `: ${crash.event} in the middle`;
  if (!refusal) return '';
  const { method, skipped, times } = refusal;
  const calls = times === 1 ? `call ${skipped + 1}` : `calls ${skipped + 1} to ${skipped + times}`;
  return `: the disk refuses ${calls} of ${method}`;
};

/** A line for each save. */
export const historyText = ({ plain, saves }: History): string =>
  [
    ...(plain > 0 ? [plainText(plain)] : []),
    ...saves.map(
      (save) =>
        `${save.isRestarted ? 'restart, ' : ''}${save.isLoaded ? 'load, ' : ''}save ${shown(save.state)}${faultText(save)}`,
    ),
  ].join('\n');
