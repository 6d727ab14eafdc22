/**
 * Finds programs with the same structure: copies, also after names, comments, layout, types or the order of functions
 * were changed. Code that was written anew, or minified, is not found.
 *
 * A program is compared only with the first one of each group that has one of its pieces. So the time grows with
 * the number of programs, not with its square.
 */
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { ROOT } from '#start/built.mjs';
import type { Lab } from '#labs/catalog.ts';
import { referenceFilesOf } from '../../context/places.ts';
import { readText } from '../../grading/source-text.ts';
import { solutionOf, stubOf, wheatsOf } from '../../matrix/subjects.ts';
import type { Cohort, GradedStudent } from '../cohort/graded.ts';
import { type Piece, piecesOf } from './structure.ts';

/** Students whose programs have the same structure. */
export interface SameText {
  readonly lab: Lab;
  readonly students: readonly GradedStudent[];
  /** The program of the kit that has this structure too: `solution`. */
  readonly kit?: string;
  /** The smallest share of a student's code that is the same: 0 to 1. Short pieces are not counted. */
  readonly share: number;
}

/** Shorter pieces are the same by chance: the correct programs of the kit share pieces of up to 39 parts. */
const PIECE_MIN = 40;
/** So much must be the same: 15 to 20 lines. */
const SAME_MIN = 150;
/** A piece leads to at most so many groups. */
const GROUPS_MAX = 8;

interface Program {
  readonly student?: GradedStudent;
  readonly kit?: string;
  readonly pieces: readonly Piece[];
}

interface Group {
  readonly first: Program;
  readonly students: GradedStudent[];
  share: number;
}

const piecesOfFile = async (file: string): Promise<readonly Piece[]> => {
  try {
    return existsSync(file) ? piecesOf(await readText(file)) : [];
  } catch {
    // No text, or too deep for the parser: such a file does not load either, and the teacher is told so.
    return [];
  }
};

const piecesOfFiles = async (files: readonly string[]): Promise<readonly Piece[]> =>
  (await Promise.all(files.map(piecesOfFile))).flat();

const filesIn = (folder: string, names: readonly string[]): readonly string[] =>
  names.map((name) => path.join(folder, name));

/** The correct programs of the kit; in a clone without solutions, the reference. */
const kitPrograms = async (lab: Lab): Promise<readonly Program[]> => {
  const solution = solutionOf(lab);
  const wheats = wheatsOf(lab).map((name) => {
    const folder = path.join(solution, 'wheats', name);
    return { kit: `correct program "${name}"`, files: filesIn(folder, readdirSync(folder)) };
  });
  const programs = [
    { kit: 'solution', files: filesIn(solution, lab.files) },
    { kit: 'reference', files: filesIn(ROOT, Object.values(referenceFilesOf(lab))) },
    ...wheats,
  ];
  return Promise.all(
    programs.map(async ({ kit, files }) => ({ kit, pieces: await piecesOfFiles(files) })),
  );
};

const withInner = (pieces: readonly Piece[]): readonly Piece[] =>
  pieces.flatMap((piece) => [piece, ...withInner(piece.inner)]);

/** The sum of the sizes of those pieces; of a piece that does not count, the inner ones are looked at. */
const sizeOf = (pieces: readonly Piece[], counts: (piece: Piece) => boolean): number =>
  pieces.reduce(
    (sum, piece) => sum + (counts(piece) ? piece.size : sizeOf(piece.inner, counts)),
    0,
  );

/** Puts programs into groups, each into the one with which it shares most. */
const groupsOf = (programs: readonly Program[], given: ReadonlySet<string>): readonly Group[] => {
  const groups: Group[] = [];
  const groupsWith = new Map<string, Set<Group>>();
  const isOwn = ({ size, fingerprint }: Piece) => size >= PIECE_MIN && !given.has(fingerprint);
  for (const program of programs) {
    const { student, pieces } = program;
    const own = withInner(pieces).filter(isOwn);
    const candidates = new Set(
      own.flatMap((piece) => [...(groupsWith.get(piece.fingerprint) ?? [])]),
    );
    const isIn = (group: Group) => (piece: Piece) =>
      isOwn(piece) && groupsWith.get(piece.fingerprint)?.has(group) === true;
    const [best] = [...candidates]
      .map((group) => ({ group, same: sizeOf(pieces, isIn(group)) }))
      .sort((left, right) => right.same - left.same);
    if (student && best && best.same >= SAME_MIN) {
      best.group.students.push(student);
      best.group.share = Math.min(best.group.share, best.same / sizeOf(pieces, isOwn));
      continue;
    }
    const group: Group = { first: program, students: student ? [student] : [], share: 1 };
    groups.push(group);
    for (const { fingerprint } of own) {
      const known = groupsWith.get(fingerprint) ?? new Set();
      if (known.size < GROUPS_MAX) groupsWith.set(fingerprint, known.add(group));
    }
  }
  return groups;
};

/** The groups of a lab, in the order of the names. */
const sameTextIn = async (lab: Lab, { students }: Cohort): Promise<readonly SameText[]> => {
  const stub = await piecesOfFiles(filesIn(stubOf(lab), lab.files));
  const given = new Set(withInner(stub).map(({ fingerprint }) => fingerprint));
  const programs: Program[] = [...(await kitPrograms(lab))];
  for (const student of students) {
    const folder = student.folderOf(lab);
    if (folder === undefined) continue;
    programs.push({ student, pieces: await piecesOfFiles(filesIn(folder, lab.files)) });
  }
  return groupsOf(programs, given)
    .filter(({ first, students }) => students.length > (first.student ? 1 : 0))
    .map(({ first, students, share }) => ({
      lab,
      students,
      share,
      ...(first.kit !== undefined && { kit: first.kit }),
    }));
};

/** The groups of all labs. */
export const sameText = async (cohort: Cohort): Promise<readonly SameText[]> => {
  const groups: SameText[] = [];
  for (const lab of cohort.labs) groups.push(...(await sameTextIn(lab, cohort)));
  return groups;
};
