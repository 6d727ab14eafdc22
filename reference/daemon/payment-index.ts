/** Fills the index of the member's own payments after a start, so that no payment has to wait for that. */
import { setImmediate } from 'node:timers/promises';
import type { Node } from '#contracts/node.ts';
import { indexOwnPayments } from '#reference/operations/payments/own-payments.ts';

/** The number of records that are read before other work may run. */
const SLICE_RECORDS = 256;

/** Waits until the node has checked its store, and then fills the index. It never rejects. */
export const indexInBackground = async (node: Node): Promise<void> => {
  if (!(await node.check())) return;
  let count = 0;
  try {
    for (const _ of indexOwnPayments(node)) {
      if (++count % SLICE_RECORDS === 0) await setImmediate();
    }
  } catch {
    // The store or a currency was closed, or a record is damaged. A query reads what is left, and reports any error.
  }
};
