/** A till that only follows the change feed, as the example on the page of the library does. */
import { ledgerTopic } from '#contracts/identifiers.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { feed } from '#reference/operations/payments/feed.ts';

const unitsOf = (amount) => BigInt(amount.replace('.', ''));
const stateOf = ({ id, kind, change, status, standing, settled, memo }) => [
  id,
  { kind, change, status, standing, settled, memo },
];

/** `asked` has the account and the currency. */
export const createTill = (asked = {}) => {
  const till = {
    book: new Map(),
    after: undefined,
    /** How often a cursor was refused. */
    beginnings: 0,
    /** Books one page, and resolves with it. */
    async readPage(node, stepsMax) {
      const answer = await feed(node, { ...asked, after: till.after }, stepsMax);
      if (!answer.ok) {
        if (answer.status !== 'cursor_unknown' || !till.after) throw new Error(answer.reason);
        till.book.clear();
        till.after = undefined;
        till.beginnings += 1;
        return till.readPage(node, stepsMax);
      }
      for (const item of answer.value.items) till.book.set(item.id, item);
      for (const id of answer.value.removed) till.book.delete(id);
      till.after = answer.value.cursor;
      return answer.value;
    },
    /** Books all that is new, and resolves with its items. */
    async catchUp(node, stepsMax) {
      const { items, more } = await till.readPage(node, stepsMax);
      return more ? [...items, ...(await till.catchUp(node, stepsMax))] : items;
    },
    /** The balance in minor units. */
    balance: () => [...till.book.values()].reduce((sum, { change }) => sum + unitsOf(change), 0n),
    /** What the till has, and what the node's history and balances have. The two should be equal. */
    async compare(node) {
      const { value } = await runMethod(node, 'ledger.journal', asked);
      const balances = node.balances(ledgerTopic(value.currency));
      const keys = node.council.keysOf(value.did);
      return [
        {
          balance: till.balance(),
          entries: Object.fromEntries([...till.book.values()].map(stateOf)),
        },
        {
          balance: keys.reduce((sum, key) => sum + (balances.get(key) ?? 0n), 0n),
          entries: Object.fromEntries(value.entries.map(stateOf)),
        },
      ];
    },
  };
  return till;
};
