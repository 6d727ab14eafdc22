/**
 * The learner's own schedules, one a line in `schedules.txt`:
 *
 *   # ben receives the second entry first
 *   ann, ben: lose ann ben, write ann, write ann
 *
 * The line `input` of a failure has the same form. After each schedule stopped nodes start, waiting messages
 * arrive and all links work. Then every node must come to hold every entry, in two ways: without any digest, but
 * with one more entry by each node; and with digests alone.
 */
import type { Check, Kept, OwnInputs } from '#checkpoint';
import {
  contentOf,
  fileReader,
  SCHEDULES_FILE,
  whyTooLong,
  wordsIn,
} from '../world/schedules-file.ts';
import { healed, smallerSchedules, type Schedule } from './draw.ts';
import type { Law } from './playing.ts';
import { numberOf, stepOf } from './step-numbers.ts';
import { NAMES, readStep, type Name, type Step } from './step.ts';

export { SCHEDULES_FILE };

/** Of one schedule, and the seconds that it may wait in all. */
const STEPS_MAX = 200;
const SECONDS_MAX = 3_600;

/** Who takes part, and what is done. */
export type Beginning = Pick<Schedule, 'names' | 'steps'>;

const NO_DIGEST = { digestIntervalMs: 600_000, digestIntervalMsMax: 600_000 };

/** Undoes what these steps have left: stopped nodes, waiting messages, broken links, losses still to come. */
const restored = ({ names, steps }: Beginning): readonly Step[] => {
  const isLeft = (...endings: readonly string[]): boolean =>
    steps.some((step) => endings.some((each) => step.startsWith(each)));
  return [
    ...names.filter((name) => isLeft(`stop ${name}`)).map((name): Step => `start ${name}`),
    ...(isLeft('hold') ? (['release'] as const) : []),
    ...healed(names).filter((step) => {
      const [verb, left, right] = step.split(' ');
      const undone = verb === 'meet' ? ['part'] : ['cut', 'lose', 'twice', 'late'];
      return isLeft(
        ...undone.flatMap((each) => [`${each} ${left} ${right}`, `${each} ${right} ${left}`]),
      );
    }),
  ];
};

/** Steps in which every message arrives at once: then an entry gets to all who are linked, also over others. */
const CALM = /^(?:write|wait|twice|part|meet) /;

/**
 * Pushes and requests by id are enough: nothing was lost, or every entry is named by a later one that arrives.
 */
export const withoutDigests = (given: Beginning): Schedule => {
  const isCalm = given.steps.every((step) => CALM.test(step));
  const last = given.names.map((name): Step => `write ${name}`);
  const ending: readonly Step[] = isCalm ? ['wait 30'] : [...restored(given), ...last, 'wait 30'];
  return { ...given, seed: 'own', settings: NO_DIGEST, ending };
};

export const withDigests = (given: Beginning): Schedule => ({
  ...given,
  seed: 'own',
  ending: [...restored(given), 'wait 120', 'wait 120'],
});

/** How a schedule can end: first as it stands, for a law can be broken already. A token holds the place. */
export const ENDINGS: readonly ((given: Beginning) => Schedule)[] = [
  (given) => ({ ...given, seed: 'own', ending: [] }),
  withoutDigests,
  withDigests,
];

const endOf = ({ ending, settings }: Schedule): number =>
  ending.length === 0 ? 0 : settings ? 1 : 2;

/** A schedule in numbers: who takes part, how it ends, and its steps. */
const written: Kept<Schedule> = {
  write(schedule) {
    const { names, steps } = schedule;
    const who = NAMES.reduce((sum, name, at) => sum + (names.includes(name) ? 2 ** at : 0), 0);
    return [who + 2 ** NAMES.length * endOf(schedule), ...steps.map(numberOf)];
  },
  read([head = 0, ...numbers]) {
    const names = NAMES.filter((_, at) => Math.floor(head / 2 ** at) % 2 === 1);
    const steps = numbers.flatMap((number) => stepOf(number) ?? []);
    return (ENDINGS[Math.floor(head / 2 ** NAMES.length)] ?? withDigests)({ names, steps });
  },
};

/** Everything that is done in a schedule, as one of the learner's own. */
export const beginningOf = ({ names, apart = [], steps, ending }: Schedule): Beginning => ({
  names,
  steps: [...apart.map(([left, right]): Step => `part ${left} ${right}`), ...steps, ...ending],
});

/** The schedule as it stands in the file. */
export const lineOf = ({ names, steps }: Pick<Schedule, 'names' | 'steps'>): string =>
  `${names.join(', ')}: ${steps.join(', ')}`;

const NO_LINK = /\(no (?:connection|link) between (.*?)\)/;

/** A schedule, or why the line has none. */
export const readLine = (line: string): Beginning | string => {
  const text = contentOf(line).toLowerCase();
  const [before, after] = text.includes(':') ? text.split(/:(.*)/) : ['', text];
  const named = wordsIn(before!.replace(NO_LINK, ''));
  const names =
    named.length === 0 ? NAMES.slice(0, 3) : NAMES.filter((name) => named.includes(name));
  const stranger = named.find((name) => !NAMES.includes(name as Name));
  if (stranger !== undefined) return `"${stranger}" is no node; there are ${NAMES.join(', ')}`;
  if (names.length < 2) return 'a schedule needs at least two nodes';
  const apart = wordsIn(NO_LINK.exec(before!)?.[1] ?? '');
  const steps = [...apart.map((pair) => `part ${pair.replace(' and ', ' ')}`), ...wordsIn(after!)];
  const wrong = steps.find((step) => readStep(step, names) === undefined);
  if (wrong !== undefined) {
    const isLong = /^wait \d+$/.test(wrong) && `, and the longest wait is ${SECONDS_MAX}`;
    return `"${wrong}" is no step among ${names.join(', ')}; steps look like write ann, lose ann ben, wait 5, with a comma between them${isLong || ''}`;
  }
  if (steps.length === 0) return 'there is no step in it';
  return whyTooLong(steps, STEPS_MAX, SECONDS_MAX) ?? { names, steps: steps as Step[] };
};

/** Fewer steps leave less to undo, so the ending is made anew. */
const smaller = (schedule: Schedule): Schedule[] =>
  smallerSchedules(schedule).map(({ names, steps }) => ENDINGS[endOf(schedule)]!({ names, steps }));

/** Plays them in the worlds of a lab. A schedule without an ending is only watched while it runs. */
export const ownSchedules = (
  playing: (law: Law) => Check,
  law: Pick<Law, 'id' | 'place' | 'after'>,
): OwnInputs => {
  const check = playing({
    ...law,
    law: 'Your own schedules: in the end every node stores every entry',
    points: 0,
    hints: [
      'If a line cannot be read, correct it as the verdict says. Otherwise read the whole trace of the failure, from the marked line upwards.',
      'Look at the picture of the run. Before the marked moment, which node stores what the other lacks?',
      'Remove steps from the schedule as long as it still fails. The shortest one shows the cause.',
    ],
    demands: ({ ending }) => ({
      prompt: true,
      everywhere: ending.length > 0,
      // Such a message goes nowhere, and does no harm.
      waives: ({ diagnosis }) => diagnosis === 'talks-to-itself',
    }),
    inputs: () => [],
    written,
    proves: (count) =>
      `${count} runs of ${SCHEDULES_FILE}: each schedule without digests, and with them`,
  });
  return {
    file: SCHEDULES_FILE,
    check: { ...check, smaller: (schedule) => smaller(schedule as Schedule) },
    read: fileReader(readLine, (lines) => [
      ...lines.map(withoutDigests),
      ...lines.map(withDigests),
    ]),
  };
};
