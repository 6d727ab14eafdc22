/**
 * Runs the learner's `Past` (the store of causal histories) for checks 05.4 and 05.5 of lab 05 (mini-ledger). It passes
 * the entries of a history to `keep`, and calls `balance` between these calls and after them.
 */
import type { Parts } from '#checkpoint';
import type { Entry, Past } from '#given/lab-05-mini-ledger';
import { named } from '#labs/harness/checks/calling.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { createPast as createReference } from '../reference/past.ts';
import { amountText, copyOf } from './arguments.ts';
import { entriesOf, hashed, pays, shownEntriesOf, type Move } from './history.ts';

/** An input of 05.4 and 05.5. */
export interface Asked {
  readonly moves: readonly Move[];
  /** A description that feedback shows in place of a long list of entries. */
  readonly text?: string;
  /**
   * Whether another `Past` of the same program stores other entries, before and during the run. They have short ids.
   */
  readonly isBeside?: boolean;
  /** The only account whose balance is asked for. Each call then gets copies, and `undefined` and `0` count as `0n`. */
  readonly only?: string;
  /** Whether ids are hashes, as in a node. */
  readonly isHashed?: boolean;
  /** Whether `balance` is called only with the parents of the last entry. */
  readonly isAskedLast?: boolean;
}

/** One call of `balance`, with the parents of the entry at index `place`, after `keep` has received `kept` entries. */
export interface Question {
  readonly place: number;
  readonly account: string;
  readonly kept: number;
}

/** The first wrong balance, and the results of the same call under other conditions. */
export interface Wrong {
  readonly question: Question;
  readonly saw: string;
  readonly expected: string;
  /** Whether the same call was right when fewer entries were stored. */
  readonly wasRight: boolean;
  /** Whether the call is right with short ids and without a second `Past`. */
  readonly isRightPlainly: boolean;
  /** Whether the call is right if no other call of `balance` comes before it. */
  readonly isRightAlone: boolean;
  /** One earlier call of `balance` that is enough to make this call wrong. */
  readonly earlier?: { readonly question: Question; readonly answer: string };
}

export interface Observed {
  /** The function that removed parents from a list before the wrong balance, if any did. */
  readonly emptiedBy?: string | undefined;
  readonly wrong?: Wrong;
}

export const createPastOf = (parts: Parts): (() => Past) =>
  parts['past']!['createPast'] as () => Past;

/** Formats a call: `balance(['ann#1'], 'dora')`. */
export const callText = (moves: readonly Move[], { place, account }: Question): string => {
  const parents = shownEntriesOf(moves)[place]!.links.map((id) => `'${id}'`);
  const listed = parents.length > 5 ? [parents[0], '...', parents.at(-1)] : parents;
  return `balance([${listed.join(', ')}], '${account}')`;
};

const questionsOf = ({ moves, isAskedLast, only }: Asked): readonly Question[] => {
  // The balance of dora reveals the most, because she gets all hours. In some histories, no line names cleo.
  const accounts = only ? [only] : [...new Set(['dora', 'ann', 'ben', 'cleo', moves[0]!.author])];
  const about = (place: number, kept: number) =>
    accounts.map((account) => ({ place, account, kept }));
  if (isAskedLast) return about(moves.length - 1, moves.length - 1);
  const entries = shownEntriesOf(moves);
  return [
    ...entries.flatMap(({ links }, place) => (links.length > 0 ? about(place, place) : [])),
    ...entries.flatMap(({ links }, place) =>
      only && links.length === 0 ? [] : about(place, moves.length),
    ),
  ];
};

/** Other entries by the same authors. */
const OTHERS = ['ann', 'ben', 'cleo'].flatMap((name) =>
  [7, 7, 7].map((hours) => pays(name, 'dora', hours)),
);

const isRight = ({ only }: Asked, answer: unknown, expected: string | undefined): boolean =>
  amountText(only ? answer || 0n : answer) === expected;

/** Makes the calls on a new `Past`, and stops at the first answer that differs from `right`. */
const ask = (
  createPast: () => Past,
  asked: Asked,
  questions: readonly Question[],
  right?: readonly string[],
): Observed & { readonly answers: readonly unknown[] } => {
  const { moves, isBeside, isHashed, only } = asked;
  const entries = entriesOf(moves, isHashed ? hashed : undefined);
  const shown = shownEntriesOf(moves);
  const given = (place: number): Entry => (only ? copyOf(entries[place]!) : entries[place]!);
  const others = { moves: OTHERS };
  const disturb = () => isBeside && quietly(() => ask(createPast, others, questionsOf(others)));
  let emptiedBy: string | undefined;
  const lookAfter = (symbol: string): void => {
    if (entries.some(({ links }, at) => links.length < shown[at]!.links.length))
      emptiedBy ??= symbol;
  };
  disturb();
  const past = createPast();
  const answers: unknown[] = [];
  let kept = 0;
  for (const question of questions) {
    for (; kept < question.kept; kept++) {
      named(`keep(${shown[kept]!.id})`, () => past.keep(given(kept), !moves[kept]!.isRefused));
      lookAfter('keep');
      disturb();
    }
    const { place, account } = question;
    const answer = named(callText(moves, question), () =>
      past.balance(given(place).links, account),
    );
    lookAfter('balance');
    answers.push(answer);
    if (right && !isRight(asked, answer, right[answers.length - 1])) break;
  }
  return { answers, emptiedBy };
};

/** The number of calls before a wrong answer that are tried as its cause. */
const EARLIER_MAX = 50;

/**
 * Makes all calls of `balance`. If an answer is wrong, further runs find out under which conditions it is wrong. `load`
 * returns a fresh copy of the code under test.
 */
export const observePast = (asked: Asked, load: () => Parts): Observed => {
  const questions = questionsOf(asked);
  if (questions.length === 0) return {};
  const plain = { ...asked, isBeside: false, isHashed: false };
  const right = ask(createReference, plain, questions).answers.map(amountText);
  const { answers, emptiedBy } = ask(createPastOf(load()), asked, questions, right);
  const index = answers.length - 1;
  const [question, saw, expected] = [questions[index]!, amountText(answers[index]), right[index]!];
  if (isRight(asked, answers[index], expected)) return {};
  const isRightAfter = (before: readonly Question[]): boolean =>
    isRight(
      asked,
      quietly(() => ask(createPastOf(load()), plain, [...before, question])).answers.at(-1),
      expected,
    );
  const before = questions.slice(0, index);
  const isRightAlone = isRightAfter([]);
  const cause = isRightAlone
    ? before.slice(-EARLIER_MAX).findLast((each) => !isRightAfter([each]))
    : undefined;
  const wasRight = before.some(
    ({ place, account }) => place === question.place && account === question.account,
  );
  const earlier = cause && {
    earlier: { question: cause, answer: amountText(answers[before.indexOf(cause)]) },
  };
  const isRightPlainly = isRightAfter(before);
  return {
    emptiedBy,
    wrong: { question, saw, expected, wasRight, isRightPlainly, isRightAlone, ...earlier },
  };
};
