/** Whose submissions are in a folder. */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { CLASS_FILE, normalName } from '#labs/harness/context/class-file.ts';
import { type Listed, LIST_FILE } from './list.ts';
import { GRADESCOPE_FILE, readGradescope, sharedStart, undecorated } from './platforms.ts';

/** A student, and everything that this student handed in. */
export interface Owner extends Listed {
  readonly places: readonly string[];
}

export interface Owners {
  readonly owners: readonly Owner[];
  /** The names of submissions that belong to nobody on the list. */
  readonly strays: readonly string[];
}

/** A submission, and whoever may have handed it in. */
interface Handed {
  readonly name: string;
  readonly by: readonly Pick<Listed, 'name' | 'also'>[];
  readonly handedIn?: string;
}

/** What Windows and macOS add to a folder. */
const OF_SYSTEM = /^(?:\..*|thumbs\.db|desktop\.ini|__MACOSX)$/i;
/** Of a zip file, and of a photo that somebody handed in. */
const ENDING = /(?:\.tar)?\.\w{2,5}$/i;
/** A browser adds it to a file that it has already: `Ben Müller (1).zip`. */
const COPY = / ?\(\d+\)$/;

const handedIn = async (folder: string): Promise<readonly Handed[]> => {
  const known = [LIST_FILE, CLASS_FILE, GRADESCOPE_FILE];
  const entries = readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !OF_SYSTEM.test(name) && !known.includes(name.toLowerCase()))
    .filter((entry) => entry.isDirectory() || entry.isFile())
    .sort((left, right) => (left.name < right.name ? -1 : 1));
  const gradescope = await readGradescope(folder);
  const start = sharedStart(entries.map(({ name }) => name));
  return entries.map((entry) => {
    const { name } = entry;
    const found = gradescope.get(name);
    if (found) return { ...found, name, by: found.submitters };
    const whole = (entry.isFile() ? name.replace(ENDING, '') : name).replace(COPY, '');
    const called = undecorated(whole.slice(start.length)).trim();
    return { name, by: [{ name: called || whole, also: [whole, name] }] };
  });
};

/** Without accents, spaces and signs: platforms leave them out. */
const letters = (name: string): string =>
  normalName(name)
    .normalize('NFD')
    .replaceAll(/[^\p{L}\p{N}]/gu, '');

/** `annakovacs` and `kovacsanna`: some platforms begin with the family name. */
const turned = (name: string): readonly string[] => {
  const words = name.split(/[\s,]+/);
  return words.map((_, at) => letters([...words.slice(at), ...words.slice(0, at)].join('')));
};

/** The one student who is called like that; exact names come first. */
export const ownerOf = (
  students: readonly Listed[],
  { name, also }: Handed['by'][number],
): Listed | undefined => {
  const names = [name, ...also];
  const exact = names.map(normalName);
  const similar = names.map(letters).filter((each) => each !== '');
  const isCalled = (student: Listed): boolean =>
    [student.name, ...student.also].some((each) => exact.includes(normalName(each)));
  const isSimilar = (student: Listed): boolean =>
    [student.name, ...student.also].some((each) =>
      turned(each).some((one) => similar.includes(one)),
    );
  for (const isOwner of [isCalled, isSimilar]) {
    const found = students.filter(isOwner);
    if (found.length > 0) return found.length === 1 ? found[0] : undefined;
  }
  return undefined;
};

/** Without a list, students are called like their submissions. */
const listOf = (handed: readonly Handed[]): readonly Listed[] => {
  const all = handed.flatMap(({ by }) => by);
  return [...new Map(all.map((each) => [normalName(each.name), { ...each, also: [] }])).values()];
};

/** Every student of the list, in the order of the names. Throws Fault `usage` if nobody handed in anything. */
export const ownersIn = async (
  folder: string,
  list: readonly Listed[] | undefined,
): Promise<Owners> => {
  const handed = await handedIn(folder);
  if (handed.length === 0) throw new Fault('usage', `${folder} has no submissions`);
  const students = list ?? listOf(handed);
  const owned = handed.map((each) => ({
    ...each,
    owners: each.by.map((by) => ownerOf(students, by)).filter((owner) => owner !== undefined),
  }));
  const strays = owned.filter(({ owners }) => owners.length === 0).map(({ name }) => name);
  if (strays.length === handed.length) {
    throw new Fault(
      'usage',
      `no submission belongs to a student of the list. A submission is called ${strays[0]}; write such names into the column "also" of ${LIST_FILE}`,
    );
  }
  const names = new Intl.Collator('en', { numeric: true });
  return {
    owners: students
      .map((student) => {
        const own = owned.filter(({ owners }) => owners.includes(student));
        const times = own.map((each) => each.handedIn).filter((time) => time !== undefined);
        const latest = student.handedIn ?? times.sort().at(-1);
        return {
          ...student,
          ...(latest !== undefined && { handedIn: latest }),
          places: own.map(({ name }) => path.join(folder, name)),
        };
      })
      .sort((left, right) => names.compare(left.name, right.name)),
    strays,
  };
};
