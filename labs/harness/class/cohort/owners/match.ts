/**
 * Matches one submission to a student of the class list. The evidence is, strongest first: the platform's number or
 * login, seed.txt (the seed of the questions, which follows from the name that a student typed), and names.
 *
 * Only this submission and the class list are looked at, so no other file can change the answer.
 */
import { listed } from '#labs/harness/context/layout.ts';
import type { Listed } from '../list.ts';
import type { Delivery } from './download.ts';
import { type Sender, stemOf } from './file-names.ts';
import { fullNameWords, hasWord, keysOf, shortFormsOf } from './names.ts';
import { firstFound, namesOf, numberOn, type Roster } from './roster.ts';

/** `teacher`: the list has the name of the file. `id`: a number or a login. `group`: the column of Moodle's worksheet. */
export type Evidence = 'teacher' | 'group' | 'id' | 'seed' | 'name';

export interface Match {
  /** The matched student. It is missing if the evidence does not decide. */
  readonly student?: Listed;
  /** The kinds of evidence that point at this student. */
  readonly evidence: readonly Evidence[];
  /** Everybody whose work it may be. */
  readonly candidates: readonly Listed[];
  /** Whether the work may be any student's, because nothing rules out the others. */
  readonly mayBeAnybodys?: boolean;
  /** Why there is no student, or why the match needs a look. */
  readonly remark?: string;
}

export interface Clues extends Pick<Delivery, 'files' | 'isFolder'> {
  /** The seeds of the submission's labs that follow from some class and name. */
  readonly seeds: readonly string[];
}

/** The students at whom each kind of evidence points. */
interface Pointers {
  readonly id: readonly Listed[];
  readonly seed: readonly Listed[];
  readonly name: readonly Listed[];
  /**
   * The students whose login, such as `bokoye`, may be a short form of the sender's name. They can prevent a match, but
   * never make one.
   */
  readonly initials: readonly Listed[];
}

/** A submission with its evidence. */
interface Case extends Clues {
  readonly roster: Roster;
  readonly sender: Sender;
  readonly by: Pointers;
}

const NAME_WORDS_MAX = 5;

const called = (students: readonly Listed[]): string => listed(students.map(({ name }) => name));

const hasFullName = (student: Listed): boolean =>
  namesOf(student).flatMap(fullNameWords).length > 0;

/**
 * Returns the students whose names appear in a text such as `lab2_ben.okoye_final`. A longer name hides a shorter one
 * inside it.
 */
const namedIn = (roster: Roster, text: string, wordsMin = 1): readonly Listed[] => {
  const words = text.split(/[\s_.-]+/);
  const found = new Set<Listed>();
  let end = 0;
  for (const start of words.keys()) {
    const last = Math.min(words.length, start + NAME_WORDS_MAX);
    for (let to = last; to > end && to - start >= wordsMin; to -= 1) {
      const name = words.slice(start, to).join('.');
      // A short number is that of a lab or a copy.
      const students = /^[\d.]{0,4}$/.test(name) ? [] : roster.byName(name);
      for (const student of students) found.add(student);
      if (students.length > 0) end = to;
    }
  }
  return [...found];
};

const pointersOf = (roster: Roster, sender: Sender, clues: Clues): Pointers => {
  const { platform, label, logins, name = '' } = sender;
  const inText = name === '' || platform === 'ILIAS' ? namedIn(roster, label) : [];
  const isAnonymous = platform && name === '' && logins.length === 0;
  const named = isAnonymous ? [] : firstFound([roster.byName(name || label), inText]);
  // `lab-jun-lee` is not a repository of the login `lee` if a student is called Jun Lee.
  const isWhole = (student: Listed): boolean => name !== '' || named.includes(student);
  return {
    id: firstFound([
      roster.byNumber(sender),
      ...clues.files.map((file) => roster.byLogin(stemOf(file, clues.isFolder))),
      ...logins.map((login, at) =>
        roster.byLogin(login).filter((each) => (platform && at === 0) || isWhole(each)),
      ),
    ]),
    seed: [...new Set(clues.seeds.flatMap(roster.bySeed))],
    name: named,
    initials: shortFormsOf(name || label)
      .flatMap(roster.byName)
      .filter((each) => !hasFullName(each)),
  };
};

/** Whether the platform's name has no word of the student's full name. False if the two cannot be compared. */
const isOtherName = ({ name = '' }: Sender, student: Listed): boolean => {
  const words = namesOf(student).flatMap(fullNameWords);
  // Moodle writes the same name into the worksheet and the download, whatever its alphabet is.
  if (words.length === 0 && student.worksheet && student.fullName) return name !== '';
  const isLatin = keysOf(name).some((key) => /[a-z]/.test(key));
  return words.length > 0 && isLatin && !words.some((word) => hasWord(name, word));
};

const everybodyIn = ({ id, seed, name }: Pointers): readonly Listed[] => [
  ...new Set([...id, ...seed, ...name]),
];

const undecided = ({ by }: Case, remark: string): Match => ({
  evidence: [],
  candidates: [...everybodyIn(by), ...by.initials],
  mayBeAnybodys: by.id.length + by.name.length + by.initials.length === 0,
  remark,
});

const decided = ({ by }: Case, student: Listed, more: Partial<Match> = {}): Match => ({
  student,
  evidence: (['id', 'seed', 'name'] as const).filter((kind) => by[kind].includes(student)),
  candidates: everybodyIn(by),
  ...more,
});

/**
 * Matches a submission whose number or login identifies one student. A copied seed.txt alone does not change that
 * match.
 */
const matchById = (found: Case, student: Listed): Match => {
  const { roster, sender, by, seeds, files } = found;
  const isConfirmed = by.seed.includes(student);
  const isOwnChoice = !sender.platform && roster.byLogin(sender.label).length > 0;
  if (isOwnChoice && !isConfirmed && by.name.length > 1) {
    // Students name their files themselves, and namesakes choose the same name.
    return by.seed.some((each) => by.name.includes(each))
      ? undecided(
          found,
          `its name fits ${student.name}, but its seed.txt is that of ${called(by.seed)}`,
        )
      : decided(found, student, { remark: `the name ${files[0]} fits ${called(by.name)}` });
  }
  const named = [...by.name, ...by.initials];
  if (sender.name !== undefined && !named.includes(student)) {
    // People change their names, so one sign of a mismatch is not enough. Two signs suggest a wrong number, such as
    // that of a group.
    const isOfOther = by.initials.length > 0 || (named.length > 0 && hasFullName(student));
    const signs = [isOfOther, isOtherName(sender, student), !isConfirmed];
    if (signs.filter(Boolean).length > 1) {
      return undecided(
        found,
        `its number or login is that of ${student.name}, but the name is ${sender.name}`,
      );
    }
  }
  // The word before the login can be the end of the assignment's title, or the beginning of a longer login.
  const longer =
    sender.logins[sender.logins.findIndex((each) => roster.byLogin(each).includes(student)) - 1];
  if (!isConfirmed && sender.name === undefined && /^\p{L}+[-_]/u.test(longer ?? '')) {
    return decided(found, student, {
      remark: `the login in ${files[0]} may also be ${longer}`,
      mayBeAnybodys: true,
    });
  }
  const foreign = seeds.map(roster.bySeed).filter((each) => !each.includes(student));
  const partners = sender.platform
    ? []
    : by.name.filter((each) => !roster.byName(student.name).includes(each));
  return decided(found, student, { candidates: [...foreign.flat(), ...partners] });
};

/**
 * Returns the student's number or login from the list, if the submission has one of the same kind and the list has a
 * column for it.
 */
const accountOf = ({ sender, isFolder, by }: Case, student: Listed): string | undefined => {
  const { platform, logins, number } = sender;
  const isClone = !platform && isFolder && logins.length > 0 && by.name.length === 0;
  if (platform === 'Blackboard' || platform === 'ILIAS' || isClone) return student.login;
  return number === undefined ? undefined : numberOn(sender, student);
};

/** Matches a submission that no number or login identifies. The seeds and the name must then agree on one student. */
const matchByAgreement = (found: Case): Match => {
  const { roster, sender, by, seeds, files } = found;
  const all = everybodyIn(by);
  if (all.length === 0) return undecided(found, 'nobody on the list fits it');
  const named = [...by.name, ...by.initials];
  const votes = [by.id, named, ...seeds.map(roster.bySeed)];
  const agreed = [...new Set([...all, ...named])].filter((each) =>
    votes.every((vote) => vote.length === 0 || vote.includes(each)),
  );
  const [student] = agreed;
  const ofSeed = `its seed.txt is that of ${called(by.seed)}`;
  if (!student) {
    return undecided(
      found,
      named.length > 0 ? `its name fits ${called([...new Set(named)])}, but ${ofSeed}` : ofSeed,
    );
  }
  if (agreed.length > 1) return undecided(found, `it fits ${called(agreed)}`);
  const account = accountOf(found, student);
  if (account !== undefined && !by.id.includes(student)) {
    return undecided(
      found,
      `it fits ${student.name}, but its number or login is not ${account}, as in the list`,
    );
  }
  if (named.length === 0 && isOtherName(sender, student)) {
    return undecided(found, `it is from ${sender.name}, but ${ofSeed}`);
  }
  if (new Set(named).size !== 1) {
    const remark = `only seed.txt shows whose work ${files[0]} is`;
    return decided(found, student, {
      remark,
      candidates: named,
      mayBeAnybodys: named.length === 0,
    });
  }
  if (by.seed.length > 0) return decided(found, student);
  if (sender.platform === 'Gradescope' && [student.email, ...student.also].join().includes('@')) {
    return decided(found, student, {
      remark: `the list does not have the address ${sender.account}`,
    });
  }
  const candidates = roster.bySimilarName(sender.name ?? sender.label);
  if (candidates.length > 0) return decided(found, student, { candidates });
  return namedIn(roster, sender.label, 2).length > 0 ||
    sender.logins.flatMap(roster.byName).length > 0
    ? decided(found, student, {
        remark: `only a part of the name ${sender.label} shows whose work it is`,
      })
    : undecided(found, `only one word of its name fits ${student.name}`);
};

/** The student who sent a submission, or the reason why that is not known. */
export const matchOf = (roster: Roster, sender: Sender, clues: Clues): Match => {
  const found = { ...clues, roster, sender, by: pointersOf(roster, sender, clues) };
  const [student, other] = found.by.id;
  return student && !other ? matchById(found, student) : matchByAgreement(found);
};
