/**
 * The types of templates, which turn a question of a lab into a question of the paper exam, and helpers that several
 * exam questions share.
 */
import type { Check } from '#checkpoint';
import type { Chip, Timeline, TimelineRow } from '#reference/picture/drawing.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Cells, SolvedPart, SolvedQuestion, Table } from '../content.ts';

/**
 * The lab's check generates the input, the lab's solution computes the answer, and the template puts both into words.
 */
export interface Template<Input = unknown, Answer = unknown> {
  readonly check: Check;
  /** Chooses inputs of one size and kind. The default is every input. */
  suits?(input: Input): boolean;
  pose(input: Input, answer: Answer): SolvedQuestion;
}

/** Answers a template's question with the lab's solution. */
export type Solver = (template: Template, input: unknown) => SolvedQuestion;

export interface Drawn {
  /** The data of the question as JSON, from which a sheet's code is computed. */
  readonly input: unknown;
  readonly question: SolvedQuestion;
}

/** Generates a random question. It returns undefined if the data turn out unsuitable, and is then called again. */
export type Drawer = (random: Random, solve: Solver) => Drawn | undefined;

export const drawerOf =
  (template: Template): Drawer =>
  (own, solve) => {
    const input = template.check
      .inputs({ random: own, own })
      .find((each) => template.suits?.(each) ?? true);
    return input === undefined ? undefined : { input, question: solve(template, input) };
  };

/**
 * The templates of a lab's page in version 1. An exam chooses one of the `faults`, and asks all students about that
 * one.
 */
export interface LabTemplates {
  readonly trace: Template;
  readonly faults: readonly Template[];
}

/** The type of an answer, from the type in a lab's `given.ts`, which also allows a function. */
export type ValueOf<Given> = Exclude<Given, (...all: never[]) => unknown>;

/** A number with a minus sign that is long enough to see in print. */
export const signed = (number: number | bigint): string => String(number).replace('-', '−');

/** Makes numbered labels, such as `step 1` and `step 2`. */
export const numbered = (word: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `${word} ${index + 1}`);

/**
 * Capitalises `a` and `b`, the labs' names for two conflicting entries or proposals. In a sentence, capitals cannot be
 * mistaken for a word.
 */
export const withCapitals = (text: string): string =>
  text.replaceAll(/\b[ab]\b/g, (letter) => letter.toUpperCase());

/** Every order of the items in which none comes before one that it must follow. */
export const ordersOf = <Item>(
  items: readonly Item[],
  mustFollow: (item: Item, earlier: Item) => boolean,
): readonly (readonly Item[])[] =>
  items.length === 0
    ? [[]]
    : items.flatMap((first, place) => {
        const rest = items.toSpliced(place, 1);
        if (rest.some((other) => mustFollow(first, other))) return [];
        return ordersOf(rest, mustFollow).map((order) => [first, ...order]);
      });

/** Every subset with `size` items, each in the order of the list. */
export const subsetsOf = <Item>(
  items: readonly Item[],
  size: number,
): readonly (readonly Item[])[] =>
  size === 0
    ? [[]]
    : items.flatMap((first, place) =>
        subsetsOf(items.slice(place + 1), size - 1).map((rest) => [first, ...rest]),
      );

export const table = (columns: readonly string[], rows: Cells): Table => ({
  kind: 'table',
  columns,
  rows,
});

/** A box with one state, for the timeline of a run. It has a thick border if `isStressed` is true. */
export const chip = (text: string, isStressed = false): Chip => ({
  text,
  ...(isStressed && { tone: 'good' }),
});

export const timeline = (
  caption: string,
  lanes: readonly string[],
  rows: readonly TimelineRow[],
): Timeline => ({
  kind: 'timeline',
  title: 'The run',
  caption,
  legend: {},
  lanes,
  rows,
});

interface ScheduleTask {
  /** Completes "Write at most 5 steps ...". */
  readonly goal: string;
  /** A shortest answer. A student may not use more steps, which keeps the list of right schedules short. */
  readonly steps: readonly string[];
  readonly schedules: Cells;
  /** Completes "2 points if ...". */
  readonly half: string;
}

/** The part that asks for a schedule. */
export const schedulePart = ({ goal, steps, schedules, half }: ScheduleTask): SolvedPart => ({
  ask: `Write at most ${steps.length} steps ${goal}`,
  points: 4,
  columns: numbered('step', steps.length),
  answer: [steps],
  marking: `A schedule that works but is too long gets 3 points. A wrong one gets 2 if ${half}. Only these get all 4${steps.some((step) => step.startsWith('meet')) ? ', with the names of a meeting in either order' : ''}:`,
  schedules,
});
