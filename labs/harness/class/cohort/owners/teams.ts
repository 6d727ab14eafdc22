/**
 * Finds the students who have the name of a folder or zip file in the class list's column `also`, in any form. They are
 * a team only if the name has an ending there, such as `team-blue/`. Without one, it may be a name that two people
 * share, or a login that was pasted into the wrong row.
 */
import { normalName } from '#labs/harness/context/class-file.ts';
import { grouped } from '../../report/grouped.ts';
import { ARCHIVE } from '../../submissions/layout.ts';
import { BETWEEN_NAMES, type Listed } from '../list.ts';
import { type Delivery, exactNamesOf } from './download.ts';
import { allKeysOf, keysOf } from './names.ts';
import { namesOf } from './roster.ts';

/** The students who have the name of a submission in `also`. */
export interface Sharers {
  readonly students: readonly Listed[];
  /** Those of them who have the name with an ending. */
  readonly declared: readonly Listed[];
  /** Those of them who have the name without an ending. A student may have both forms. */
  readonly bare: readonly Listed[];
  /** Whether the other columns show that each of them is really called so. */
  readonly areNamesakes: boolean;
}

/** Whether the last run in the folder of the marks graded two students as a team. */
export type WerePartners = (student: Listed, other: Listed) => boolean;

const hasEnding = (text: string): boolean => /(?:[\\/]|\.git)$/i.test(text) || ARCHIVE.test(text);

/** Returns the key `team-blue` for `Team-Blue.zip`, `clones\team-blue\` and `https://example.org/team-blue.git`. */
const keyOf = (text: string): string =>
  (normalName(text).split(/[\\/]/).findLast(Boolean) ?? '')
    .replace(ARCHIVE, '')
    .replace(/\.(?:tar|git)$/, '');

/** Parts of a repository's name, without the branch behind the team's name or the assignment before it. */
const shorterNamesOf = ({ files, senders }: Delivery): readonly string[] => {
  const { platform, logins } = senders[0]!;
  if (platform) return [];
  const withoutBranch = files.map((file) => keyOf(file).replace(/-(?:main|master)$/, ''));
  return [...withoutBranch, ...logins.filter((login) => /\p{L}/u.test(login)).map(keyOf)];
};

const isCalled = (student: Listed, name: string): boolean =>
  namesOf({ ...student, also: [] })
    .flatMap(allKeysOf)
    .some((key) => keysOf(name).includes(key));

/** Makes the function that finds who has a submission's name in `also`, in any form. */
export const sharersIn = (
  students: readonly Listed[],
  deliveries: readonly Delivery[],
): ((delivery: Delivery) => Sharers) => {
  const exact = grouped(deliveries, (delivery) => exactNamesOf(delivery).map(normalName));
  const byKey = grouped(students, ({ also }) => [...new Set(also.map(keyOf))]);
  return (delivery) => {
    // `mine.zip` does not mean the folder `mine` if the download has both.
    const isFree = (text: string): boolean =>
      exact.get(normalName(text))?.includes(delivery) ?? true;
    const holdersOf = (name: string): readonly Listed[] => {
      // The list has split the cell at each comma, also at one in the name of a file.
      const parts = name.split(BETWEEN_NAMES).map(keyOf);
      return (byKey.get(parts[0]!) ?? []).filter(({ also }) =>
        parts.every((part) => also.some((text) => keyOf(text) === part && isFree(text))),
      );
    };
    const name =
      delivery.files.map(keyOf).find((each) => holdersOf(each).length > 0) ??
      shorterNamesOf(delivery).find((each) => holdersOf(each).length > 1);
    const found = name === undefined ? [] : holdersOf(name);
    const formsOf = ({ also }: Listed): readonly string[] =>
      also.filter((text) => keyOf(text) === keyOf(name!.split(BETWEEN_NAMES).at(-1)!));
    return {
      students: found,
      declared: found.filter((student) => formsOf(student).some(hasEnding)),
      bare: found.filter((student) => !formsOf(student).every(hasEnding)),
      areNamesakes: found.every((student) => isCalled(student, name!)),
    };
  };
};
