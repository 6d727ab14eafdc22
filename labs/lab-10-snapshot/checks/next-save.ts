/**
 * Shared code for checks 10.5 and 10.6 of lab 10 (snapshots). After a save has failed or was interrupted, it runs the
 * next save, and tests it with a power cut after each step.
 */
import type { Finding, Parts, TraceLine } from '#checkpoint';
import type { SimulatedDisk } from '../disk.ts';
import {
  foundWords,
  isOurs,
  loadFrom,
  findWrongRecovery,
  saveAs,
  traceOf,
  type Recovery,
} from './cuts.ts';
import { report } from './trials.ts';

/** A next save that broke a property. */
export interface NextSave {
  /** The string that `load` returned before this save, if it returned one. */
  readonly text?: string;
  /** The error that `save` threw. */
  readonly threw?: string;
  /** The wrong result of `load` after a power cut. */
  readonly wrong?: Recovery;
  /** This power cut came after `save` had returned, and not during it. */
  readonly hasReturned?: boolean;
}

interface Situation {
  /** `started` is the code that saves, and `reader` is a copy that has saved nothing. */
  readonly started: Parts;
  readonly reader: Parts;
  /** The disk as the earlier save has left it. */
  readonly disk: SimulatedDisk;
  readonly state: string;
  /** What a power cut during this save may leave, besides the state. By default, it is what `load` gives before. */
  readonly olders?: readonly (string | undefined)[];
  /** Files that were damaged before. */
  readonly damaged?: ReadonlySet<number>;
}

/** Saves a state, and cuts the power after each step. Returns undefined if every property held. */
export const saveNext = ({
  started,
  reader,
  disk,
  state,
  olders,
  damaged,
}: Situation): NextSave | undefined => {
  // A node loads before each save.
  const { text } = loadFrom(started, disk.image());
  const found = text === undefined ? {} : { text };
  try {
    saveAs('next save', started, disk, state);
  } catch (error) {
    if (isOurs(error)) throw error;
    report({ disk, allowed: [], isWrong: true });
    return { ...found, threw: String(error) };
  }
  const after = findWrongRecovery({ reader, disk, when: 'after', allowed: [state], damaged });
  if (after) return { ...found, wrong: after, hasReturned: true };
  const allowed = [state, ...(olders ?? [text])];
  const during = findWrongRecovery({ reader, disk, when: 'during', allowed, damaged });
  return during && { ...found, wrong: during };
};

/**
 * The most saves in a row that are interrupted before the power is cut in the next one. These three saves hit all files
 * of a program that uses three files in turn.
 */
export const INTERRUPTED_MAX = 2;

/** The finding about a next save that throws. */
export const NEXT_SAVE_THROWS: Omit<Finding, 'saw'> = {
  diagnosis: 'next-save-throws',
  headline: 'After an interrupted save, the next save throws',
  expected: 'the next save works',
  because:
    'the disk works, and save must cope with whatever an incomplete save has left, such as a missing name',
};

const STEPS_SHOWN_MAX = 4;

/** What was seen, and all saves as a trace. `between` says how the earlier ones ended, and `saves` has their steps. */
export const shownNext = (
  { text, threw, wrong, hasReturned }: NextSave,
  names: { readonly [text: string]: string },
  saves: readonly (readonly string[])[],
  between: string,
): Pick<Finding, 'saw' | 'trace' | 'call'> => {
  const found = text === undefined ? 'no state' : (names[text] ?? 'another string');
  const first: readonly TraceLine[] = saves.flatMap((steps, index) => [
    ...(steps.length > 0 ? [{ text: steps.join(', ') }] : []),
    { text: index < saves.length - 1 ? between : `${between}; load gives ${found}` },
  ]);
  if (!wrong) return { saw: threw!, trace: first, call: 'next save' };
  const saw = foundWords(wrong, names);
  const isIdle = hasReturned && wrong.steps.length === 0;
  const idle = isIdle ? [{ text: 'save again: it writes and syncs nothing' }] : [];
  return {
    saw,
    call: 'next save',
    trace: [...first, ...idle, ...traceOf(wrong, saw, STEPS_SHOWN_MAX)],
  };
};
