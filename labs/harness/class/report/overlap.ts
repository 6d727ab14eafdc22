/**
 * Measures, for the teacher's report on copying, how much code a program shares with others, and whether that is more
 * than chance explains. Code that the stub gave does not count. A piece is a function or a statement, and an n-gram is
 * a short sequence of syntax (see `structure.ts`).
 *
 * A copy has enough long pieces or whole files of the original unchanged, or it has nearly all n-grams of a large unit:
 * a program, a file or a piece. Fewer n-grams mean nothing, because independent programs can share 80 % of theirs.
 */
import type { KitProgram, Sources } from './programs.ts';
import { GRAM_LENGTH, type Piece } from './structure.ts';

/** Shorter pieces are often the same by chance. */
const PIECE_MIN = 40;
/** At least this much code must be the same. It is 15 to 20 lines. */
const SAME_MIN = 150;
/** The lower minimum for unchanged files, or for a whole program. Some solutions are smaller than `SAME_MIN`. */
const WHOLE_MIN = 100;
/** A copy may lack this share of a unit's n-grams. */
const EDITED_SHARE = 0.1;
/** A copy of a short unit may still lack the n-grams of three edits. */
const EDITED_GRAMS = 3 * GRAM_LENGTH;
/** A shorter statement, such as `return x`, is in every program, whether the stub has it or not. */
const GIVEN_MIN = 10;

/** Returns the given pieces, and all pieces inside them. */
export const withInner = (pieces: readonly Piece[]): readonly Piece[] =>
  pieces.flatMap((piece) => [piece, ...withInner(piece.inner)]);

/**
 * The outline of a piece: the fingerprint of what remains without its inner pieces, such as a function's parameters.
 */
const outlineOf = (grams: readonly string[]): string => grams.join();

/** The fingerprints of these pieces, of all pieces inside them, and of their outlines. */
export const fingerprintsOf = (pieces: readonly Piece[]): ReadonlySet<string> =>
  new Set(withInner(pieces).flatMap(({ fingerprint, grams }) => [fingerprint, outlineOf(grams)]));

const isLong = ({ size }: Piece): boolean => size >= PIECE_MIN;

/** A constant or a list of exports has no inner pieces. A copy may leave those out. */
const hasInner = ({ inner }: Piece): boolean => inner.length > 0;

const shareOf = (part: number, all: number): number => (all === 0 ? 0 : part / all);

/** The total size of the pieces that count. For a piece that does not count, its inner pieces are examined instead. */
const sizeOf = (pieces: readonly Piece[], counts: (piece: Piece) => boolean): number =>
  pieces.reduce(
    (sum, piece) => sum + (counts(piece) ? piece.size : sizeOf(piece.inner, counts)),
    0,
  );

/**
 * Removes the pieces whose fingerprints are in `given`, such as those of the stub. A piece that contains much given
 * code is a frame of the stub, in which a student has filled gaps, so its inner pieces take its place. A piece whose
 * outline is given loses its n-grams, because otherwise two barely begun stubs would match.
 */
export const without = (pieces: readonly Piece[], given: ReadonlySet<string>): readonly Piece[] => {
  const isGiven = ({ fingerprint }: Piece): boolean => given.has(fingerprint);
  return pieces
    .filter((piece) => !isGiven(piece))
    .flatMap(({ fingerprint, size, grams, inner }) => {
      const givenSize = sizeOf(inner, (piece) => piece.size >= GIVEN_MIN && isGiven(piece));
      const own = without(inner, given);
      const ownGrams = given.has(outlineOf(grams)) ? [] : grams;
      return givenSize >= PIECE_MIN
        ? own
        : [{ fingerprint, size: size - givenSize, grams: ownGrams, inner: own }];
    });
};

/** A multiset of n-grams: how many there are, and how often each one occurs. */
interface Grams {
  readonly size: number;
  readonly counts: ReadonlyMap<string, number>;
}

const gramsIn = (pieces: readonly Piece[]): Grams => {
  const all = withInner(pieces).flatMap(({ grams }) => grams);
  const counts = new Map<string, number>();
  for (const gram of all) counts.set(gram, (counts.get(gram) ?? 0) + 1);
  return { size: all.length, counts };
};

/** The n-grams of some code: all together, and those of each outermost piece. */
interface Unit extends Grams {
  readonly byPiece: readonly Grams[];
}

const unitOf = (pieces: readonly Piece[]): Unit => ({
  ...gramsIn(pieces),
  byPiece: pieces.map((piece) => gramsIn([piece])),
});

/** A program from which others may have copied. */
export interface Original {
  readonly prints: ReadonlySet<string>;
  /** Each form of each file, as its outermost pieces. */
  readonly files: readonly (readonly Piece[])[];
  /** The program, its files and its pieces, if they are too large to be nearly the same as other code by chance. */
  readonly units: readonly Unit[];
}

/** Prepares a program for comparisons. Pieces with a fingerprint in `given` are left out. */
export const originalOf = (sources: Sources, given: ReadonlySet<string>): Original => {
  const forms = sources.files.flat().map((form) => without(form, given));
  const files = forms.map((form) => form.filter(hasInner));
  const large = withInner(files.flat()).filter(({ size }) => size >= SAME_MIN);
  const units = [...files, ...large.map((piece) => [piece])]
    .map(unitOf)
    .filter(({ size }) => size >= SAME_MIN);
  const code = sources.code.flatMap(([written = []]) => without(written, given));
  const program = unitOf(code.filter(hasInner));
  if (program.size >= WHOLE_MIN) units.push(program);
  return { prints: fingerprintsOf(forms.flat()), files, units };
};

/** How many of the wanted n-grams some code lacks. Counting stops above the limit. */
const missingIn = (code: Grams, wanted: Grams, limit: number): number => {
  let missing = 0;
  for (const [gram, count] of wanted.counts) {
    missing += Math.max(0, count - (code.counts.get(gram) ?? 0));
    if (missing > limit) break;
  }
  return missing;
};

const isNearlyIn = (unit: Unit, code: Unit): boolean => {
  const allowed = Math.max(EDITED_GRAMS, unit.size * EDITED_SHARE);
  if (missingIn(code, unit, allowed) > allowed) return false;
  // A large program has most n-grams somewhere, so those of one function must also be together in one piece.
  const missingOf = (wanted: Grams): number =>
    code.byPiece.reduce(
      (least, piece) => Math.min(least, missingIn(piece, wanted, least)),
      wanted.size,
    );
  return unit.byPiece.reduce((sum, wanted) => sum + missingOf(wanted), 0) <= allowed;
};

/** How many of these n-grams come from copied units. Units overlap, but no n-gram counts twice. */
const copiedFrom = ({ units }: Original, grams: Unit): number => {
  const copied = units.filter((unit) => isNearlyIn(unit, grams));
  if (copied.length === 0) return 0;
  const mostOf = (gram: string): number =>
    Math.max(...copied.map(({ counts }) => counts.get(gram) ?? 0));
  return [...grams.counts].reduce((sum, [gram, count]) => sum + Math.min(count, mostOf(gram)), 0);
};

/**
 * The original with which these pieces share most, and the share of them that is the same, from 0 to 1. It returns
 * undefined if they share no more than chance explains. Whole files from several originals are added up. Other pieces
 * are not, because a program shares a few pieces with each original by chance.
 */
export const closestOf = <Known extends Original>(
  originals: readonly Known[],
  pieces: readonly Piece[],
): { readonly original: Known; readonly share: number } | undefined => {
  const present = new Set(withInner(pieces).map(({ fingerprint }) => fingerprint));
  const whole = new Set(
    originals
      .flatMap(({ files }) => files)
      .filter((file) => file.every(({ fingerprint }) => present.has(fingerprint)))
      .flatMap((file) => file.map(({ fingerprint }) => fingerprint)),
  );
  const isOfWhole = ({ fingerprint }: Piece): boolean => whole.has(fingerprint);
  const hasWholeFiles = sizeOf(pieces, isOfWhole) >= WHOLE_MIN;
  const counts = (piece: Piece): boolean => isLong(piece) || isOfWhole(piece);
  const grams = unitOf(pieces.filter(hasInner));
  const [best] = originals
    .map((original) => ({
      original,
      same: sizeOf(pieces, (piece) => counts(piece) && original.prints.has(piece.fingerprint)),
      nearly: copiedFrom(original, grams),
    }))
    .filter(({ same, nearly }) => hasWholeFiles || same >= SAME_MIN || nearly > 0)
    .sort((left, right) => right.same + right.nearly - (left.same + left.nearly));
  if (!best) return undefined;
  const share = Math.max(
    shareOf(best.same, sizeOf(pieces, counts)),
    shareOf(best.nearly, grams.size),
  );
  return { original: best.original, share };
};

/** The program of the kit with which some code shares most, and the share of that code: 0 to 1. */
export interface Match {
  readonly kit: string;
  readonly share: number;
}

/**
 * A function that compares code with these programs. It returns undefined if they share no more than chance explains.
 *
 * @param given fingerprints of the stub
 */
export const createMatcher = (
  programs: readonly KitProgram[],
  given: ReadonlySet<string>,
): ((pieces: readonly Piece[]) => Match | undefined) => {
  const originals = programs.map((program) => ({
    name: program.name,
    ...originalOf(program, given),
  }));
  return (pieces) => {
    const closest = closestOf(originals, without(pieces, given));
    return closest && { kit: closest.original.name, share: closest.share };
  };
};
