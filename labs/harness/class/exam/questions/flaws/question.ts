/**
 * Builds the exam questions about flaws, which all have the same form. A sheet gets its own state of a protocol, and
 * three changes to that protocol. Two of them do harm in this state, and the student shows how. The third does none,
 * and the student says why.
 *
 * Most changes do harm in some states only, so learning a list of flaws by heart does not reveal the harmless change.
 */
import type { Random } from '#reference/sim/random.ts';
import type { Question, SolvedPart } from '../../content.ts';
import { chip, numbered, subsetsOf, timeline, type Drawer } from '../template.ts';

export interface Change<State> {
  /** The rule that replaces one of the correct protocol, as the sheet states it. */
  readonly rule: string | ((state: State) => string);
  /** Says whether it can do the harm in another state, with the reason. */
  readonly inGeneral: `${'Yes' | 'No'}. ${string}`;
}

/** One way in which a change does harm. */
export interface Harm {
  /** The student's answer, with a text for each of the `boxes`. */
  readonly answer: readonly string[];
  /** A description of what then happens, for the answer key. */
  readonly effect: string;
}

export interface Flaws<State extends object, Each extends Change<State>> {
  readonly title: string;
  readonly minutes: number;
  readonly changes: Readonly<Record<string, Each>>;
  /** Returns a state that the correct protocol can reach, or undefined to be called again. */
  draw(random: Random): State | undefined;
  show(state: State): Pick<Question, 'paragraphs' | 'figure'>;
  /** Completes "For each change, ...", and has the harm in bold. */
  readonly ask: string;
  readonly boxes: readonly string[];
  /** Completes "Can it cause it ...?", and says what may differ in another state. */
  readonly elsewhere: string;
  /** Lists every right answer. */
  harms(state: State, change: Each): readonly Harm[];
  /** Gives the reason, and not only the claim, so that a marker can compare a student's argument with it. */
  whyHarmless(state: State, change: Each): string;
}

/**
 * The data that were generated for a question about flaws. They include the answers, so that a sheet's code changes if
 * an answer does.
 */
interface FlawsInput<State> {
  readonly state: State;
  readonly changes: readonly string[];
  readonly answers: readonly (readonly (readonly string[])[])[];
}

const NONE = 'none';
const COLUMNS = numbered('change', 3);

/**
 * The largest number of right answers for one change. With more, a student finds one too quickly, and the key is slow
 * to read.
 */
const HARMS_MAX = 3;

/**
 * The number of states that are tried for one set of three changes. For some sets no state is suitable, because one
 * change does harm whenever another does.
 */
const STATES_MAX = 150;

interface Case {
  readonly name: string;
  readonly harms: readonly Harm[];
}

/** The cases of these changes, if only the first one is harmless, and the others have no answer in common. */
const casesOf = (
  names: readonly string[],
  harmsOf: (name: string) => readonly Harm[],
): readonly Case[] | undefined => {
  const cases: Case[] = [];
  for (const name of names) {
    const harms = harmsOf(name);
    if (harms.length > HARMS_MAX || (harms.length === 0) !== (name === names[0])) return undefined;
    cases.push({ name, harms });
  }
  const answers = cases.flatMap(({ harms }) => harms.map(({ answer }) => answer.join()));
  return new Set(answers).size === answers.length ? cases : undefined;
};

/**
 * Chooses the changes, and which of them is harmless, before it looks for a state. Otherwise the mildest change would
 * mostly be the harmless one.
 */
const drawCases = <State extends object, Each extends Change<State>>(
  flaws: Flaws<State, Each>,
  random: Random,
): { state: State; cases: readonly Case[] } | undefined => {
  const all = Object.keys(flaws.changes);
  const harmless = random.pick(all);
  const others = all.filter(
    (name) => name !== harmless && flaws.changes[name]!.inGeneral.startsWith('Yes'),
  );
  for (const pair of random.shuffle(subsetsOf(others, COLUMNS.length - 1))) {
    for (let tried = 0; tried < STATES_MAX; tried++) {
      const state = flaws.draw(random);
      const cases =
        state && casesOf([harmless, ...pair], (name) => flaws.harms(state, flaws.changes[name]!));
      if (cases) return { state, cases: random.shuffle(cases) };
    }
  }
  return undefined;
};

const harmsPart = (ask: string, boxes: readonly string[], cases: readonly Case[]): SolvedPart => ({
  ask: `For each change, ${ask} Exactly one change cannot cause this harm here: write “${NONE}” for it.`,
  points: 6,
  columns: COLUMNS,
  rows: boxes,
  answer: boxes.map((_, row) => cases.map(({ harms }) => harms[0]?.answer[row] ?? NONE)),
  alternatives: cases.map(({ harms }) => harms.slice(1).map(({ answer }) => answer)),
  marking: `2 points for each correct column. No other answer is right, but a list may have any order. “${NONE}” counts only if no other column has it.`,
});

const whyPart = (
  elsewhere: string,
  column: number,
  here: string,
  inGeneral: string,
): SolvedPart => ({
  ask: `Take the change with “${NONE}”. Why does it not cause this harm here? Can it cause it ${elsewhere}? Give your reasons in about three sentences.`,
  points: 3,
  answer: [[`Change ${column + 1}.\n2 points: ${here}\n1 point: ${inGeneral}`]],
  marking: `No points for another change. Any words count, and any other valid argument. One with a gap gets 1 point instead of 2. A bare yes or no gets none.${inGeneral.startsWith('No') ? ' A proof for all states gets all 3.' : ''}`,
});

export const askAbout =
  <State extends object, Each extends Change<State>>(flaws: Flaws<State, Each>): Drawer =>
  (random) => {
    const { title, minutes, changes, ask, boxes } = flaws;
    const drawn = drawCases(flaws, random);
    if (!drawn) return undefined;
    const { state, cases } = drawn;
    const { paragraphs, figure } = flaws.show(state);
    const rules = cases.map(({ name }, place) => {
      const { rule } = changes[name]!;
      return `*Change ${place + 1}:* ${typeof rule === 'string' ? rule : rule(state)}`;
    });
    const column = cases.findIndex(({ harms }) => harms.length === 0);
    const harmless = changes[cases[column]!.name]!;
    const why = whyPart(
      flaws.elsewhere,
      column,
      flaws.whyHarmless(state, harmless),
      harmless.inGeneral,
    );
    const rows = cases.flatMap(({ harms: [harm] }, place) =>
      harm ? { text: COLUMNS[place]!, states: [chip(harm.effect)] } : [],
    );
    const input: FlawsInput<State> = {
      state,
      changes: cases.map(({ name }) => name),
      answers: cases.map(({ harms }) => harms.map(({ answer }) => answer)),
    };
    return {
      input,
      question: {
        title,
        minutes,
        fillsPage: true,
        paragraphs: [...paragraphs, ...rules],
        figure,
        parts: [harmsPart(ask, boxes, cases), why],
        run: timeline('Each change, with the answer in its boxes.', ['what happens'], rows),
      },
    };
  };
