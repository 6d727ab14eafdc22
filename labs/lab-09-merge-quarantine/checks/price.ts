/**
 * What a rule costs. A liar has a limit of 10 hours. He has signed 50 entries after the same entry, and pays somebody else
 * 10 hours with each. They come to a node one by one, in several orders. The worst one is shown, and not judged.
 */
import { createRandom } from '#reference/sim/random.ts';
import { counted } from '#labs/harness/context/layout.ts';
import type { Entry, Rule } from '../given.ts';
import { createLedger, recordsOf } from '../reference/ledger.ts';
import { signs } from './histories.ts';

const RIVALS = 50;
const HOURS = 10;

export interface Price {
  /** Payments that counted, and then did not any more. */
  readonly takenBack: number;
  /** Hours that the liar owes at the end. */
  readonly owed: number;
}

/** Takes one entry more, and gives the ids that count now. */
type Node = (entry: Entry) => readonly string[];

/** A node with this rule. */
export const nodeBy = (standing: Rule): Node => {
  const entries: Entry[] = [];
  return (entry) => {
    entries.push(entry);
    return [...standing([...entries])];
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
  let worst: Price = { takenBack: 0, owed: 0 };
  for (const order of orders) {
    const node = createNode();
    let takenBack = 0;
    let counted: readonly string[] = [];
    for (const id of order) {
      const now = new Set(node(signs(id)));
      takenBack += counted.filter((each) => !now.has(each)).length;
      counted = [...now];
    }
    const owed = counted.length * HOURS;
    worst = {
      takenBack: Math.max(worst.takenBack, takenBack),
      owed: Math.max(worst.owed, owed),
    };
  }
  return worst;
};

/** Both prices in words. */
export const priceText = (yours: Price, reference: Price): string =>
  [
    `if a liar with a limit of ${HOURS} h signs ${RIVALS} rivals of ${HOURS} h,`,
    `your rule takes back up to ${counted(yours.takenBack, 'payment')}, and the liar owes ${yours.owed} h at the end;`,
    `the reference takes back ${reference.takenBack}, and the liar owes ${reference.owed} h`,
  ].join(' ');
