/** Who needs a look, and why: everything that a teacher should decide before marks are published. */
import { counted, listed } from '../../context/layout.ts';
import type { CheckVerdict } from '../../grading/result.ts';
import { isOfClass, questionsSeed } from '#labs/harness/context/class-file.ts';
import type { Cohort, GradedStudent } from '../cohort/graded.ts';
import { isUnbegun } from '../formats/told.ts';
import { grouped } from './grouped.ts';

/** So many checks are named for one reason. */
const NAMED_MAX = 3;

/** One fact about one or several students. */
export interface StudentFact {
  readonly students: readonly GradedStudent[];
  /** Empty if the title of the concern says everything. */
  readonly text: string;
}

export interface Concern {
  readonly title: string;
  /** What to do, if that is not obvious. */
  readonly advice?: string;
  readonly facts: readonly StudentFact[];
}

/** What to say of a student; nothing if there is no reason to look. */
type Look = (graded: GradedStudent) => readonly string[];

export const hasHandedIn = ({ grade }: GradedStudent): boolean =>
  Object.keys(grade.submission.files).length > 0;

/** `2 days 3 hours`, `25 minutes`. */
const durationOf = (minutes: number): string => {
  const [days, hours] = [Math.floor(minutes / 1440), Math.floor((minutes % 1440) / 60)];
  const parts = [
    days > 0 && counted(days, 'day'),
    hours > 0 && counted(hours, 'hour'),
    days === 0 && minutes % 60 > 0 && counted(minutes % 60, 'minute'),
  ];
  return parts.filter((part) => part !== false).join(' ');
};

/** Checks with a verdict for which the student is not the reason, a sentence for each cause. */
const checksWith =
  (verdict: CheckVerdict): Look =>
  ({ grade }) => {
    const checks = grade.labs.flatMap((result) => result.checks);
    const reasons = grouped(
      checks.filter((check) => check.verdict === verdict),
      ({ reason = 'no reason was given' }) => [reason],
    );
    return [...reasons].map(([reason, found]) => {
      const ids = found.slice(0, NAMED_MAX).map(({ id }) => id);
      const more = found.length > NAMED_MAX ? ` and ${found.length - NAMED_MAX} more` : '';
      return `${ids.join(', ')}${more}: ${reason}`;
    });
  };

/** Compares lab by lab, because a student may have graded only some of them. */
const otherPoints: Look = ({ grade, reported }) => {
  const labs = grade.labs.flatMap(({ lab, points }) => {
    const seen = reported?.labs.find((each) => each.lab === lab);
    return seen && seen.points !== points
      ? [`lab ${lab}: ${points} here, ${seen.points} there`]
      : [];
  });
  return labs.length === 0 ? [] : [labs.join('; ')];
};

const LOOKS: readonly (Omit<Concern, 'facts'> & { readonly look: Look })[] = [
  {
    title: 'The kit has a defect',
    advice: 'These checks gave 0 points, and the student is not the reason. Do not count them.',
    look: checksWith('defect'),
  },
  {
    title: 'Not graded to the end',
    advice: 'Grade the class again: finished results are kept.',
    look: checksWith('environment'),
  },
  {
    title: 'Does not load',
    advice: 'All checks of the lab gave 0 points. Often one line is wrong.',
    look: ({ grade }) =>
      grade.labs.flatMap(({ lab, problem }) => (problem ? [`lab ${lab}: ${problem.reason}`] : [])),
  },
  {
    title: 'Not begun',
    advice: 'These labs are missing, or their files are as the kit gives them.',
    look({ grade }) {
      const unbegun = grade.labs.filter(isUnbegun).map(({ lab }) => lab);
      return unbegun.length === 0 ? [] : [`lab ${listed(unbegun)}`];
    },
  },
  {
    title: 'Late',
    look: ({ grade: { submission } }) =>
      submission.lateMinutes === undefined || submission.lateMinutes <= 0
        ? []
        : [durationOf(submission.lateMinutes)],
  },
  {
    title: 'Other points than the student saw',
    advice:
      'The file reports/grade.json shows what npm run grade gave the student. Marks never use it.',
    look: otherPoints,
  },
  {
    title: 'Another kit',
    advice: 'These students graded their work with other checks.',
    look: ({ grade: { kit }, reported }) =>
      reported && reported.kit.checks !== kit.checks
        ? [`version ${reported.kit.version}, here ${kit.version}`]
        : [],
  },
  { title: 'Notes', look: ({ grade }) => grade.submission.notes },
];

/** Each text once, with all students of whom it is true. */
const factsOf = (students: readonly GradedStudent[], look: Look): readonly StudentFact[] =>
  [...grouped(students, look)].map(([text, students]) => ({ text, students }));

/** Students who handed in the same `seed.txt`, in any lab. */
const sameSeeds = ({ labs, students }: Cohort): readonly StudentFact[] => {
  const seedsOf = (student: GradedStudent) =>
    new Set(labs.flatMap((lab) => student.seedOf?.(lab) ?? []));
  return [...grouped(students, (student) => [...seedsOf(student)]).values()]
    .filter((students) => students.length > 1)
    .map((students) => ({ students, text: '' }));
};

/** Students whose `seed.txt` is for another name than that on the list: they answered other questions. */
const otherNames = ({ class: classFile, labs, students }: Cohort): readonly StudentFact[] => {
  if (!classFile) return [];
  const known = students.flatMap(({ student }) => [student.name, ...student.also]);
  const names = new Map(known.map((name) => [questionsSeed(classFile, name), name]));
  const typed = (seed: string): string => {
    if (!isOfClass(seed)) return 'typed no name';
    const name = names.get(seed);
    return name === undefined ? 'typed a name that is not on the list' : `typed ${name}`;
  };
  return factsOf(students, ({ student, seedOf }) => {
    const seeds = new Set(labs.flatMap((lab) => seedOf?.(lab) ?? []));
    seeds.delete(questionsSeed(classFile, student.name));
    return [...new Set([...seeds].map(typed))];
  });
};

/** Everything to look at, the most urgent first. */
export const concernsOf = (cohort: Cohort): readonly Concern[] => {
  const missing = cohort.students.filter((student) => !hasHandedIn(student));
  const there = cohort.students.filter(hasHandedIn);
  const concerns: readonly Concern[] = [
    {
      title: 'Nothing handed in',
      facts: factsOf(missing, ({ grade: { submission } }) => [submission.notes.join('; ')]),
    },
    {
      title: 'Not on the class list',
      advice: 'Write the name of the file or folder into the column "also", and grade again.',
      facts: (cohort.strays ?? []).map((text) => ({ students: [], text })),
    },
    {
      title: 'Another name',
      advice:
        'These students answered other questions in answers.ts, and may have lost points. Write the name that they typed into the column "name", and grade again. If it is the whole class, class.json is that of another one.',
      facts: otherNames(cohort),
    },
    ...LOOKS.map(({ look, ...concern }) => ({ ...concern, facts: factsOf(there, look) })),
    {
      title: 'The same seed.txt',
      advice: 'The kit draws this file for each learner. Perhaps a folder was copied.',
      facts: sameSeeds(cohort),
    },
  ];
  return concerns.filter(({ facts }) => facts.length > 0);
};
