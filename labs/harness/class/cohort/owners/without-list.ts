/**
 * Derives the students of a class from its download, if there is no class list: every account in the download is a
 * student.
 */
import { normalName } from '#labs/harness/context/class-file.ts';
import { grouped } from '../../report/grouped.ts';
import type { Listed } from '../list.ts';
import type { Sender } from './file-names.ts';

/** A prefix that at least this many names share can be the name of the assignment, as in GitHub's `lab-07-annak`. */
const SHARING_MIN = 3;

/** Returns the prefixes of a sender's label that may be the name of the assignment: `lab-` and `lab-07-`. */
const startsOf = ({ platform, label }: Sender): readonly string[] => {
  if (platform && platform !== 'Blackboard') return [];
  const signs = label.matchAll(platform ? /_(?=.)/g : /-(?=.)/g);
  return [...signs].map(({ index }) => label.slice(0, index + 1));
};

/** The student of each sender. Namesakes get their number, or their account, after the name. */
export const studentsOf = (senders: readonly Sender[]): ReadonlyMap<Sender, Listed> => {
  const accounts = Map.groupBy(senders, ({ platform, account, label }) =>
    // `ben.zip` and `ben.pdf` are from one person, and `ben (1).zip` may be from another.
    platform ? `${platform} ${account}` : `${label} ${/\(\d+\)/.exec(account)?.[0]}`,
  );
  const sharingMin = Math.max(SHARING_MIN, accounts.size / 2);
  const starts = grouped(senders, startsOf);
  const nameOf = (sender: Sender): string => {
    const start = startsOf(sender).findLast((each) => starts.get(each)!.length >= sharingMin);
    return sender.label.slice(start?.length);
  };
  const namesakes = Map.groupBy(accounts.values(), ([sender]) => normalName(nameOf(sender!)));
  const students = new Map<Sender, Listed>();
  for (const group of namesakes.values()) {
    const marks = group.map(([sender]) => sender!.number ?? sender!.account);
    const areDistinct = new Set(marks.map(normalName)).size === marks.length;
    for (const [place, same] of group.entries()) {
      const [sender] = same as [Sender];
      const name = nameOf(sender);
      const student: Listed = {
        name: group.length === 1 ? name : `${name} (${areDistinct ? marks[place] : place + 1})`,
        also: name === sender.label ? sender.logins.filter((login) => login !== name) : [],
        fullName: sender.name ?? name,
        ...((sender.platform ?? sender.isOfWorkbench ?? group.length > 1) && {
          isNameUnknown: true,
        }),
      };
      for (const each of same) students.set(each, student);
    }
  }
  return students;
};
