/** What turns a question of a lab into one for paper, and the pieces that several such questions share. */
import type { Check } from '#checkpoint';
import type { Chip, Timeline, TimelineRow } from '#reference/picture/drawing.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Cells, SolvedPart, SolvedQuestion, Table } from '../content.ts';

/** The lab's check draws the input, its solution computes the answer, and the template puts both into words. */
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

/** Draws a question. It returns undefined if it has drawn unsuitable data, and is then called again. */
export type Drawer = (random: Random, solve: Solver) => Drawn | undefined;

export const drawerOf =
  (template: Template): Drawer =>
  (own, solve) => {
    const input = template.check
      .inputs({ random: own, own })
      .find((each) => template.suits?.(each) ?? true);
    return input === undefined ? undefined : { input, question: solve(template, input) };
  };

/** A lab's page in version 1. Of its faults, an exam asks all students about the same one. */
export interface LabTemplates {
  readonly trace: Template;
  readonly faults: readonly Template[];
}

/** The type of an answer, from the type in a lab's `given.ts`, which also allows a function. */
export type ValueOf<Given> = Exclude<Given, (...all: never[]) => unknown>;

/** A number with a minus sign that is long enough to see in print. */
export const signed = (number: number | bigint): string => String(number).replace('-', '−');

/** `step 1`, `step 2` and so on. */
export const numbered = (word: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `${word} ${index + 1}`);

/** The labs call two rivals `a` and `b`. In a sentence, capitals cannot be taken for a word. */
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

/** Every choice of so many items, each in the order of the list. */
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

/** A state in a run. A stressed one has a thick border. */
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
  /** A shortest answer. A student gets no more steps, which keeps the list of right schedules short. */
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
