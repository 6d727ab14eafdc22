/**
 * Measures the cost of a fork choice rule in lab 09 (merge and quarantine). mallory has a credit limit of 10 hours (the
 * currency). She has signed 50 conflicting entries, and pays somebody else 10 hours with each. They arrive at a node
 * one by one, in several orders. The worst result is shown, and does not affect the points.
 */
import type { Figure, Goal } from '#checkpoint';
import { createRandom } from '#reference/sim/random.ts';
import { signs, type Entry, type Rule } from '../given.ts';
import { createLedger, recordsOf } from '../reference/ledger.ts';

const RIVALS = 50;
const HOURS = 10;

export interface Price {
  /** The number of payments that counted (affected the balances), and later stopped counting. */
  readonly takenBack: number;
  /** Hours that mallory owes at the end, and the most at any time. */
  readonly owed: number;
  readonly owedMax: number;
  /** Payments that count while the node has only two of them. */
  readonly ofTwo: number;
}

/** Adds one entry to a node, and returns the ids that count afterwards. */
type Node = (entry: Entry) => readonly string[];

/** A node with this rule. */
export const nodeBy = (standing: Rule): Node => {
  const entries: Entry[] = [];
  return (entry) => {
    entries.push(entry);
    return [...standing(entries.map((each) => ({ ...each, parents: [] })))];
  };
};

export const referenceNode = (): Node => {
  const ledger = createLedger();
  const records: ReturnType<typeof recordsOf>[number][] = [];
  return (entry) => {
    records.push(...recordsOf([entry]));
    ledger.add(records.at(-1)!);
    return records.map(({ id }) => id).filter((id) => ledger.standing(id) === 'stands');
  };
};

export const priceOf = (createNode: () => Node): Price => {
  const ids = Array.from({ length: RIVALS }, (_, index) => `mallory#1-${index + 10}`);
  const random = createRandom('price');
  const orders = [ids, ids.toReversed(), random.shuffle(ids), random.shuffle(ids)];
  const prices = orders.map((order): Price => {
    const node = createNode();
    const counting = order.map((id) => node(signs(id)));
    const lost = counting
      .slice(1)
      .flatMap((now, index) => counting[index]!.filter((id) => !now.includes(id)));
    const owed = counting.map(({ length }) => length * HOURS);
    return {
      takenBack: lost.length,
      owed: owed.at(-1)!,
      owedMax: Math.max(...owed),
      ofTwo: counting[1]!.length,
    };
  });
  const all = (name: keyof Price): readonly number[] => prices.map((price) => price[name]);
  return {
    takenBack: Math.max(...all('takenBack')),
    owed: Math.max(...all('owed')),
    owedMax: Math.max(...all('owedMax')),
    ofTwo: Math.min(...all('ofTwo')),
  };
};

/** The stored cost of `referenceNode`, which is the same for everybody. A test compares it with the measured cost. */
export const REFERENCE_PRICE: Price = { takenBack: 49, owed: 10, owedMax: 10, ofTwo: 1 };

/** Describes the cost of the learner's rule and that of the reference. */
export const priceText = (yours: Price): string =>
  [
    `mallory may owe ${HOURS} h, and signs ${RIVALS} conflicting payments of ${HOURS} h.`,
    `A node counts up to ${yours.takenBack} of them and takes them back later, and she owes ${yours.owed} h at the end.`,
    `The reference takes back ${REFERENCE_PRICE.takenBack}, and she owes ${REFERENCE_PRICE.owed} h.`,
    'A payment is wrongly counted if it is taken back later, or stays beyond her limit',
  ].join(' ');

const TAKEN_BACK_MAX = 2;

/**
 * The optional goal. It is not met by the three simple rules, which count one, none or all of the conflicting entries.
 */
export const goalOf = ({ takenBack, owedMax, ofTwo }: Price): Goal => ({
  isMet: ofTwo === 1 && takenBack <= TAKEN_BACK_MAX && owedMax <= HOURS,
  text: `of 2 conflicting payments, exactly 1 counts (yours: ${ofTwo}); of ${RIVALS}, at most ${TAKEN_BACK_MAX} are taken back (yours: ${takenBack}), and mallory never owes more than ${HOURS} h (yours: ${owedMax} h)`,
});

/**
 * The number of wrongly counted payments. It includes those above the limit, because a rule that lets all payments
 * count takes none back.
 */
const harmOf = ({ takenBack, owed }: Price): number => takenBack + Math.max(0, owed / HOURS - 1);

export const figureOf = (price: Price): Figure => ({
  value: harmOf(price),
  reference: harmOf(REFERENCE_PRICE),
  unit: `of ${RIVALS} conflicting payments wrongly counted`,
  verb: 'has',
  better: 'less',
  ...(price.ofTwo === 0 && { price: 'if 2 payments conflict by accident, nobody is paid' }),
});
