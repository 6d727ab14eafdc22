/**
 * Check 10.6 of lab 10 (snapshots): a power cut or SIGKILL interrupts one save, or several in a row. After the restart,
 * the next save must work.
 */
import { check, type Check, type Finding } from '#checkpoint';
import { createDisk, type DiskImage, type SimulatedDisk } from '../disk.ts';
import type { Explained } from './causes.ts';
import { tailCause } from './clues.ts';
import { afterCut, readerOf, saveAs, settled } from './cuts.ts';
import {
  INTERRUPTED_MAX,
  NEXT_SAVE_THROWS,
  saveNext,
  shownNext,
  type NextSave,
} from './next-save.ts';
import { lostBy } from './round-trips.ts';
import { AWKWARD_STATE, brief, drawState, NODE_STATE } from './states.ts';

interface States {
  /** A state that was saved before the old one. No power cut may bring it back. */
  readonly older?: string;
  /** The state of the last save that returned, if one did. */
  readonly old?: string;
  /** The state whose save is interrupted. */
  readonly cut: string;
  readonly next: string;
  /** The most saves in a row that are killed. */
  readonly killedMax: number;
  /**
   * Whether a mistake of an earlier check can excuse a failure on this input. Other inputs test the same property with
   * simpler states.
   */
  readonly isAwkward?: boolean;
  /** Whether a probe (a test without points) skips this input if one of its states is lost even without a fault. */
  readonly isUnusual?: boolean;
}

interface Bad extends NextSave {
  /** The program was killed, and the power stayed on. */
  readonly isKilled: boolean;
  /** The steps of each interrupted save. */
  readonly saves: readonly (readonly string[])[];
}

/** A key that is equal for two disks with the same files. */
const keyOf = ({ names, contents }: DiskImage): string =>
  [...names]
    .map(([path, file]) => `${path} ${Buffer.from(contents.get(file)!).toString('hex')}`)
    .sort()
    .join('\n');

/** The files on this disk that never had such a content while the power was on. */
const damagedOn = (image: DiskImage, disk: SimulatedDisk, moment: number): ReadonlySet<number> => {
  const views = Array.from({ length: moment + 1 }, (_, count) => disk.image(count).contents);
  const isWhole = (file: number): boolean =>
    views.some((view) => Buffer.from(view.get(file) ?? []).equals(image.contents.get(file)!));
  return new Set([...image.names.values()].filter((file) => !isWhole(file)));
};

/**
 * Points the finding at another function than `save`, if `load` chose an older state or `unseal` refused an intact
 * state.
 */
const faultOf = ({ text, wrong, isKilled }: Bad, old?: string): Partial<Finding> => {
  const isOlderChosen = !isKilled && old !== undefined && wrong?.text === old && text !== old;
  return isOlderChosen ? { place: { file: 'store.ts', symbol: 'load' } } : tailCause(wrong?.clue);
};

export const restartCheck: Check = check({
  id: '10.6',
  law: 'After an interrupted save, the next save works',
  points: 12,
  place: { file: 'store.ts', symbol: 'save' },
  after: ['10.1'],
  inputs: ({ random }): readonly States[] => [
    ...[
      [2, 8, 1],
      [1, 1, 4],
      [3, 4, 1],
      [2, 2, 2, 2],
    ].map(([old, cut, next, older], index) => ({
      ...(older !== undefined && { older: drawState(random, older) }),
      old: drawState(random, old!),
      cut: drawState(random, cut!),
      next: drawState(random, next!),
      killedMax: index === 0 ? INTERRUPTED_MAX : 1,
    })),
    // The very first save is interrupted. The next state is much shorter, so old bytes can follow it in the file.
    { cut: NODE_STATE, next: 'ann', killedMax: 1, isAwkward: true },
  ],
  probes: [
    {
      name: 'unusual-leftover',
      inputs: (): readonly States[] =>
        [
          { cut: '\u20AC'.repeat(30), next: '\u00E9' },
          { cut: `${AWKWARD_STATE}${'\u{1F426}'.repeat(20)}`, next: '\u00E9' },
          { old: '', cut: '', next: 'ann' },
          { cut: 'ann', next: '' },
        ].map((states) => ({ ...states, killedMax: 1, isUnusual: true })),
      text: ({ cut, next }: States) => `save ${brief(next)} fails after a torn ${brief(cut)}`,
    },
  ],
  observe(
    parts,
    { older, old, cut, next: state, killedMax, isAwkward, isUnusual },
    _others,
    start = () => parts,
  ): Explained & { readonly tried: number; readonly bad?: Bad } {
    const losses = (): readonly string[] => [cut, state].flatMap((text) => lostBy(start, [text]));
    if (isUnusual && losses().length > 0) return { tried: 0 };
    const failure = (bad: Bad) => ({ tried: 0, bad, causedBy: isAwkward ? losses() : [] });
    const reader = readerOf(parts, start);
    let first = createDisk();
    if (older !== undefined) {
      saveAs('older save', start(), first, older);
      first = settled(first);
    }
    if (old !== undefined) saveAs('old save', start(), first, old);
    const disk = settled(first);
    saveAs('interrupted save', start(), disk, cut);
    const seen = new Set<string>();
    for (let moment = 0; moment <= disk.steps.length; moment++) {
      for (const image of disk.cut(moment)) {
        const key = keyOf(image);
        if (seen.has(key)) continue;
        seen.add(key);
        const damaged = damagedOn(image, disk, moment);
        const left = afterCut(disk, moment, { image });
        const bad = saveNext({ started: start(), reader, disk: left, state, damaged });
        const saves = [disk.steps.slice(0, moment)];
        if (bad) return failure({ ...bad, saves, isKilled: false });
      }
    }
    let tried = seen.size;
    for (let moment = 1; moment < disk.steps.length; moment++) {
      const saves: (readonly string[])[] = [];
      let killed = disk;
      while (saves.length < killedMax) {
        if (saves.length > 0) saveAs('interrupted save', start(), killed, cut);
        saves.push(killed.steps.slice(0, moment));
        killed = killed.handOver(moment).note({ on: 'SIGKILL' });
        tried += 1;
        const left = killed.handOver();
        const bad = saveNext({ started: start(), reader, disk: left, state, olders: [old, cut] });
        if (bad) return failure({ ...bad, saves, isKilled: true });
      }
    }
    return { tried };
  },
  judge({ older, old, cut, next }, { bad }): Finding | undefined {
    if (!bad) return undefined;
    const names = {
      ...(older !== undefined && { [older]: 'an older state' }),
      ...(old !== undefined && { [old]: 'the old state' }),
      [cut]: 'the state of the interrupted save',
      [next]: 'the next state',
    };
    const { length } = bad.saves;
    const event = bad.isKilled ? 'SIGKILL' : 'a power cut';
    const between = bad.isKilled ? 'SIGKILL, and a new start' : 'power cut, and a new start';
    const common = {
      input: `${event} in the middle of ${length === 1 ? (old === undefined ? 'the first save' : 'a save') : `${length} saves in a row`}, and then another save`,
      ...shownNext(bad, names, bad.saves, between),
    };
    if (bad.threw !== undefined) return { ...common, ...NEXT_SAVE_THROWS };
    const because = bad.isKilled
      ? 'the killed program has left changes in the page cache: load finds them, and a power cut can still lose them'
      : 'the next save must work with whatever files the interrupted save has left';
    return bad.hasReturned
      ? {
          ...common,
          diagnosis: 'next-save-is-lost',
          headline: `After ${event}, the next save returns, and its state is not there`,
          expected: 'load gives the next state',
          because,
          ...faultOf(bad, old),
        }
      : {
          ...common,
          diagnosis: 'next-save-loses-both',
          headline: `After ${event}, a power cut during the next save loses the newest state`,
          expected: bad.isKilled
            ? 'load gives a state that is at least as new as the old one'
            : 'load gives what it gave before, or the next state',
          because,
          ...faultOf(bad, old),
        };
  },
  inputText: () => 'a save that is interrupted, and another save after it',
  proves: (_, seen) =>
    `another save on each of ${seen.reduce((sum, { tried }) => sum + tried, 0)} disks that a power cut or SIGKILL has left`,
});
