/** Plays a history on the ledger under test, and writes down what it says after each arrival. */
import type { Finding, Parts } from '#checkpoint';
import type { CreateLedger, Decision, Entry, Past } from '#given/lab-05-mini-ledger';
import { named } from '#labs/harness/checks/calling.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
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

/** What happened when an entry came. */
export interface Step {
  /** Its place in the history. */
  readonly place: number;
  /** What `verdictOf` said before `add`, if it was asked. */
  readonly asked?: string;
  /** What it says of the same entry when all have come. */
  readonly again?: string;
  /** What `add` returned: ids and verdicts. */
  readonly decided: Rows;
  /** What the same list contains when all entries have come. */
  readonly decidedAtEnd?: Rows;
  /** What it returned in place of a list of decisions, in words. */
  readonly returned?: string;
  /** The function that has removed parents from an entry until then, if one has. */
  readonly emptiedBy?: string;
  readonly balances?: Rows;
  /** What `past.keep` got in this step: ids, and whether they count. */
  readonly kept: Rows;
}

/** What is said of code that works with ids such as `ann#2`, and with no others. */
export const READS_IDS: Pick<Finding, 'diagnosis' | 'headline' | 'because'> = {
  diagnosis: 'reads-ids',
  headline: 'The code works with ids such as ann#2, and not with hashes as ids',
  because:
    'in this run each id was a hash, as in a node, and all began and ended with the same digits; an id shows neither author nor order, only whether two entries are the same',
};

/** The id of an entry that its author asks about, and never signs. */
export const DRAFT = 'a draft';

/** So many of the latest entries are compared with their originals after each call. */
const WATCHED_MAX = 8;

/** What is asked beside `add`. */
interface Asking {
  /** `verdictOf` is asked once more for each entry when all have come. */
  readonly isAskedAgain?: boolean;
  /** `add` is not called. */
  readonly isDraft?: boolean;
  /** Ids are hashes, as in a node. */
  readonly isHashed?: boolean;
  /** `verdictOf` is asked about the first entry before each `add`. */
  readonly isAskedEarly?: boolean;
  /** `verdictOf` is asked about a draft after each `add`. */
  readonly hasDrafts?: boolean;
  /** It happens before each arrival. */
  readonly meanwhile?: () => void;
  readonly verdicts?: boolean;
  /** `balances` is asked after each `add`, or only before the first one and after the last one. */
  readonly balances?: true | 'ends';
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** What `add` returned, or words for it if it is no list of decisions. */
const decisionsOf = (returned: unknown): readonly Decision[] | string => {
  if (!isObject(returned) || !(Symbol.iterator in returned)) return literalOf(returned, 50);
  const list = [...(returned as Iterable<unknown>)];
  const isRight = list.every((each) => isObject(each) && 'id' in each && 'verdict' in each);
  return isRight ? (list as Decision[]) : literalOf(list, 50);
};

/** A past that reports what it keeps, and leaves out what it cannot know. */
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
  /** The id by which a check knows an entry. */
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
