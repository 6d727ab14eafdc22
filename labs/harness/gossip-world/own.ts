/**
 * Reads and runs the learner's own test schedules for lab 07 (gossip). `schedules.txt` has one on each line:
 *
 *   # ben receives the second entry first
 *   ann, ben: lose ann ben, write ann, write ann
 *
 * The line `input` of a failure has the same form. After each schedule, stopped nodes start, waiting messages arrive
 * and all connections work. Then every node must end up with every entry, in two separate runs: one without digests,
 * but with one more entry by each node, and one with digests alone.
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

/** The limits of one schedule: its number of steps, and the seconds that it may wait in total. */
const STEPS_MAX = 200;
const SECONDS_MAX = 3_600;

/** The nodes and the steps of a schedule, without its ending. */
export type Beginning = Pick<Schedule, 'names' | 'steps'>;

const NO_DIGEST = { digestIntervalMs: 600_000, digestIntervalMsMax: 600_000 };

/** Returns steps that undo the remaining faults: stopped nodes, waiting messages, broken links and future losses. */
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

/**
 * Matches the steps that lose and delay no message. With only these, an entry reaches all nodes that are connected to
 * its author, directly or through others.
 */
const CALM = /^(?:write|wait|twice|part|meet) /;

/**
 * Completes a schedule for a run without digests. Pushes and requests by id are enough there, because either nothing
 * was lost, or a later entry that arrives refers to each lost one.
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

/**
 * The ways to end a schedule. The first adds no steps, because an invariant may already be broken. A replay token
 * stores an index into this list.
 */
export const ENDINGS: readonly ((given: Beginning) => Schedule)[] = [
  (given) => ({ ...given, seed: 'own', ending: [] }),
  withoutDigests,
  withDigests,
];

const endOf = ({ ending, settings }: Schedule): number =>
  ending.length === 0 ? 0 : settings ? 1 : 2;

/** Encodes a schedule as numbers for a replay token: its nodes, its ending and its steps. */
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

/** Converts a whole schedule, including its ending, to the form of the learner's own schedules. */
export const beginningOf = ({ names, apart = [], steps, ending }: Schedule): Beginning => ({
  names,
  steps: [...apart.map(([left, right]): Step => `part ${left} ${right}`), ...steps, ...ending],
});

/** Formats a schedule as a line of the file. */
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

/** Shrinks a schedule. Each ending is computed again, because fewer steps leave less to undo. */
const smaller = (schedule: Schedule): Schedule[] =>
  smallerSchedules(schedule).map(({ names, steps }) => ENDINGS[endOf(schedule)]!({ names, steps }));

/** Makes the check that runs the learner's schedules. Without an ending, the nodes do not have to converge. */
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
      // A node's message to itself goes nowhere, and does no harm.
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
