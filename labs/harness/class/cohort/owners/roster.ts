/**
 * Indexes the class list, so that students can be looked up by each kind of evidence in a submission: number, group,
 * login, name, or the seed of the questions, which follows from the name that a student typed. A lookup can return
 * several students, or none.
 */
import { type ClassFile, normalName, questionsSeed } from '#labs/harness/context/class-file.ts';
import { grouped } from '../../report/grouped.ts';
import { BETWEEN_NAMES, type Listed } from '../list.ts';
import { PARTICIPANT, type Sender } from './file-names.ts';
import { allKeysOf, keysOf, spellingsOf } from './names.ts';

type Lookup = (text: string) => readonly Listed[];

export interface Roster {
  /** Finds the students who have exactly this text in the column `also`. */
  readonly byAlso: Lookup;
  readonly byNumber: (sender: Sender) => readonly Listed[];
  /** The members of the group for which Moodle has made a folder. */
  readonly byGroup: (sender: Sender) => readonly Listed[];
  readonly byLogin: Lookup;
  /** Finds the students with a name from which this seed follows. */
  readonly bySeed: Lookup;
  readonly byName: Lookup;
  /** Finds the students who have this name, or one that differs only in accents, order or middle names. */
  readonly bySimilarName: Lookup;
}

/** The first answer that names somebody. */
export const firstFound = (answers: readonly (readonly Listed[])[]): readonly Listed[] =>
  answers.find((students) => students.length > 0) ?? [];

/** All names, logins, addresses and numbers that the list has for a student. */
export const listedNames = ({ name, also, fullName, login, email, idNumber }: Listed): string[] =>
  [name, ...also, fullName, login, email, idNumber].filter((each) => each !== undefined);

/** Works like `listedNames`, but returns `anna.kovacs` in place of `anna.kovacs@example.org`. */
export const namesOf = (student: Listed): readonly string[] =>
  listedNames(student).map((name) => name.replace(/@.*/, ''));

/** The number that the list has for a student on the sender's platform. */
export const numberOn = ({ platform }: Sender, student: Listed): string | undefined => {
  if (platform === 'Moodle') return student.worksheet?.number;
  return platform === 'Canvas' ? student.canvas?.id : undefined;
};

/** The name of a group, without the characters that Moodle changes in the name of a folder. `&` becomes `amp;` there. */
const groupKey = (name: string): string =>
  name
    .replaceAll(/(?:amp|lt|gt);|[&<>"`|':\\/]/g, '')
    .replaceAll(/[\s_]+/g, ' ')
    .trim();

/** Builds the indexes. Without a class file, `bySeed` finds nobody, because no seed follows from a name. */
export const createRoster = (
  students: readonly Listed[],
  classFile: ClassFile | undefined,
): Roster => {
  const index = (keys: (student: Listed) => readonly string[]): Lookup => {
    const groups = grouped(students, (student) => [...new Set(keys(student).map(normalName))]);
    return (text) => groups.get(normalName(text)) ?? [];
  };
  const seeds = (names: (student: Listed) => readonly string[]): Lookup =>
    index((student) =>
      classFile ? [...new Set(names(student))].map((name) => questionsSeed(classFile, name)) : [],
    );
  const exact = index(listedNames);
  const logins = [index(({ login }) => (login === undefined ? [] : [login])), exact];
  const similar = index((student) => namesOf(student).flatMap(allKeysOf));
  const inColumn = index(({ worksheet, canvas }) => [
    `Moodle ${worksheet?.number}`,
    `Canvas ${canvas?.id}`,
  ]);
  const groups = grouped(students, ({ worksheet }) =>
    worksheet?.group ? [groupKey(worksheet.group)] : [],
  );
  const ofAlso = index(({ also }) => also);
  const numbers = index(({ also }) => also.map((each) => each.replace(PARTICIPANT, '$1')));
  // The name of one student may be a spelling of another student's name. Its seed then belongs to the first student.
  const typed = [
    seeds(({ name }) => [name]),
    seeds((student) => [...listedNames(student), ...namesOf(student)]),
    seeds((student) => namesOf(student).flatMap(spellingsOf)),
  ];
  const bySimilarName: Lookup = (name) => [
    ...new Set([...exact(name), ...keysOf(name).flatMap(similar)]),
  ];
  return {
    bySimilarName,
    byAlso(text) {
      // The list has split the cell at each comma, also at one in the name of a file.
      const parts = text.split(BETWEEN_NAMES).map(ofAlso);
      return parts[0]!.filter((student) => parts.every((each) => each.includes(student)));
    },
    byNumber: ({ platform, number }) =>
      number === undefined ? [] : firstFound([inColumn(`${platform} ${number}`), numbers(number)]),
    byGroup: ({ platform, name = '' }) =>
      platform === 'Moodle' ? (groups.get(groupKey(name)) ?? []) : [],
    byLogin: (login) => (login.includes(' ') ? [] : firstFound(logins.map((by) => by(login)))),
    bySeed: (seed) => firstFound(typed.map((by) => by(seed))),
    byName(name) {
      const found = bySimilarName(name);
      if (!name.includes(' ') || exact(name).length === 0) return found;
      // Where the list spells both names out, Jan Novak is not Ján Novák.
      return found.filter((student) => {
        const spelled = listedNames(student).filter((each) => each.includes(' '));
        const isSame = (each: string): boolean => normalName(each).startsWith(normalName(name));
        return spelled.length === 0 || spelled.some(isSame);
      });
    },
  };
};
