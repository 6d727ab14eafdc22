/** Reads the schedule of a class from `class.json`: which labs count, when each is due, and its weight in the mark. */
import { allLabs, LABS, type Lab } from '#labs/catalog.ts';
import { listed } from '#reference/terminal/lists.ts';
import { CLASS_FILE, type ClassFile } from './class-file.ts';
import { labOf } from './lab-name.ts';
import { field } from './layout.ts';
import { penaltyText, type ScheduledLab, scheduleTexts } from './schedule-text.ts';

const valueFor = <Value>(
  lab: Lab,
  byLab: { readonly [lab: string]: Value } = {},
): Value | undefined => Object.entries(byLab).find(([name]) => labOf(name)?.name === lab.name)?.[1];

/** The lab's due time in ISO 8601, or undefined if neither the lab nor the class has one. */
export const dueOf = (classFile: ClassFile | undefined, lab: Lab): string | undefined =>
  valueFor(lab, classFile?.dates) ?? classFile?.due;

export const weightOf = (classFile: ClassFile | undefined, lab: Lab): number =>
  valueFor(lab, classFile?.weights) ?? 1;

/** Whether a class says more than `labs` and `due`. If not, a mark is the sum of the points. */
export const hasMarkingRules = (classFile: ClassFile | undefined): boolean =>
  Boolean(classFile?.dates ?? classFile?.weights ?? classFile?.penalty);

/** These labs with the earliest date first, and those without a date last. */
export const byDate = (classFile: ClassFile | undefined, labs: readonly Lab[]): readonly Lab[] => {
  const dueMsOf = (lab: Lab): number => Date.parse(dueOf(classFile, lab) ?? '9999');
  return labs.toSorted((left, right) => dueMsOf(left) - dueMsOf(right));
};

/** The labs that a class names, as far as this kit has them; undefined if that leaves none. */
export const namedIn = (
  classFile: ClassFile | undefined,
  all = allLabs(),
): readonly Lab[] | undefined => {
  const names =
    classFile?.labs?.flatMap((text) => listed(text)).map((name) => labOf(name)?.name ?? name) ?? [];
  const labs = all.filter(({ name }) => names.includes(name));
  return labs.length > 0 ? labs : undefined;
};

/** The date and weight of these labs, by default of those that count. */
export const scheduleOf = (
  classFile: ClassFile,
  labs = namedIn(classFile) ?? LABS,
): readonly ScheduledLab[] =>
  byDate(classFile, labs).map((lab) => {
    const due = dueOf(classFile, lab);
    return { lab: lab.number, ...(due && { due }), weight: weightOf(classFile, lab) };
  });

/** The schedule and the penalty as lines for a terminal. Teachers and students read the same lines. */
export const scheduleLines = (
  classFile: ClassFile,
  labs?: readonly Lab[],
  label?: string,
): string[] => [
  ...scheduleTexts(scheduleOf(classFile, labs)).flatMap((text) => field(label ?? 'counts', text)),
  ...(classFile.penalty ? field(label ?? 'penalty', penaltyText(classFile.penalty)) : []),
];

/** What a teacher is told about a field that has no effect on the marks. */
export const unreadFieldLines = (name: string): string[] =>
  field(
    'not used',
    `the field ${JSON.stringify(name)} of ${CLASS_FILE}. Marks follow from labs, due, dates, timeZone, weights, and penalty with percentPerDay and percentMax.`,
  );

/** Whether two copies of a class file give these labs the same marks, by default those that count in each. */
export const haveSameRules = (left: ClassFile, right: ClassFile, labs?: readonly Lab[]): boolean =>
  scheduleLines(left, labs).join() === scheduleLines(right, labs).join();
