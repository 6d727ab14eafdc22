/**
 * Recognises a team's folder or zip file if its members have its name in the class list's column `also` in an inexact
 * form: without the slash, without `.zip`, or as the address of the repository. Such a text can also be a name that two
 * people share.
 */
import { normalName } from '#labs/harness/context/class-file.ts';
import { grouped } from '../../report/grouped.ts';
import { ARCHIVE } from '../../submissions/layout.ts';
import { BETWEEN_NAMES, type Listed } from '../list.ts';
import { type Delivery, exactNamesOf } from './download.ts';
import { allKeysOf, fullNameWords, keysOf, shortFormsOf } from './names.ts';
import { namesOf } from './roster.ts';

/** The students who have the name of a submission in `also`. */
export interface Sharers {
  readonly students: readonly Listed[];
  /**
   * The kind of the shared name. It is `team` if it contains a word such as "team", and `person` if it may be the name
   * or login of one person.
   */
  readonly kind: 'team' | 'person' | 'unclear';
}

const TEAM_WORD =
  /(?<!\p{L})(?:team|group|gruppe|grupp?o|equipo|[eé]quipe)|(?:team|group)(?!\p{L})/iu;
/** Matches a text such as `wei wang` or `wei.wang`. */
const LIKE_FULL_NAME = /^[\p{L}'’-]+(?:[ .]+[\p{L}'’-]+)+$/u;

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

/** The names of a student, without those that several have in `also`. */
const ownNamesOf = (student: Listed, sharers: readonly Listed[]): readonly string[] => {
  const isShared = (text: string): boolean =>
    sharers.some((other) => other !== student && other.also.map(keyOf).includes(keyOf(text)));
  return namesOf({ ...student, also: student.also.filter((text) => !isShared(text)) });
};

/** Whether a text is one of these names, a word of it such as `wang`, or a short form such as `wwang`. */
const fitsName = (text: string, names: readonly string[]): boolean => {
  const forms = names.flatMap((name) => {
    const words = name.match(/[\p{L}\p{M}]+/gu) ?? [];
    return [name, ...words, ...shortFormsOf(words.join(' '))].flatMap(allKeysOf);
  });
  return [text, text.replace(/\d+$/, '')].flatMap(keysOf).some((key) => key && forms.includes(key));
};

const kindOf = (name: string, sharers: readonly Listed[]): Sharers['kind'] => {
  const ownNames = sharers.map((student) => ownNamesOf(student, sharers));
  if (name.includes('@') || fitsName(name, ownNames.flat())) return 'person';
  if (TEAM_WORD.test(name)) return 'team';
  // If the list has only logins, nothing distinguishes a person such as `Wei Wang` from a team such as `Night Owls`.
  const haveFullNames = ownNames.every((names) => names.flatMap(fullNameWords).length > 0);
  return LIKE_FULL_NAME.test(name) && !haveFullNames ? 'person' : 'unclear';
};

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
    return { students: found, kind: found.length > 1 ? kindOf(name!, found) : 'person' };
  };
};
