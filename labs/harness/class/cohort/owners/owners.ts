/**
 * Assigns the submissions of a class to its students. A claim is the result of matching a submission's sender to the
 * class list. If several submissions claim one student, the best claim wins, together with those that belong with it.
 *
 * In the list's column `also`, a teacher writes further names of a student, and the names of their files. seed.txt
 * holds the seed of a student's questions, which follows from the name that the student typed.
 */
import { Fault } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import type { ClassFile } from '#labs/harness/context/class-file.ts';
import { listed } from '#labs/harness/context/layout.ts';
import { grouped } from '../../report/grouped.ts';
import { ARCHIVE } from '../../submissions/layout.ts';
import type { Listed } from '../list.ts';
import { type Delivery, exactNamesOf, namesToType } from './download.ts';
import type { Sender } from './file-names.ts';
import { type Clues, type Evidence, type Match, matchOf } from './match.ts';
import { createRoster, firstFound, type Roster } from './roster.ts';
import { type Sharers, sharersIn, type WerePartners } from './teams.ts';
import { studentsOf } from './without-list.ts';

/** A submission whose files have been read. */
export interface Opened extends Delivery, Clues {
  /** For each lab that it has files of, a text that is equal for equal files. */
  readonly work: ReadonlyMap<Lab, string>;
}

/** One sender of a submission, and the student who was found for them. */
export interface Claim extends Match {
  readonly delivery: Opened;
  readonly sender: Sender;
}

export interface Owner {
  readonly student: Listed;
  /** The submissions that are graded for this student. */
  readonly own: readonly Claim[];
  /** The submissions that may also be this student's, and are not graded for them. */
  readonly disputed: readonly Claim[];
  /** The students who handed in together with this student. */
  readonly partners: readonly Listed[];
}

export interface Owners {
  /** The students with their submissions, sorted by name. */
  readonly owners: readonly Owner[];
  /** Submissions without a student. */
  readonly strays: readonly Claim[];
  readonly roster: Roster;
}

const has = ({ evidence }: Claim, kind: Evidence): boolean => evidence.includes(kind);

const isSeedOnly = ({ evidence }: Claim): boolean => evidence.join() === 'seed';

const hasOtherSeed = (claim: Claim): boolean =>
  claim.delivery.seeds.length > 0 && !has(claim, 'seed');

/**
 * Returns a sort key that is greater for better evidence. A file that a platform delivered ranks above a file that
 * somebody added. A file whose only evidence is a student's seed.txt may be a copy, so it does not displace a file with
 * the student's name.
 */
const rankOf = (claim: Claim): string => {
  const { sender, delivery } = claim;
  const facts = sender.platform
    ? [true, has(claim, 'id'), delivery.attempt, has(claim, 'name'), has(claim, 'seed')]
    : [false, !isSeedOnly(claim), !hasOtherSeed(claim)];
  return [has(claim, 'teacher'), ...facts].join();
};

/** Whether a submission may hold a student's work, unlike a teacher's notes.txt, for example. */
const mayBeWork = ({ sender, delivery: { isFolder, work, files } }: Claim): boolean =>
  sender.platform !== undefined || isFolder || work.size > 0 || ARCHIVE.test(files[0]!);

/** Whether two submissions are parts of one person's work, such as one file for each lab. */
const belongTogether = (left: Claim, right: Claim): boolean => {
  const both = [left, right];
  if (both.every((each) => has(each, 'teacher'))) return true;
  const hasEmpty = both.some(({ delivery }) => delivery.work.size === 0);
  if (both.every(({ sender }) => sender.platform)) {
    const areListed = both.every((each) => has(each, 'id') && each.sender.logins.length === 0);
    if (hasEmpty || (left.sender.account !== right.sender.account && !areListed)) return false;
  }
  // A file without lab work, such as a report, may join any work. But a locked archive is not replaced by a file whose
  // only evidence is the seed.
  if (hasEmpty) return !(both.some(isSeedOnly) && both.every(mayBeWork));
  if (both.some(hasOtherSeed) && both.some((each) => has(each, 'seed'))) return false;
  const shared = [...left.delivery.work].filter(([lab]) => right.delivery.work.has(lab));
  if (both.some(isSeedOnly)) {
    return shared.length === 0 && both.every((each) => isSeedOnly(each) || has(each, 'teacher'));
  }
  const mayBeNamesakes = both.some(
    (each) => !has(each, 'seed') && each.candidates.some((other) => other !== each.student),
  );
  return !mayBeNamesakes && shared.every(([lab, files]) => right.delivery.work.get(lab) === files);
};

/**
 * Chooses the best of the claims to one student, and the claims that belong with it. Returns none if two conflicting
 * claims share the best rank.
 */
const winnersOf = (claims: readonly Claim[]): readonly Claim[] => {
  const winners: Claim[] = [];
  const byRank = Map.groupBy(claims, (claim) => rankOf(claim));
  const ranks = [...byRank.keys()].sort().reverse();
  for (const claim of ranks.flatMap((rank) => byRank.get(rank)!)) {
    if (winners.every((winner) => belongTogether(winner, claim))) winners.push(claim);
    else if (rankOf(claim) === ranks[0]) return [];
  }
  return winners;
};

/** Resolves conflicts between claims to the same student. A claim that loses is returned without a student. */
const settled = (claims: readonly Claim[]): readonly Claim[] => {
  const rivals = grouped(claims, ({ student }) => (student ? [student] : []));
  const winners = new Set([...rivals.values()].flatMap(winnersOf));
  return claims.map((claim) => {
    const { student, ...rest } = claim;
    if (!student || winners.has(claim)) return claim;
    const others = rivals.get(student)!.filter((other) => other !== claim);
    const winner = others.find((other) => winners.has(other));
    const remark = winner
      ? `it fits ${student.name}, for whom ${winner.delivery.files[0]} is graded`
      : `it fits ${student.name}, and so does ${others[0]!.delivery.files[0]}`;
    return { ...rest, candidates: [student, ...claim.candidates], remark };
  });
};

/**
 * Whether a file is a table, such as a class list or a platform's scores. It counts as a submission only if it matches
 * a student.
 */
const isTable = ({ senders, files }: Delivery): boolean =>
  !senders[0]!.platform && /\.(?:csv|tsv|xlsx?)$/i.test(files[0]!);

/** One claim for each member of the group that sent a submission; none if no group did. */
const groupClaims = (delivery: Opened, roster: Roster): readonly Claim[] => {
  const sender = delivery.senders[0]!;
  const members = roster.byGroup(sender);
  const groups = [...new Set(members.map(({ worksheet }) => worksheet!.group!))];
  if (groups.length > 1) {
    const remark = `it fits the groups ${listed(groups)}`;
    return [{ evidence: [], candidates: members, remark, delivery, sender }];
  }
  const isShared = sender.number === undefined && members.length > 1;
  const remark = `${sender.label} is Moodle's one submission for all students without a group`;
  return members.map((student) => ({
    student,
    evidence: ['group'],
    candidates: [],
    ...(isShared && { remark }),
    delivery,
    sender,
  }));
};

/**
 * Returns the students who have the exact name of a submission in the column `also`. If it has several files, the first
 * one that somebody names decides.
 */
const assignedTo = (delivery: Delivery, roster: Roster): readonly Listed[] => {
  const found = exactNamesOf(delivery).map(roster.byAlso);
  return delivery.isFolder ? [...new Set(found.flat())] : firstFound(found);
};

/** One claim for each student who has the submission's name in `also` or is in its group, or else for each sender. */
const claimsTo = (delivery: Opened, roster: Roster): readonly Claim[] => {
  const { senders } = delivery;
  const assigned = assignedTo(delivery, roster).map((student): Claim => ({
    student,
    evidence: ['teacher'],
    candidates: [],
    delivery,
    sender: senders[0]!,
  }));
  const ofGroup = groupClaims(delivery, roster).filter(({ student }) =>
    assigned.every((claim) => student && claim.student !== student),
  );
  if (assigned.length + ofGroup.length >= senders.length) return [...assigned, ...ofGroup];
  // A team's seed.txt does not tell its members apart.
  const clues = senders.length > 1 ? { ...delivery, files: [], seeds: [] } : delivery;
  const matched = senders.map((sender) => ({
    ...matchOf(roster, sender, clues),
    delivery,
    sender,
  }));
  if (isTable(delivery)) return matched.filter(({ student }) => student);
  const all = [
    ...matched,
    ...assigned.filter(({ student }) => !matched.some((each) => each.student === student)),
  ];
  const placed = all.filter(({ student }) => student);
  return placed.length >= senders.length ? placed : all;
};

/**
 * The claims to a team's submission.
 *
 * @param members The students who have its name in `also` with an ending, or who were a team in the last run.
 */
const teamClaims = (
  delivery: Opened,
  members: readonly Listed[],
  { declared }: Sharers,
  claims: readonly Claim[],
): readonly Claim[] => {
  const known = claims.filter((claim) => has(claim, 'teacher') || has(claim, 'group'));
  const [name] = namesToType(delivery);
  const remark = `${name} is graded as the work of a team, as in the last run. In the column "also", write exactly "${name}" for each member, and remove the name for anybody else`;
  const added = members
    .filter((student) => !known.some((claim) => claim.student === student))
    .map((student): Claim => ({
      student,
      evidence: ['teacher'],
      candidates: [],
      ...(!declared.includes(student) && { remark }),
      delivery,
      sender: delivery.senders[0]!,
    }));
  return [...known, ...added];
};

/**
 * Makes each student who shares the name of a submission, and does not get it, a candidate for it. Each may still have
 * a part in the work, unless the teacher has added the exact name beside the shared one to tell them apart. seed.txt
 * tells only namesakes apart, because a team hands in the seed of one member.
 */
const withDoubts = (sharers: Sharers, claims: readonly Claim[]): readonly Claim[] => {
  const { students, declared, bare, areNamesakes } = sharers;
  const isToldApart = declared.some((student) => bare.includes(student));
  const left = bare.filter((student) => !claims.some((each) => each.student === student));
  return claims.map((claim) => {
    const { student, ...rest } = claim;
    if (has(claim, 'teacher')) return { ...claim, candidates: isToldApart ? [] : left };
    const candidates = [...new Set([...claim.candidates, ...students])];
    const isOwn = areNamesakes || claim.sender.platform || !students.includes(student!);
    if (students.length < 2 || (student && isOwn)) return { ...claim, candidates };
    const fits = student ? `it fits ${listed(students.map(({ name }) => name))}` : claim.remark;
    const remark = `${fits}, and the list does not show that this is a team. Write exactly "${namesToType(claim.delivery)[0]}" into the column "also" of each student whose work it is`;
    return { ...rest, candidates, remark };
  });
};

/**
 * The claims to all submissions. Students who have an inexact name in `also` are not taken for a team if one of them
 * has other work on the same lab, or if the submission also fits somebody else.
 */
const claimsIn = (
  deliveries: readonly Opened[],
  list: readonly Listed[],
  roster: Roster,
  werePartners: WerePartners,
): readonly Claim[] => {
  const sharersOf = sharersIn(list, deliveries);
  const found = deliveries.map((delivery) => ({
    delivery,
    sharers: sharersOf(delivery),
    claims: claimsTo(delivery, roster),
  }));
  const byStudent = grouped(
    found.flatMap(({ claims }) => claims),
    ({ student, candidates }) => (student ? [student] : candidates),
  );
  return found.flatMap(({ delivery, sharers, claims }) => {
    if (isTable(delivery) || delivery.senders.length > 1) return claims;
    const { students, declared } = sharers;
    const members = students.filter(
      (student) =>
        declared.includes(student) || students.some((other) => werePartners(student, other)),
    );
    const isRival = ({ delivery: other }: Claim): boolean =>
      other !== delivery && [...other.work.keys()].some((lab) => delivery.work.has(lab));
    const hasRival = members.some((student) => byStudent.get(student)?.some(isRival));
    const fitsOthers = claims
      .filter((claim) => !has(claim, 'group'))
      .flatMap(({ student, candidates }) => (student ? [student] : candidates))
      .some((student) => !students.includes(student));
    const isTeam = members.length > 1 && !hasRival && !fitsOthers;
    return withDoubts(sharers, isTeam ? teamClaims(delivery, members, sharers, claims) : claims);
  });
};

/**
 * Returns every student of the list, or else of the download, with their submissions. Throws Fault `usage` if the list
 * is that of another class.
 */
export const ownersOf = (
  deliveries: readonly Opened[],
  list: readonly Listed[] | undefined,
  classFile: ClassFile | undefined,
  werePartners: WerePartners = () => false,
): Owners => {
  const listless = list ? [] : deliveries.filter((delivery) => !isTable(delivery));
  const unlisted = studentsOf(listless.flatMap(({ senders }) => senders));
  const students = list ?? [...new Set(unlisted.values())];
  const roster = createRoster(students, classFile);
  const byAccount = (delivery: Opened): readonly Claim[] =>
    delivery.senders.map((sender) => ({
      student: unlisted.get(sender)!,
      evidence: ['id'],
      candidates: [],
      delivery,
      sender,
    }));
  const claims = settled(
    list ? claimsIn(deliveries, list, roster, werePartners) : listless.flatMap(byAccount),
  );
  if (claims.length === 0) throw new Fault('usage', 'the folder has tables, and no submissions');
  if (claims.every(({ student, candidates }) => !student && candidates.length === 0)) {
    throw new Fault(
      'usage',
      `no submission belongs to a student of the list. A submission is called ${deliveries[0]?.files[0]}; write such names into the column "also" of the list`,
    );
  }
  const strays = claims.filter(({ student }) => !student);
  const anybodys = claims.filter((claim) => claim.mayBeAnybodys && mayBeWork(claim));
  // A file from another account is not from a student whose account is known.
  const nameless = anybodys.filter(({ sender, student }) => !sender.platform && !student);
  const owned = grouped(claims, ({ student }) => (student ? [student] : []));
  const suspected = grouped(claims, ({ candidates }) => [...new Set(candidates)]);
  const teams = Map.groupBy(claims, ({ delivery }) => delivery);
  const ownerOf = (student: Listed): Owner => {
    const own = owned.get(student) ?? [];
    const near = suspected.get(student) ?? [];
    const unplaced = [...near, ...nameless].filter((claim) => !claim.student);
    const team = own.flatMap(({ delivery }) => teams.get(delivery)!);
    return {
      student,
      own,
      disputed: [...new Set(own.length === 0 ? [...near, ...anybodys] : unplaced)],
      partners: team.flatMap((claim) => claim.student ?? []).filter((each) => each !== student),
    };
  };
  const { compare } = new Intl.Collator('en', { numeric: true });
  const sorted = students.toSorted((left, right) => compare(left.name, right.name));
  return { owners: sorted.map(ownerOf), strays, roster };
};
