/**
 * Lists, for the report on a class, which students need the teacher's attention and why: everything that a teacher
 * should decide before marks are published.
 */
import { listed } from '../../context/layout.ts';
import { changeText } from '../cohort/changes.ts';
import { DECISIONS_FILE } from '../cohort/decisions.ts';
import { type Flag, TO_ASSIGN } from '../cohort/flags.ts';
import { type Cohort, type GradedStudent, markOf, plainNotes } from '../cohort/graded.ts';
import { isUnbegun } from '../formats/told.ts';
import { grouped } from './grouped.ts';

/** One fact about one or several students. */
export interface StudentFact {
  readonly students: readonly GradedStudent[];
  /** The fact in words. It is empty if the title of the concern says everything. */
  readonly text: string;
}

export interface Concern {
  readonly title: string;
  /** What to do, if that is not obvious. */
  readonly advice?: string;
  readonly facts: readonly StudentFact[];
}

/** Returns the texts to report about a student, or an empty list if the concern does not apply. */
type Look = (graded: GradedStudent) => readonly string[];

export const hasHandedIn = ({ grade }: GradedStudent): boolean =>
  Object.keys(grade.submission.files).length > 0;

/**
 * Reports a student's flags (remarks for the teacher) of one kind. If `isEmpty` is true, it reports those because of
 * which a lab has no mark, and otherwise the others.
 */
const flagged =
  (kind: Flag['kind'], isEmpty = false): Look =>
  ({ flags }) => [
    ...new Set(
      flags
        .filter((flag) => flag.kind === kind && Boolean(flag.empties?.length) === isEmpty)
        .map(({ text }) => text),
    ),
  ];

/**
 * Reports points that differ from the student's own grading. It compares lab by lab, because a student may have graded
 * only some labs.
 */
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
  { title: 'No mark: whose work is it?', advice: TO_ASSIGN, look: flagged('owner', true) },
  {
    title: 'No mark: a file cannot be opened or placed',
    advice:
      'Unpack, rename or remove the file, or ask the student for a new one. Then grade again.',
    look: flagged('files', true),
  },
  {
    title: 'No mark: not graded to the end',
    advice: 'The student is not the reason. Grade the class again: finished results are kept.',
    look: flagged('grader', true),
  },
  { title: 'No mark: work may still come', look: flagged('status', true) },
  {
    title: 'No mark: the time of a commit',
    advice: 'The student may have pushed late, or have set the time. Your server may show when.',
    look: flagged('time', true),
  },
  {
    title: 'Same structure',
    advice:
      'The points stay, because similarity proves nothing: it can be work in pairs, a shared example or a copy. Students do not see this. The percentage says how much of the code is the same at least, apart from names, comments, types and layout.',
    look: flagged('similar'),
  },
  {
    title: 'Entered on the platform',
    advice: `An upload leaves your own grades and comments alone. Only points in ${DECISIONS_FILE} replace such a grade.`,
    look: flagged('platform'),
  },
  { title: 'Your decisions', look: flagged('decision') },
  { title: 'Only one member of a team', look: flagged('team') },
  { title: 'Status in Moodle', look: flagged('status') },
  {
    title: 'Nothing handed in',
    look: (graded) => (graded.own.length === 0 && markOf(graded) !== undefined ? [''] : []),
  },
  {
    title: 'Check whose work it is',
    advice: 'These marks count. Students can copy seed.txt, and name a file as they like.',
    look: flagged('owner'),
  },
  {
    title: 'Another name',
    advice:
      'These students may have lost points in answers.ts. To accept a name that a student typed, write it into the column "also", and grade again. If it is the whole class, class.json is that of another one.',
    look: flagged('questions'),
  },
  {
    title: 'Needs a later Node.js',
    advice:
      'These students lost points that they may have seen at home. Grade the class again with that Node.js: the other results are kept.',
    look: flagged('node'),
  },
  {
    title: 'Time decided',
    advice: `These checks gave 0 points, and a faster computer might give more. Read the code. If it is correct, write the lab's points into ${DECISIONS_FILE}.`,
    look: flagged('timeout'),
  },
  {
    title: 'Does not load',
    advice: 'All checks of the lab gave 0 points. Often one line is wrong.',
    look: ({ grade }) =>
      grade.labs.flatMap(({ lab, problem }) => (problem ? [`lab ${lab}: ${problem.reason}`] : [])),
  },
  {
    title: 'The answers do not load',
    advice: 'The questions of the lab gave 0 points. The code has its points.',
    look: flagged('answers'),
  },
  {
    title: 'Not begun',
    advice: 'These labs are missing, or their files are as the kit gives them.',
    look(graded) {
      if (!hasHandedIn(graded) || markOf(graded) === undefined) return [];
      const unbegun = graded.grade.labs.filter(isUnbegun).map(({ lab }) => lab);
      return unbegun.length === 0 ? [] : [`lab ${listed(unbegun)}`];
    },
  },
  { title: 'Late', look: flagged('late') },
  {
    title: 'Perhaps late',
    advice: `A doubt costs no points. To decide it, write the lab's points into ${DECISIONS_FILE}. If all labs came at one time, you can write that into the column "handedIn" of the list instead.`,
    look: flagged('time'),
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
  { title: 'Early work', look: flagged('early') },
  { title: 'Notes', look: (graded) => (graded.own.length > 0 ? plainNotes(graded) : []) },
  {
    title: 'The same seed.txt',
    advice: 'Each learner has another one. Perhaps a folder was copied.',
    look: flagged('same seed'),
  },
];

/** Lists each text once, with all students to whom it applies. */
const factsOf = (students: readonly GradedStudent[], look: Look): readonly StudentFact[] =>
  [...grouped(students, look)].map(([text, students]) => ({ text, students }));

/** Everything to look at, the most urgent first. */
export const concernsOf = ({ students, strays = [], changes = [] }: Cohort): readonly Concern[] => {
  const said = new Set(students.flatMap(({ flags }) => flags.map(({ text }) => text)));
  const byName = Map.groupBy(students, ({ student }) => student.name);
  const concerns: readonly Concern[] = [
    {
      title: 'Changed since the last run',
      facts: changes.map((change) => {
        const found = byName.get(change.student);
        return {
          students: found ?? [],
          text: (found ? '' : `${change.student}: `) + changeText(change),
        };
      }),
    },
    {
      title: 'Not on the class list',
      advice: TO_ASSIGN,
      facts: strays
        .filter(({ text }) => !said.has(text))
        .map(({ text }) => ({ students: [], text })),
    },
    ...LOOKS.map(({ look, ...concern }) => ({ ...concern, facts: factsOf(students, look) })),
  ];
  return concerns.filter(({ facts }) => facts.length > 0);
};
