/**
 * Groups the students who share code, for the teacher's report on copying. A program is compared only with the first
 * program of a few likely groups, so the time grows with the number of programs, not with its square.
 */
import { closestOf, type Original, originalOf, withInner, without } from './overlap.ts';
import type { Sources } from './programs.ts';
import type { Piece } from './structure.ts';

/** The largest number of groups that are remembered for one piece, and of groups with which a program is compared. */
const GROUPS_MAX = 8;

/** The program of a student. */
export interface Compared<Student> {
  readonly student: Student;
  readonly sources: Sources;
  /** The fingerprints of pieces that do not count: those of the stub and, in a copy from the kit, those of the kit. */
  readonly given: ReadonlySet<string>;
}

/** Students with the same code, and the smallest share of a student's code that is the same: 0 to 1. */
export interface Group<Student> {
  readonly students: Student[];
  share: number;
}

interface Prepared extends Original {
  readonly pieces: readonly Piece[];
}

/** The share that is the same, or 0 if chance explains it. Either of the two programs may be the original. */
const shareBetween = (first: Prepared, second: Prepared): number =>
  (closestOf([first], second.pieces) ?? closestOf([second], first.pieces))?.share ?? 0;

/** The groups that have most of these pieces. A piece weighs more if it is long, and if few groups have it. */
const likeliest = <Known>(
  pieces: readonly Piece[],
  groupsWith: ReadonlyMap<string, readonly Known[]>,
): readonly Known[] => {
  const weights = new Map<Known, number>();
  for (const { fingerprint, size } of withInner(pieces)) {
    const groups = groupsWith.get(fingerprint) ?? [];
    for (const group of groups)
      weights.set(group, (weights.get(group) ?? 0) + size / groups.length);
  }
  return [...weights]
    .sort(([, left], [, right]) => right - left)
    .slice(0, GROUPS_MAX)
    .map(([group]) => group);
};

/** Puts each program into the group with which it shares most, and returns the groups of two or more. */
export const groupsOf = <Student>(
  programs: readonly Compared<Student>[],
): readonly Group<Student>[] => {
  type Known = Group<Student> & Prepared;
  const groups: Known[] = [];
  const groupsWith = new Map<string, readonly Known[]>();
  for (const { student, sources, given } of programs) {
    const pieces = without(sources.files.flat(2), given);
    // A short file that two students share is no sign of copying, because it can be a barely begun stub.
    const program: Prepared = { ...originalOf(sources, given), files: [], pieces };
    const [best] = likeliest(pieces, groupsWith)
      .map((group) => ({ group, share: shareBetween(group, program) }))
      .sort((left, right) => right.share - left.share);
    if (best && best.share > 0) {
      best.group.students.push(student);
      best.group.share = Math.min(best.group.share, best.share);
      continue;
    }
    const group: Known = { students: [student], share: 1, ...program };
    groups.push(group);
    for (const fingerprint of program.prints) {
      const known = groupsWith.get(fingerprint) ?? [];
      if (known.length < GROUPS_MAX) groupsWith.set(fingerprint, [...known, group]);
    }
  }
  return groups
    .filter(({ students }) => students.length > 1)
    .map(({ students, share }) => ({ students, share }));
};
