/**
 * Runs a history on the ledger under test, and records its results after each arrival of an entry. The checks of lab 05
 * (mini-ledger) judge these records.
 */
import type { Finding, Parts } from '#checkpoint';
import type { CreateLedger, Decision, Entry, Past } from '#given/lab-05-mini-ledger';
import { named } from '#labs/harness/checks/calling.ts';
import { isObject, literalOf } from '#labs/harness/world/value-text.ts';
import { balanceRows, copyOf, wordOf, type Rows } from './arguments.ts';
import {
  arrivalsOf,
  entriesOf,
  hashed,
  LIMIT,
  limitOf,
  shownEntriesOf,
  type Move,
} from './history.ts';

/** The observations for one arrival of an entry. */
export interface Step {
  /** The entry's index in the history. */
  readonly place: number;
  /** The result of `verdictOf` before `add`, if it was called. */
  readonly asked?: string;
  /** The result of `verdictOf` for the same entry after all entries have arrived. */
  readonly again?: string;
  /** The ids and verdicts that `add` returned. */
  readonly decided: Rows;
  /** The content of the same list after all entries have arrived. */
  readonly decidedAtEnd?: Rows;
  /** The result of `add` as text, if it was not a list of decisions. */
  readonly returned?: string;
  /** The function that has removed parents from an entry so far, if any has. */
  readonly emptiedBy?: string;
  readonly balances?: Rows;
  /** The ids that `past.keep` received in this step, and whether each counts. */
  readonly kept: Rows;
}

/** The feedback for code that works with ids such as `ann#2`, but not with hashes. */
export const READS_IDS: Pick<Finding, 'diagnosis' | 'headline' | 'because'> = {
  diagnosis: 'reads-ids',
  headline: 'The code works with ids such as ann#2, and not with hashes as ids',
  because:
    'in this run each id was a hash, as in a node, and all began and ended with the same digits; an id shows neither author nor order, only whether two entries are the same',
};

/** The id of a draft: an entry that its author passes to `verdictOf`, and never signs. */
export const DRAFT = 'a draft';

/** The number of recent entries that are compared with their originals after each call. */
const WATCHED_MAX = 8;

/** The options of a run, above all which functions are called besides `add`. */
interface Asking {
  /** Whether `verdictOf` is called once more for each entry after all have arrived. */
  readonly isAskedAgain?: boolean;
  /** Whether the calls of `add` are left out. */
  readonly isDraft?: boolean;
  /** Whether ids are hashes, as in a node. */
  readonly isHashed?: boolean;
  /** Whether `verdictOf` is called with the first entry before each `add`. */
  readonly isAskedEarly?: boolean;
  /** Whether `verdictOf` is called with a draft after each `add`. */
  readonly hasDrafts?: boolean;
  /** A function to call before each arrival. */
  readonly meanwhile?: () => void;
  readonly verdicts?: boolean;
  /** With `true`, `balances` is called after each `add`. With `'ends'`, only before the first and after the last. */
  readonly balances?: true | 'ends';
}

/** Returns the result of `add` as a list of decisions, or as text if it is not such a list. */
const decisionsOf = (returned: unknown): readonly Decision[] | string => {
  if (!isObject(returned) || !(Symbol.iterator in returned)) return literalOf(returned, 50);
  const list = [...(returned as Iterable<unknown>)];
  const isRight = list.every((each) => isObject(each) && 'id' in each && 'verdict' in each);
  return isRight ? (list as Decision[]) : literalOf(list, 50);
};

/**
 * Wraps a `Past` so that it reports each entry that it stores. It ignores a repeated entry, an entry with a missing
 * parent, and unknown ids in a call of `balance`.
 */
const noting = (past: Past, report: (id: string, counts: boolean) => void): Past => {
  const kept = new Set<string>();
  return {
    keep(entry, counts) {
      if (kept.has(entry.id) || !entry.links.every((id) => kept.has(id))) return;
      kept.add(entry.id);
      report(entry.id, counts);
      past.keep(entry, counts);
    },
    balance: (links, account) =>
      past.balance(
        links.filter((id) => kept.has(id)),
        account,
      ),
  };
};

export const createOf = (parts: Parts): CreateLedger => parts['ledger']!['create'] as CreateLedger;

export const play = (
  create: CreateLedger,
  past: Past,
  moves: readonly Move[],
  asking: Asking = {},
): readonly Step[] => {
  const originals = entriesOf(moves, asking.isHashed ? hashed : undefined);
  const places = new Map(originals.map(({ id }, place) => [id, place]));
  const shown = shownEntriesOf(moves);
  /** Returns the short id, such as `ann#2`, that the checks use for an entry. */
  const nameOf = (id: unknown): string => shown[places.get(id as string) ?? -1]?.id ?? wordOf(id);
  const limit = ({ id }: Entry): bigint => {
    const move = moves[places.get(id) ?? -1];
    return move ? limitOf(move) : BigInt(LIMIT);
  };
  const told: [id: string, counts: string][] = [];
  const ledger = create(
    limit,
    noting(past, (id, counts) => told.push([nameOf(id), literalOf(counts)])),
  );
  const given: (readonly [entry: Entry, place: number])[] = [];
  let emptiedBy: string | undefined;
  /** Calls a function with a copy of an entry. The function may keep the copy, and change it in a later call. */
  const call = <Value>(
    symbol: 'verdictOf' | 'add',
    place: number,
    act: (entry: Entry) => Value,
  ): Value => {
    const entry = copyOf(originals[place]!);
    given.push([entry, place]);
    const value = named(`${symbol}(${shown[place]!.id})`, () => act(entry));
    for (const [each, at] of given.slice(-WATCHED_MAX)) {
      if (each.links.length < originals[at]!.links.length) emptiedBy ??= symbol;
    }
    return value;
  };
  const verdictOf = (place: number): string =>
    wordOf(call('verdictOf', place, (entry) => ledger.verdictOf(entry)));
  const rowsOf = (answer: readonly Decision[] | string): Rows =>
    typeof answer === 'string'
      ? []
      : answer.map(({ id, verdict }) => [nameOf(id), wordOf(verdict)]);

  const decided = new Set<string>();
  /** An entry with the same author and lines. Its parent is the author's last entry that has a verdict. */
  const draftLike = (entry: Entry): Entry => {
    const previous = originals.findLast(
      ({ id, author }) => author === entry.author && decided.has(nameOf(id)),
    );
    return { ...copyOf(entry), id: DRAFT, links: previous ? [previous.id] : [] };
  };

  const results: unknown[] = [];
  const arrivals = arrivalsOf(moves);
  if (asking.balances === 'ends') named('balances() at first', () => ledger.balances());
  const steps = arrivals.map((place, index): Step => {
    asking.meanwhile?.();
    if (asking.isAskedEarly) verdictOf(0);
    const asked = asking.verdicts && { asked: verdictOf(place) };
    results.push(asking.isDraft ? [] : call('add', place, (entry) => ledger.add(entry)));
    const answer = decisionsOf(results.at(-1));
    for (const [id] of rowsOf(answer)) decided.add(id);
    if (asking.hasDrafts) ledger.verdictOf(draftLike(originals[place]!));
    const isAsked = asking.balances === 'ends' ? index === arrivals.length - 1 : asking.balances;
    const balances = isAsked && {
      balances: balanceRows(
        'balances',
        named(`balances() after ${shown[place]!.id}`, () => ledger.balances()),
      ),
    };
    const slips = {
      ...(typeof answer === 'string' && { returned: answer }),
      ...(emptiedBy && { emptiedBy }),
    };
    return {
      place,
      ...asked,
      decided: rowsOf(answer),
      ...slips,
      ...balances,
      kept: told.splice(0),
    };
  });
  return steps.map((step, index) => ({
    ...step,
    ...(asking.isAskedAgain && { again: verdictOf(step.place) }),
    ...(Array.isArray(results[index]) && { decidedAtEnd: rowsOf(decisionsOf(results[index])) }),
  }));
};
