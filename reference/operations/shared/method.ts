/** The type of a node's methods, and the parameters and helpers that several methods share. */
import * as z from 'zod';
import { ledgerTopic, type Did, type Json } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused, type Accepted, type Outcome, type Refused } from '#contracts/outcome.ts';
import { MEMO_BYTES_MAX } from '#contracts/records.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { currencyMeant, currencyNamed } from '#reference/layers/shared/names/currency.ts';
import { listed } from '#reference/terminal/lists.ts';
import { knownTo } from './accounts.ts';
import type { Loss } from './loss.ts';
import { personNamed } from './people.ts';
import { resolvePerson, type PersonStatus } from './resolve-person.ts';

/**
 * An answer is JSON, with `loss` if the node lacks records. A refusal carries a status, of the method's own or of the
 * ledger's.
 */
export type MethodAnswer<Value = Json, Status extends string = string> =
  (Accepted<Value> & { readonly loss?: Loss }) | Refused<Status>;

/**
 * An operation that can be called on a node. Its parameters are checked before it runs. Its possible answers are part
 * of its type, so that the code that prints an answer knows every field.
 */
export interface Method<
  Params extends z.ZodType = z.ZodType,
  Given extends MethodAnswer = MethodAnswer,
> {
  readonly summary: string;
  readonly params: Params;
  /** Whether the method changes something. A running node runs such methods one at a time. */
  readonly changes: boolean;
  run(node: Node, params: z.output<Params>): Given | Promise<Given>;
}

/** Defines a method that only reads. */
export const method = <Params extends z.ZodType, Given extends MethodAnswer>(
  summary: string,
  params: Params,
  run: Method<Params, Given>['run'],
): Method<Params, Given> => ({ summary, params, changes: false, run });

/** Defines a method that changes something. */
export const change = <Params extends z.ZodType, Given extends MethodAnswer>(
  summary: string,
  params: Params,
  run: Method<Params, Given>['run'],
): Method<Params, Given> => ({ summary, params, changes: true, run });

/** The name of a currency. If it is missing, the first currency of the network is meant. */
export const currency = z.string().max(64).optional();
export const person = z
  .string()
  .min(1, 'expected a name or a DID')
  .max(128, 'expected a name or a DID');
/** A memo that fits into a record. A longer one would be signed and then refused by every node. */
export const memo = z
  .string()
  .refine((text) => Buffer.byteLength(text) <= MEMO_BYTES_MAX, `at most ${MEMO_BYTES_MAX} bytes`)
  .refine((text) => !/\p{Surrogate}/u.test(text), 'half of a surrogate pair has no UTF-8');
export const none = z.strictObject({});
export const inCurrency = z.strictObject({ currency });
export type InCurrency = z.infer<typeof inCurrency>;

export const ok = <Value extends Json>(value: Value): Accepted<Value> => ({ ok: true, value });

/**
 * The currency that was typed, as its code, as people write it or in the singular; the first of the network if none was.
 * `find` searches all currencies, so that the name of one that this node has left is not taken for a singular.
 */
export const currencyOf = (node: Node, typed: string | undefined, find = currencyMeant) => {
  const { currencies } = node.network.genesis;
  const meant =
    typed === undefined
      ? currencies[0]
      : (currencyNamed(currencies, typed) ?? find(node.currencies(), typed));
  const found = currencies.find(({ name }) => name === meant?.name);
  if (found) return { ok: true, value: { ...found, topic: ledgerTopic(found.name) } } as const;
  if (meant) {
    return refused(
      'currency_unknown',
      `this node does not follow ${meant.name}: type "npm run node currencies follow ${meant.name}"`,
    );
  }
  const names = currencies.map(({ name, shown }) =>
    shown === undefined ? name : `${name} (${shown})`,
  );
  return refused(
    'currency_unknown',
    `expected one of ${names.join(', ')}, got ${asTyped(typed ?? '')}`,
  );
};

/**
 * Finds the DID for a name, a DID, or the beginning or end of one. `isMeant` is true if the person has confirmed a DID
 * that differs from a known one in a character or two. A request with many people passes `known`, so that the set is
 * made once.
 */
export const who = (
  node: Node,
  typed: string,
  isMeant = false,
  known = () => knownTo(node),
): Outcome<Did, PersonStatus> =>
  resolvePerson(typed, {
    genesis: node.network.genesis,
    isDid: node.isDid,
    known,
    isMeant,
    isUnlinked: node.council.certificates().length === 0 && node.peers().length === 0,
  });

/** An item of a list of people. It can be the whole list, see `peopleIn`. */
export const people = z
  .string()
  .min(1, 'expected a name or a DID')
  .max(8_192, 'expected a name or a DID');

/**
 * The people of a list, each as typed. If PowerShell has removed the commas of a list, it arrives as one text. The node
 * splits it, because a command does not know which names have spaces. A text with more than `max` people stays whole.
 * `isOther` accepts further ways to name a person.
 */
export const peopleIn = (
  node: Node,
  typed: readonly string[],
  max = Infinity,
  isOther: (text: string) => boolean = () => false,
): readonly string[] => {
  const [text = ''] = typed;
  if (typed.length !== 1 || who(node, text).ok) return typed;
  const isPerson = (each: string): boolean =>
    /^(?:did:|\.{3}|…)\S+$/.test(each) ||
    personNamed(each, node.network.genesis) !== undefined ||
    isOther(each);
  const items = listed(text, isPerson);
  return items.length <= max ? items : typed;
};

/** Returns a refusal if the node is not running, for methods that need the network. */
export const notRunning = (node: Node): Refused<'node_not_running'> | undefined =>
  node.address === undefined
    ? refused('node_not_running', 'the node is not running: start it with "npm run node start"')
    : undefined;
