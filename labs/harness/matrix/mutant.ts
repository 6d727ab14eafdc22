/**
 * A mutant: a wrong program that somebody might well hand in, as edits of the solution.
 *
 * It says which check must catch it and what that check must say, so that a check that no longer looks,
 * or says something misleading, is found before a learner finds it.
 */
import type { Place } from '#checkpoint';
import type { Edit } from '../grading/subject.ts';

export interface Mutant {
  /** What goes wrong, in a few words joined by hyphens: `merge-overwrites`. */
  readonly name: string;
  /** What somebody believes who writes this, in one sentence of their own. */
  readonly misconception: string;
  readonly edits: readonly Edit[];
  /** The first check, in order, that does not pass: `07.1`. With `remark`, the check that has this probe. */
  readonly killedBy: string;
  /** It passes every check, and gets one remark: that of the probe with this name. */
  readonly remark?: string;
  /** A small mistake beside the idea of the lab, such as `<` for `<=`: every other check must pass. */
  readonly isSlip?: boolean;
  /** What it must take the mutant for. `NO_RESULT` if the mutant throws or does not return. */
  readonly diagnosis: string;
  /** The function that it must show, if that is declared. */
  readonly place?: Place;
  /** The first words of each "common mistake" of the lab page or the chapter that this mutant makes. */
  readonly listedAs?: readonly string[];
}

/** Two independent mistakes in one program. It earns no more than the worse alone, and fails only checks that one of them fails. */
export interface MutantPair {
  readonly names: readonly [string, string];
  /** Why both cannot hold for this pair. The matrix prints it, and demands that one of them is broken. */
  readonly exception?: string;
}

/** What a lab's file of mutants exports. */
export interface Mutants {
  /** In the order in which their checks come. */
  readonly mutants: readonly Mutant[];
  readonly pairs?: readonly MutantPair[];
  /** Folders, from the root of the kit: each diagnosis in them must be that of one of these mutants. */
  readonly covers?: readonly string[];
}

/** The diagnosis of code that gives the check nothing to judge. */
export const NO_RESULT = 'no-result';

/** Makes edits of one file of the solution: `inFile('clock.ts')(find, replace)`. Spread several into one list. */
export const inFile =
  (file: string) =>
  (find: string, replace: string): readonly Edit[] => [{ file, find, replace }];

type Row = readonly [
  name: string,
  misconception: string,
  edits: Mutant['edits'],
  more?: Partial<Mutant>,
];

/**
 * Makes the mutants of one check from short rows. Each is a slip with this diagnosis, unless its row says otherwise. With
 * `listedAs: []`, the table of common mistakes lists it under its misconception.
 */
export const slipsOf =
  (diagnosis: string) =>
  (killedBy: string, rows: readonly Row[]): readonly Mutant[] =>
    rows.map(([name, misconception, edits, more]) => ({
      name,
      misconception,
      edits,
      killedBy,
      diagnosis,
      isSlip: true,
      ...more,
      ...(more?.listedAs && { listedAs: [misconception] }),
    }));
