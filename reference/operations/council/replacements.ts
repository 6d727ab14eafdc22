/**
 * The stewards' proposal to replace a lost or stolen key, and the texts about replacements: who continues under which
 * key, and what is left to do.
 */
import * as z from 'zod';
import type { Decision, ReplacementView } from '#contracts/certificates.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import { movableOf } from '../credit/unmoved.ts';
import { similarTo } from '../shared/accounts.ts';
import { ok, person } from '../shared/method.ts';
import { nameOf } from '../shared/people.ts';
import { short } from '../shared/phrases.ts';
import { amountsOf, notFollowed } from '../shared/units.ts';
import { keyOf } from './member.ts';
import { announce, replacementGist } from './notices.ts';

export const replaceWish = z.strictObject({
  kind: z.literal('replace'),
  replaces: person,
  account: person,
  anyway: z.boolean().optional(),
});

/** Whether an account is stopped by a fork that nobody has decided. */
const isFrozen = (node: Node, topic: Topic, account: Did): boolean =>
  node
    .conflicts(topic)
    .some(({ conflict, decided }) => conflict.author === account && decided === undefined);

/** The amounts that an account can still spend, as text. */
const spendable = (node: Node, account: Did): string =>
  amountsOf(node, (topic) => {
    const { balance, limit } = node.credit(topic, account);
    return balance + limit > 0n && !isFrozen(node, topic, account) ? balance + limit : 0n;
  });

/** In an added currency, only nodes that follow it can work out what moves. */
const elsewhere = (node: Node, isAlone: boolean): readonly string[] =>
  notFollowed(node).map((currency) =>
    isAlone
      ? `this node does not follow ${currency}, so balance and credit in ${currency} stay with the old key. To move them: "npm run node currencies follow ${currency}", and when its entries are here, this command again`
      : `this node does not follow ${currency}: the nodes of stewards who follow it move balance and credit there`,
  );

export const replace = async (node: Node, asked: z.infer<typeof replaceWish>) => {
  const replaces = keyOf(node, asked.replaces);
  if (!replaces.ok) return replaces;
  // A known DID with a wrong character is replaced by a similar one. A DID that is similar to another one is a mistake.
  const isMended = similarTo(asked.account.trim(), [replaces.value]) !== undefined;
  const account = keyOf(node, asked.account, isMended);
  if (!account.ok) return account;
  // If the key was already replaced, its name leads to the new key, so the old key is looked up here.
  const [, before] = node.council.keysOf(account.value);
  const old = replaces.value === account.value && before ? before : replaces.value;
  const fact = { replaces: old, account: account.value };
  const gist = replacementGist(node, fact);
  const proposed = await announce(node, fact);
  if (!proposed.ok) return proposed;
  const { fact: _, ...answer } = proposed.value;
  const { stewards } = node.council.view().office;
  const amount = spendable(node, old);
  const isDone = node.council
    .replacements()
    .some((each) => each.id === answer.id && each.step === 'done');
  return ok({
    ...answer,
    gist,
    limits: [],
    notes: [
      ...answer.notes,
      isDone
        ? 'name, balance and credit belong to the new key now'
        : 'when enough stewards have voted, their nodes move the balance and the credit: see "npm run node council status"',
      ...elsewhere(node, stewards.length === 1),
      ...(amount === ''
        ? []
        : [`nobody can close the old key: a person who finds it can spend ${amount} once more`]),
      ...(stewards.includes(old)
        ? [
            `the old key is still a steward. ${isDone ? 'To' : 'Wait until the replacement is certified. Then, to'} name the new one: npm run node council propose stewards WHO,... quorum N`,
          ]
        : []),
    ],
  });
};

/**
 * Describes a replacement. `left` is the balance that the old key still has, because it arrived later or because a
 * manual grant ended the replacement early. `movable` is the part of it that the same proposal would move.
 */
export const replacementView = (
  node: Node,
  { replaces, account, number, step }: ReplacementView,
) => ({
  name: nameOf(replaces, node.network.genesis),
  replaces,
  account,
  number,
  step,
  left:
    step === 'done'
      ? amountsOf(node, (topic) => node.balances(topic).get(replaces) ?? 0n) || null
      : null,
  movable:
    step === 'done' && node.council.successorOf(account) === undefined
      ? amountsOf(node, (topic) => movableOf(node, topic, replaces)) || null
      : null,
});

/**
 * Names the old key in a list of stewards: one that is replaced, or whose replacement is proposed. Otherwise undefined.
 */
export const oldKeyIn = (node: Node, decision: Decision): string | undefined => {
  if (decision.kind !== 'stewards') return undefined;
  const { genesis } = node.network;
  const [open] = node.council.openReplacements(decision);
  const done = node.council
    .replacements()
    .find(({ replaces }) => decision.stewards.includes(replaces));
  if (done)
    return `certificate ${done.number} has replaced the old key of ${nameOf(done.account, genesis)}`;
  return (
    open && `proposal ${short(open.id)} replaces the old key of ${nameOf(open.replaces, genesis)}`
  );
};

/**
 * Refuses a list of stewards that overrules an open replacement by removing its supporters, because the key may really
 * be lost. With `anyway`, the callers skip this check.
 */
export const unconfirmedList = (
  node: Node,
  decision: Decision,
): Refused<'decision_invalid'> | undefined => {
  const open = node.council.openReplacements(decision);
  return open.length > 0 && open.every(({ isOverruled }) => isOverruled)
    ? refused(
        'decision_invalid',
        `${oldKeyIn(node, decision)}, and the list has that key. Ask its owner. If the key is neither lost nor stolen, add "anyway"`,
      )
    : undefined;
};

/** Why nothing should be paid to a key; undefined if it was not replaced. */
export const replacedAlready = (node: Node, did: Did): Refused<'person_replaced'> | undefined => {
  const found = node.council.replacements().find(({ replaces }) => replaces === did);
  if (!found) return undefined;
  const { genesis } = node.network;
  return refused(
    'person_replaced',
    `the stewards replaced this key: ${nameOf(found.account, genesis)} goes on as ${found.account}`,
  );
};
