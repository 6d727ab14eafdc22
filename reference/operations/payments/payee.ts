/** Finds the account that a person means to pay, and refuses one that is probably a mistake. */
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { accepted, refused, type Outcome, type Refused } from '#contracts/outcome.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { plainName } from '#reference/layers/shared/names/names.ts';
import { replacedAlready } from '../council/replacements.ts';
import { accountsOf, knownTo } from '../shared/accounts.ts';
import { who } from '../shared/method.ts';
import { nameOf, personNamed } from '../shared/people.ts';
import type { PersonStatus } from '../shared/resolve-person.ts';

export interface Payee {
  readonly did: Did;
  /** A line for the person who pays, if there is something to know. */
  readonly note?: string;
}

/** Finds a payee. `isMeant`: the person has confirmed an account that would be refused. */
export type FindPayee = (
  typed: string,
  isMeant: boolean,
) => Outcome<Payee, PersonStatus | 'person_self' | 'person_replaced' | 'person_not_member'>;

/** Refuses a payee that is no member. Such a key may belong to nobody, and its node would not see the payment. */
export const refusalIfNoMember = (
  node: Node,
  did: Did,
): Refused<'person_replaced' | 'person_not_member'> | undefined => {
  const replaced = replacedAlready(node, did);
  if (replaced) {
    return refused(replaced.status, `${replaced.reason}. Pay that one, or add the word "anyway"`);
  }
  const membership = node.membership(did);
  if (membership === 'member') return undefined;
  const cause =
    membership === 'frozen'
      ? 'has frozen the account, and cannot spend a payment. Wait until the stewards have replaced that key'
      : 'is no member, as far as this node knows. Check the DID and wait for its admission';
  const name = nameOf(did, node.network.genesis);
  return refused('person_not_member', `${name} ${cause}, or add the word "anyway"`);
};

/**
 * Makes a `FindPayee`. Call this once for each request, because a list has thousands of payees, and they are compared
 * with all accounts.
 */
export const createFindPayee = (node: Node): FindPayee => {
  const accounts = accountsOf(node);
  const known = new Set(knownTo(node, accounts));
  return (typed, isMeant) => {
    const to = who(node, typed, isMeant, () => known);
    if (!to.ok) {
      return to.status === 'person_similar'
        ? refused(to.status, `${to.reason}. If you mean the new one, add the word "anyway"`)
        : to;
    }
    const did = to.value;
    if (did === node.did) {
      return refused(
        'person_self',
        `${asTyped(typed)} is this node itself: nobody owes themselves`,
      );
    }
    // Two new accounts of one list may be one account with a typing mistake.
    if (!isMeant) known.add(did);
    const refusal = isMeant ? undefined : refusalIfNoMember(node, did);
    if (refusal) return refusal;
    if (accounts.has(did)) return accepted({ did });
    const note = `${nameOf(did, node.network.genesis)} is new here: nobody has paid this account before`;
    return accepted({ did, note });
  };
};

/** The account that a text names, if any. Most texts name nobody, so it looks for no typing mistake in a name. */
export type FindMember = (text: string) => Did | undefined;

/** Makes a `FindMember`. Call this once for each request. */
export const createFindMember = (node: Node): FindMember => {
  const { genesis } = node.network;
  const known = knownTo(node);
  return (text) => {
    if (!/^(?:did:key:|\.{3}|…)\w{8}/u.test(text)) {
      return personNamed(text, genesis) ?? personNamed(plainName(text) ?? '', genesis);
    }
    const found = who(node, text, true, () => known);
    return found.ok ? found.value : undefined;
  };
};
