/**
 * Computes the flags of `npm run grade cohort`: notes that tell the teacher about a problem with a student's mark. Some
 * flags leave the mark empty. A flag may name other students.
 */
import type { Lab } from '#labs/catalog.ts';
import { isOfClass } from '#labs/harness/context/class-file.ts';
import { listed } from '../../context/layout.ts';
import { dueOf } from '../../context/schedule.ts';
import { hasBrokenAnswers, hasTimedOut, needsNewerNode } from '../../grading/result.ts';
import type { Grade } from '../document.ts';
import { grouped } from '../report/grouped.ts';
import { adjustmentsOf, doubtTexts, lateTexts, versionTexts } from './adjustments.ts';
import { deadlineOf, extensionOf, isPending, minutesAfter } from './deadline.ts';
import { DECISIONS_FILE, labsOverridden } from './decisions.ts';
import type { Entrant, Entrants } from './entrants.ts';
import { namesToType } from './owners/download.ts';
import type { Claim } from './owners/owners.ts';
import { askedOtherwise, otherQuestionsNote, REOPENED } from './terms.ts';

export interface Flag {
  readonly kind:
    | 'owner'
    | 'files'
    | 'grader'
    | 'node'
    | 'timeout'
    | 'answers'
    | 'questions'
    | 'same seed'
    | 'similar'
    | 'early'
    | 'late'
    | 'time'
    | 'status'
    | 'decision'
    | 'team'
    | 'platform';
  readonly text: string;
  /** The labs that have no mark because of this flag. */
  readonly empties?: readonly Lab[];
}

/** The instruction that tells a teacher how to assign a submission to a student. */
export const TO_ASSIGN =
  'To give a student a submission, copy the name of its file or folder from this message into the column "also" of the list. Then grade again.';

/** A message names at most this many files, students or checks for one reason. */
const NAMED_MAX = 3;

/** Lists the first few names, and counts the others. */
export const few = (names: readonly string[]): string => {
  const more = names.length - NAMED_MAX;
  return listed(more > 0 ? [...names.slice(0, NAMED_MAX), `${more} more`] : names);
};

/** Describes a submission that has no student, with the reason. */
export const strayText = ({ delivery, sender, remark }: Claim): string => {
  const member = delivery.senders.length > 1 ? ` for ${sender.label}` : '';
  return `${few(namesToType(delivery))} ${delivery.files.length > 1 ? 'are' : 'is'} not graded${member}: ${remark}`;
};

const ownerFlags = ({ student, own, disputed, taken }: Entrant, labs: readonly Lab[]): Flag[] => {
  const flags: Flag[] = [];
  const flag = (text: string, empties: readonly Lab[]) =>
    flags.push({ kind: 'owner', text, empties });
  const isWhole = ({ name, files }: Lab): boolean =>
    files.every((file) => `${name}/${file}` in taken.submission.files);
  /** The labs of which the student lacks a file, and that a submission may hold. */
  const lacking = ({ delivery: { work } }: Claim): readonly Lab[] =>
    labs.filter((lab) => !isWhole(lab) && (own.length === 0 || work.size === 0 || work.has(lab)));

  for (const { remark } of own) if (remark !== undefined) flag(remark, []);
  const near = disputed.filter(({ candidates }) => candidates.includes(student));
  for (const claim of near) {
    const text = claim.student
      ? `${claim.delivery.files[0]} is graded for ${claim.student.name}, and may be this student's work. If it is, write "${namesToType(claim.delivery)[0]}" into the column "also" of each student whose work it is`
      : strayText(claim);
    flag(text, lacking(claim));
  }
  if (own.length === 0 && near.length > 0) return flags;
  const nameless = disputed.filter((claim) => !near.includes(claim) && lacking(claim).length > 0);
  if (nameless.length > 0) {
    const files = nameless.map(({ delivery }) => delivery.files[0]!);
    flag(`${few(files)} may be this student's work`, nameless.flatMap(lacking));
  } else if (own.length === 0 && student.worksheet?.state === 'submitted') {
    flag("Moodle's worksheet shows a submission, and the download has none", labs);
  }
  return flags;
};

/**
 * Flags the labs whose files are in doubt. Many students call their file `mine.zip`, so each flag also says where the
 * file is in the download.
 */
const fileFlags = ({ taken, own }: Entrant, labs: readonly Lab[]): Flag[] => {
  const files = few(own.flatMap(({ delivery }) => delivery.files));
  return [...grouped(labs, taken.doubtsOf)].map(([doubt, empties]) => ({
    kind: 'files',
    text: doubt.includes(files) ? doubt : `${doubt} (see ${files})`,
    empties,
  }));
};

/** Flags the checks that gave no points because of the kit or this computer. */
const graderFlags = (grade: Grade, labs: readonly Lab[]): Flag[] =>
  grade.labs.flatMap(({ checks }, place) => {
    const reasons = grouped(checks, ({ verdict, reason = 'no reason was given' }) => {
      if (verdict === 'defect') return [`the kit has a defect: ${reason}`];
      return verdict === 'environment' ? [reason] : [];
    });
    return [...reasons].map(([reason, found]) => ({
      kind: 'grader',
      text: `${few(found.map(({ id }) => id))}: ${reason}`,
      empties: [labs[place]!],
    }));
  });

const nodeFlags = ({ labs }: Grade): Flag[] =>
  labs.flatMap(({ lab, checks }) =>
    [...new Set(checks.filter(needsNewerNode).map(({ reason }) => reason))].map((reason) => ({
      kind: 'node',
      text: `lab ${lab}: ${reason}`,
    })),
  );

/** Flags the checks that failed by the clock, and not by the count of steps. */
const timeoutFlags = ({ labs }: Grade): Flag[] =>
  labs.flatMap(({ checks }) =>
    [...Map.groupBy(checks.filter(hasTimedOut), ({ reason }) => reason)].map(([reason, found]) => ({
      kind: 'timeout',
      text: `${few(found.map(({ id }) => id))}: ${reason}`,
    })),
  );

const answersFlags = ({ labs }: Grade): Flag[] =>
  labs.flatMap(({ lab, checks }) => {
    const broken = checks.find(hasBrokenAnswers);
    return broken && !needsNewerNode(broken)
      ? [{ kind: 'answers', text: `lab ${lab}: ${broken.reason}` }]
      : [];
  });

const questionFlags = (entrant: Entrant, entrants: Entrants, grade: Grade): Flag[] => {
  const { student, taken } = entrant;
  const typed = (seed: string): string => {
    if (!isOfClass(seed)) return 'the student typed no name';
    const names = entrants.roster.bySeed(seed).map(({ name }) => name);
    return names.length > 0 ? `it is that of ${few(names)}` : 'the student typed an unknown name';
  };
  const others = askedOtherwise(entrant, entrants);
  const causes = [...new Set(others.map((lab) => typed(taken.seedOf(lab)!)))];
  const unproved = entrants.labs.filter(
    (lab, place) =>
      grade.questions === 'class' &&
      taken.seedOf(lab) === undefined &&
      grade.labs[place]!.checks.some(({ asks, verdict }) => asks && verdict === 'fail'),
  );
  return [
    ...(others.length > 0 ? [`${otherQuestionsNote(entrant, others)}: ${listed(causes)}`] : []),
    ...unproved.map(
      ({ number }) =>
        `answers.ts of lab ${number} fails questions of ${student.name}, and no seed.txt shows that the student typed this name`,
    ),
  ].map((text) => ({ kind: 'questions', text }));
};

/** Returns a note if a platform has marked the work as late without giving a time. */
const markedLate = (entrant: Entrant, { labs, classFile }: Entrants): string[] => {
  const { student, own } = entrant;
  const marked = own.find(({ delivery }) => delivery.isLate);
  if (!(student.late ?? marked)) return [];
  const where = student.late
    ? `in the list: ${student.late}`
    : `by ${marked?.sender.platform ?? 'the platform'}`;
  const isExtended = student.due ?? labs.some((lab) => extensionOf(entrant, classFile, lab));
  const doubt = isExtended ? ', and no time shows whether the extension covers that' : '';
  return [`marked as late ${where}${doubt}`];
};

const lateFlags = (entrant: Entrant, entrants: Entrants): Flag[] => {
  const adjustments = adjustmentsOf(entrant, entrants);
  const late = lateTexts(adjustments);
  const isKnown = late.length > 0 || adjustments.every(({ isOverruled }) => isOverruled);
  const texts = isKnown ? late : markedLate(entrant, entrants);
  return [
    ...[...texts, ...versionTexts(adjustments)].map((text): Flag => ({ kind: 'late', text })),
    ...doubtTexts(adjustments).map((text): Flag => ({ kind: 'time', text })),
    ...adjustments.flatMap(({ lab, whyUncompared }): Flag[] => {
      const text = `an earlier version of lab ${lab.number} cannot be graded: ${whyUncompared}. Restore it, or write the lab's points into ${DECISIONS_FILE}`;
      return whyUncompared ? [{ kind: 'files', text, empties: [lab] }] : [];
    }),
    ...adjustments.flatMap(({ lab, backdated }): Flag[] => {
      const text = `lab ${lab.number}: ${backdated}. To believe the commit, write the lab's date into the column "due" of ${DECISIONS_FILE}. Otherwise fill in "points"`;
      return backdated ? [{ kind: 'time', text, empties: [lab] }] : [];
    }),
  ];
};

/** Flags Moodle's status and deadlines that have not come. Work that may still arrive gets an empty mark instead of a 0. */
const statusFlags = (entrant: Entrant, { labs, classFile }: Entrants, grade: Grade): Flag[] => {
  const { status, state, extension, isOverdue } = entrant.student.worksheet ?? {};
  const hasWork = entrant.own.length > 0;
  const flags: Flag[] = [];
  const flag = (text: string, mayCome = true) =>
    flags.push({ kind: 'status', text, empties: mayCome && !hasWork ? labs : [] });

  if (state === 'reopened') flag(`${REOPENED}, and Moodle waits for new work`);
  if (state === 'draft') {
    flag(`a draft in Moodle, not submitted: ${hasWork ? 'it is graded' : 'the download lacks it'}`);
  }
  if (state === 'none' && hasWork) flag('the worksheet shows no submission, but files are graded');
  if (status && !state) flag(`the kit does not know Moodle's status "${status}"`);
  if (extension) flag(extension, !isOverdue);
  if (flags.some(({ empties }) => empties?.length)) return flags;
  const isOpen = (lab: Lab): boolean => {
    const due = deadlineOf(entrant, classFile, lab);
    // If Moodle calls the work overdue, only an extension keeps it open.
    return isPending(due) && !(isOverdue && due === dueOf(classFile, lab));
  };
  const open = labs.filter((lab, place) => isOpen(lab) && grade.labs[place]!.points === 0);
  const byText = grouped(open, (lab) => [
    isPending(dueOf(classFile, lab))
      ? `lab ${lab.number} has no points, and is not due yet`
      : 'the extension has not ended',
  ]);
  return [
    ...flags,
    ...[...byText].map(([text, empties]): Flag => ({ kind: 'status', text, empties })),
  ];
};

/** Flags an override or extension that the other members of a student's team do not have. */
const teamFlags = (entrant: Entrant, team: readonly Entrant[], all: Entrants): Flag[] => {
  const overridden = ({ decisions = [] }: Entrant): readonly Lab[] =>
    decisions.flatMap(labsOverridden);
  const hasLessTime = (other: Entrant, lab: Lab): boolean => {
    const [own, theirs] = [entrant, other].map((each) => deadlineOf(each, all.classFile, lab));
    return own !== undefined && (theirs === undefined || minutesAfter(theirs, own) > 0);
  };
  const lacking = {
    override: team.filter((other) =>
      overridden(entrant).some((lab) => !overridden(other).includes(lab)),
    ),
    extension: team.filter((other) => all.labs.some((lab) => hasLessTime(other, lab))),
  };
  return Object.entries(lacking)
    .filter(([, others]) => others.length > 0)
    .map(([decision, others]) => ({
      kind: 'team',
      text: `the ${decision} does not apply to ${listed(others.map(({ student }) => student.name))} of the same team. If it should, give each member a row in ${DECISIONS_FILE}`,
    }));
};

/** Applies the teacher's decisions to the flags: a lab whose points the teacher has set always has a mark. */
const decided = ({ decisions = [] }: Entrant, flags: readonly Flag[]): readonly Flag[] => {
  const overridden = decisions.flatMap(labsOverridden);
  return [
    ...decisions.map(({ text }): Flag => ({ kind: 'decision', text: `decided: ${text}` })),
    ...flags.map(({ empties = [], ...flag }) => ({
      ...flag,
      empties: empties.filter((lab) => !overridden.includes(lab)),
    })),
  ];
};

/** Makes the function that flags each student of a class. */
export const flagsIn = (
  entrants: Entrants,
): ((entrant: Entrant, grade: Grade) => readonly Flag[]) => {
  const { labs } = entrants;
  const seedsOf = ({ taken }: Entrant): readonly string[] => [
    ...new Set(labs.flatMap((lab) => taken.seedOf(lab) ?? [])),
  ];
  const holders = grouped(entrants.entrants, seedsOf);
  const seedFlags = (entrant: Entrant): Flag[] => {
    const others = seedsOf(entrant)
      .flatMap((seed) => holders.get(seed) ?? [])
      .filter((other) => ![entrant.student, ...entrant.partners].includes(other.student));
    const names = [...new Set(others.map(({ student }) => student.name))];
    return names.length > 0
      ? [{ kind: 'same seed', text: `the same seed.txt as ${few(names)}` }]
      : [];
  };
  const byStudent = new Map(entrants.entrants.map((each) => [each.student, each]));
  const teamOf = ({ partners }: Entrant): readonly Entrant[] =>
    partners.map((partner) => byStudent.get(partner)!);
  return (entrant, grade) =>
    decided(entrant, [
      ...teamFlags(entrant, teamOf(entrant), entrants),
      ...statusFlags(entrant, entrants, grade),
      ...ownerFlags(entrant, labs),
      ...fileFlags(entrant, labs),
      ...graderFlags(grade, labs),
      ...nodeFlags(grade),
      ...timeoutFlags(grade),
      ...answersFlags(grade),
      ...questionFlags(entrant, entrants, grade),
      ...seedFlags(entrant),
      ...lateFlags(entrant, entrants),
    ]);
};
