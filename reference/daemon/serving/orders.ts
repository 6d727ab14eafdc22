/**
 * Answers `POST /review` and `POST /sign` of the control server. It calls the methods of `pay` and `refund`, and turns
 * their results into texts for the live page. An order is one such call.
 *
 * A reviewed order is idempotent, and the node stores nothing for that: a payment carries the `once` of its preview, so
 * it is refused if an equal one was signed since. An entry is refunded only once.
 */
import * as z from 'zod';
import type { Refused } from '#contracts/outcome.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { brief } from '#reference/operations/shared/phrases.ts';
import { unitText } from '#reference/operations/shared/units.ts';
import { commandsHere, withDataWords } from '#reference/terminal/commands-here.ts';
import { printable } from '#reference/terminal/printable.ts';
import type { Changes } from './changes.ts';
import type { RunMethod } from './json-rpc.ts';
import type { Failure, Order, ReviewAnswer, SignAnswer } from './page/messages.ts';

/** The method checks its parameters. */
export const orderShape: z.ZodType<Order> = z.strictObject({
  method: z.enum(['ledger.pay', 'ledger.refund']),
  params: z.record(z.string(), z.unknown()),
});

/** Any other status means `refused`. */
const STATES: { readonly [status: string]: Failure['state'] } = {
  paid_already: 'duplicate',
  refunded_already: 'duplicate',
  deadline_exceeded: 'unknown',
  node_not_running: 'unknown',
};

/**
 * The refusals that prove an order unpaid: a preview gives them only after it has found no entry that pays the order.
 */
const UNPAID = new Set([
  'key_forked',
  'key_replaced',
  'over_limit',
  'person_not_member',
  'person_replaced',
  'refunded_in_part',
  'ruled_already',
]);

/** The end of a refusal that a person can override. */
const ANYWAY = /add the word "anyway"$/;

type Preview = ResultOf<'ledger.refund.preview'> & Partial<ResultOf<'ledger.pay.preview'>>;

/** A name may come to mean another key, so the order has the DID that the person has seen. */
const pinned = ({ method, params }: Order, { did, currency, once }: Preview): Order => ({
  method,
  params: once ? { ...params, to: did, currency, once } : params,
});

export interface Orders {
  review(order: Order): Promise<ReviewAnswer>;
  sign(order: Order): Promise<SignAnswer>;
}

/** `dataWords` select the data directory of the node in a command. */
export const createOrders = (run: RunMethod, changes: Changes, dataWords: string): Orders => {
  const here = (text: string): string => printable(commandsHere(withDataWords(text, dataWords)));
  const warningsOf = (...texts: readonly (string | null | undefined)[]): readonly string[] =>
    texts.flatMap((text) => (text ? here(text) : []));

  const failureOf = ({ method, params }: Order, { status, reason }: Refused<string>): Failure => ({
    state: STATES[status] ?? 'refused',
    isUnpaid: UNPAID.has(status),
    reason: here(
      reason.replace(ANYWAY, 'choose "Review anyway"').replace(/(?<=^entry )\w{64}/, brief),
    ),
    ...(ANYWAY.test(reason) && { anyway: { method, params: { ...params, anyway: true } } }),
  });

  return {
    async review(order) {
      // The preview goes through the queue of changes, so that it runs only after an earlier request to sign has ended.
      const answer = await changes.ask(() => run(`${order.method}.preview`, order.params));
      if (!answer.ok) return failureOf(order, answer);
      const preview = answer.value as Preview;
      const { to, did, amount, note, keyWarning, forkWarning } = preview;
      const { memo, entry } = order.params;
      const review = {
        order: pinned(order, preview),
        to,
        did,
        amount,
        unit: unitText(preview),
        ...(typeof memo === 'string' && { memo: printable(memo) }),
        ...(typeof entry === 'string' && { refunds: brief(entry) }),
        notes: warningsOf(note),
        warnings: warningsOf(keyWarning, forkWarning, answer.loss?.reason),
      };
      return { state: 'ready', review };
    },
    async sign(order) {
      const answer = await run(order.method, order.params);
      if (!answer.ok) return failureOf(order, answer);
      const { id, dated, keyWarning } = answer.value as ResultOf<Order['method']>;
      return { state: 'paid', entry: brief(id), warnings: warningsOf(dated, keyWarning) };
    },
  };
};
