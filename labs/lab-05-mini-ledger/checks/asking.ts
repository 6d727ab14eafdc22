/** Gives a history to the `past` under test, and asks it for balances while the entries come and afterwards. */
import type { Parts } from '#checkpoint';
import type { Past } from '#given/lab-05-mini-ledger';
import { named } from '#labs/harness/checks/calling.ts';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import { createPast as createReference } from '../reference/past.ts';
import { accountOf, unquoted } from './accounts.ts';
import { amountText, changeIn, type Changed } from './arguments.ts';
import { entriesOf, hashed, pays, shownEntriesOf, type Move } from './history.ts';

/** An input of 05.4 and 05.5. */
export interface Asked {
  readonly moves: readonly Move[];
  /** In place of the entries, if there are many. */
  readonly text?: string;
  /** Another past of the same program keeps other entries, before and in between. */
  readonly isBeside?: boolean;
  /** Ids are hashes, as in a node. */
  readonly isHashed?: boolean;
  /** Only the parents of the last entry are asked about. */
  readonly isAskedLast?: boolean;
}

/** One call of `balance`, with the parents of the entry at `place`, when so many entries are `kept`. */
export interface Question {
  readonly place: number;
  readonly account: string;
  readonly kept: number;
}

/** The first wrong balance, and what the same question gets under other conditions. */
export interface Wrong {
  readonly question: Question;
  readonly saw: string;
  readonly expected: string;
  /** It was right when fewer entries were kept. */
  readonly wasRight: boolean;
  /** It is right with short ids, and without a second past. */
  readonly isRightPlainly: boolean;
  /** It is right if no other question comes before it. */
  readonly isRightAlone: boolean;
  /** This one question before it is enough to make it wrong. */
  readonly earlier?: { readonly question: Question; readonly answer: string };
}

export interface Observed {
  readonly changed?: Changed;
  readonly wrong?: Wrong;
}

export const createPastOf = (parts: Parts): (() => Past) =>
  parts['past']!['createPast'] as () => Past;

/** `balance(['ann#1'], 'dora')`. */
export const callText = (moves: readonly Move[], { place, account }: Question): string => {
  const parents = shownEntriesOf(moves)[place]!.links.map((id) => `'${id}'`);
  const listed = parents.length > 5 ? [parents[0], '...', parents.at(-1)] : parents;
  return `balance([${listed.join(', ')}], ${accountOf(account) === account ? `'${account}'` : account})`;
};

const questionsOf = ({ moves, isAskedLast }: Asked): readonly Question[] => {
  // The balance of dora says most, because she gets all hours. cleo is in no line of some histories.
  const accounts = [...new Set(['dora', 'ann', 'ben', 'cleo', moves[0]!.author])];
  const about = (place: number, kept: number) =>
    accounts.map((account) => ({ place, account, kept }));
  if (isAskedLast) return about(moves.length - 1, moves.length - 1);
  const entries = shownEntriesOf(moves);
  return [
    ...entries.flatMap(({ links }, place) => (links.length > 0 ? about(place, place) : [])),
    ...entries.flatMap((_, place) => about(place, moves.length)),
  ];
};

/** Other entries with the same ids. */
const OTHERS = ['ann', 'ben', 'cleo'].flatMap((name) =>
  [7, 7, 7].map((hours) => pays(name, 'dora', hours)),
);

/** After a call of `balance`, so many entries before the asked one are compared with their originals. */
const WATCHED_MAX = 10;

/** Asks a new past. It stops after a call that changes an entry, or at the first answer that is not `right`. */
const ask = (
  createPast: () => Past,
  { moves, isBeside, isHashed }: Asked,
  questions: readonly Question[],
  right?: readonly string[],
): { readonly answers: readonly string[]; readonly changed?: Changed } => {
  const write = () => entriesOf(moves, isHashed ? hashed : undefined).map(unquoted);
  const [entries, originals, shown] = [write(), write(), shownEntriesOf(moves)];
  const others = { moves: OTHERS };
  const disturb = () => isBeside && quietly(() => ask(createPast, others, questionsOf(others)));
  const changedBy = (symbol: string, from: number, to: number): Changed | undefined => {
    for (let place = from; place < to; place++) {
      const change = changeIn(entries[place]!, originals[place]!);
      if (change) return { symbol, id: shown[place]!.id, change };
    }
    return undefined;
  };
  disturb();
  const past = createPast();
  const answers: string[] = [];
  let kept = 0;
  for (const question of questions) {
    for (; kept < question.kept; kept++) {
      named(`keep(${shown[kept]!.id})`, () => past.keep(entries[kept]!, !moves[kept]!.isRefused));
      const changed = changedBy('keep', kept, kept + 1);
      if (changed) return { answers, changed };
      disturb();
    }
    const { place, account } = question;
    const answer = named(callText(moves, question), () =>
      past.balance(entries[place]!.links, accountOf(account)),
    );
    const changed = changedBy('balance', Math.max(0, place - WATCHED_MAX), place + 1);
    if (changed) return { answers, changed };
    answers.push(amountText(answer));
    if (right && answers.at(-1) !== right[answers.length - 1]) break;
  }
  return { answers };
};

/** So many questions before a wrong answer are tried as its cause. */
const EARLIER_MAX = 50;

/** Asks all questions. If an answer is wrong, it finds out what else that depends on. `load` gives a fresh program. */
export const observePast = (asked: Asked, load: () => Parts): Observed => {
  const questions = questionsOf(asked);
  const plain = { moves: asked.moves };
  const right = ask(createReference, plain, questions).answers;
  const { answers, changed } = ask(createPastOf(load()), asked, questions, right);
  if (changed) return { changed };
  const index = answers.length - 1;
  const [question, saw, expected] = [questions[index]!, answers[index]!, right[index]!];
  if (saw === expected) return {};
  const isRightAfter = (before: readonly Question[]): boolean =>
    quietly(() => ask(createPastOf(load()), plain, [...before, question])).answers.at(-1) ===
    expected;
  const before = questions.slice(0, index);
  const isRightAlone = isRightAfter([]);
  const cause = isRightAlone
    ? before.slice(-EARLIER_MAX).findLast((each) => !isRightAfter([each]))
    : undefined;
  const wasRight = before.some(
    ({ place, account }) => place === question.place && account === question.account,
  );
  const earlier = cause && {
    earlier: { question: cause, answer: answers[before.indexOf(cause)]! },
  };
  const isRightPlainly = isRightAfter(before);
  return { wrong: { question, saw, expected, wasRight, isRightPlainly, isRightAlone, ...earlier } };
};
