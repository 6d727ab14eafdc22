/**
 * The types and helpers with which a lab declares its mutants. A mutant is a wrong program that a learner might well
 * hand in, written as edits of the solution.
 *
 * It declares which check must catch it, and with which diagnosis. In this way, a check that misses the mistake or
 * gives misleading feedback is found before a learner meets it.
 */
import type { Place } from '#checkpoint';
import type { Edit } from '../grading/subject.ts';

export interface Mutant {
  /** What goes wrong, in a few words joined by hyphens: `merge-overwrites`. */
  readonly name: string;
  /** The wrong belief behind this mistake, as one sentence in the learner's own words. */
  readonly misconception: string;
  readonly edits: readonly Edit[];
  /** The first check, in order, that does not pass: `07.1`. With `remark`, the check that has this probe. */
  readonly killedBy: string;
  /** The name of a probe. If it is set, the mutant passes every check, and gets only the remark of this probe. */
  readonly remark?: string;
  /**
   * Whether the mistake is small and not about the lab's idea, such as `<` for `<=`. Every other check must then pass.
   */
  readonly isSlip?: boolean;
  /** The diagnosis that the check must give. It is `NO_RESULT` if the mutant throws or does not return. */
  readonly diagnosis: string;
  /** The function that the feedback must point to, if that is declared. */
  readonly place?: Place;
  /** The first words of each "common mistake" of the lab page or the chapter that this mutant makes. */
  readonly listedAs?: readonly string[];
}

/**
 * Two independent mistakes in one program. Two rules apply: it earns no more than the worse mutant alone, and it fails
 * only checks that one of the mutants fails.
 */
export interface MutantPair {
  readonly names: readonly [string, string];
  /**
   * The reason why this pair cannot keep both rules. The matrix prints it, and requires that one rule is really broken.
   */
  readonly exception?: string;
}

/** What a lab's file of mutants exports. */
export interface Mutants {
  /** The mutants, in the order of the checks that catch them. */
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
