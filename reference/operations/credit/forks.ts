/** Finds the keys that have a fork in a ledger, with their state and advice for their owners and the stewards. */
import { currencyIn, ledgerTopic, type Did, type Topic } from '#contracts/identifiers.ts';
import type { ConflictView, Node } from '#contracts/node.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { isFrozenBy } from '#reference/layers/shared/freeze.ts';
import { fingerprintOf } from '../joining/fingerprint.ts';
import { isCounting } from '../payments/journal.ts';
import { nameOf } from '../shared/people.ts';

/**
 * - `frozen`: the owner has stopped the account, in any currency. Nobody should decide a fork of this key.
 * - `undecided`: the key cannot pay until the stewards choose a branch.
 * - `decided`: a checkpoint has chosen a branch. Later payments count in balances, but their payees cannot spend them.
 */
export type ForkState = 'frozen' | 'undecided' | 'decided';

export interface ForkedKey {
  readonly did: Did;
  readonly topic: Topic;
  readonly state: ForkState;
  /** The forks of the key, the earliest first. */
  readonly forks: readonly ConflictView[];
}

/** A fork on an excluded branch needs no decision. */
export const needsDecision = (node: Node, { conflict, decided }: ConflictView): boolean =>
  decided === undefined &&
  (conflict.previous === null || node.judged(conflict.previous).standing === 'stands');

/** One item for each key and each currency in which it has a fork. */
export const forkedKeys = (node: Node): readonly ForkedKey[] => {
  const all = node.network.genesis.currencies
    .map(({ name }) => ledgerTopic(name))
    .filter((topic) => node.knowledge(topic).forked().length > 0)
    .flatMap((topic) => node.conflicts(topic));
  const frozen = new Set(all.filter(isFrozenBy).map(({ conflict }) => conflict.author));
  const chains = new Map<string, ConflictView[]>();
  for (const fork of all) {
    const chain = `${fork.conflict.topic} ${fork.conflict.author}`;
    chains.getOrInsert(chain, []).push(fork);
  }
  return [...chains.values()].map((forks) => {
    forks.sort((one, other) => one.records[0]!.sequence - other.records[0]!.sequence);
    const { author: did, topic } = forks[0]!.conflict;
    const state = forks.some((each) => needsDecision(node, each)) ? 'undecided' : 'decided';
    return { did, topic, forks, state: frozen.has(did) ? 'frozen' : state };
  });
};

/** The entries that count only until the stewards decide their fork. No other checkpoint can settle them. */
export const contestedIn = (node: Node, topic: Topic): readonly SignedRecord[] =>
  node
    .conflicts(topic)
    .flatMap(({ decided, records }) => (decided === undefined ? records : []))
    .filter(({ id }) => isCounting(node.judged(id)));

export const frozenKeys = (node: Node): ReadonlySet<Did> =>
  new Set(forkedKeys(node).flatMap(({ did, state }) => (state === 'frozen' ? did : [])));

/** The forked keys that the stewards have not replaced. */
export const keysToReplace = (node: Node): readonly ForkedKey[] => {
  const forked = forkedKeys(node);
  if (forked.length === 0) return [];
  const replaced = new Set(node.council.replacements().map(({ replaces }) => replaces));
  return forked.filter(({ did }) => !replaced.has(did));
};

export const replaceCommand = (did: Did): string =>
  `npm run node council propose replace ${did} by NEW`;

/** A forked key as the answers of methods show it. */
export const forkView = (node: Node, { did, topic, state }: ForkedKey) => ({
  name: nameOf(did, node.network.genesis),
  did,
  currency: currencyIn(topic),
  state,
});
export type ForkView = ReturnType<typeof forkView>;

const ownAdvice = ({ did, topic, state }: ForkedKey): string => {
  const currency = currencyIn(topic);
  const cause = {
    frozen: 'this account is frozen, so nobody could spend what this key pays',
    undecided: `this key has a fork, so it cannot pay ${currency} until the stewards decide`,
    decided: `this key has a fork, so nobody can spend the ${currency} that it pays, unless the stewards grant the amount`,
  }[state];
  return state === 'undecided'
    ? `${cause}. After that, get the key replaced. To see the fork: npm run node ledger conflicts`
    : `${cause}. Make a new key with "npm run node join INVITATION data DIR", and ask a steward: ${replaceCommand(did)}`;
};

/**
 * Returns advice for the owner of this node's key, if the stewards have replaced that key. Unless the account is
 * frozen, the advice includes the command that freezes it. The caller shows the command after the text.
 */
export const replacedAdvice = (node: Node): { text: string; command?: string } | undefined => {
  const successor = node.council.successorOf(node.did);
  if (successor === undefined) return undefined;
  const text = `the stewards have replaced this key, so it pays no more. Pay from the data directory of your new key, whose fingerprint is ${fingerprintOf(successor)}. If that key is not yours, tell the stewards at once.`;
  return frozenKeys(node).has(node.did)
    ? { text }
    : {
        text: `${text} Somebody may have copied the old key, so freeze it:`,
        command: 'npm run node freeze account',
      };
};

/**
 * Returns the `keyWarning` field for the answer of a method. It is set if this node's key is replaced or has a fork.
 * With `only`, forks in other topics are ignored.
 */
export const keyWarningOf = (node: Node, only?: Topic): { keyWarning?: string } => {
  const replaced = replacedAdvice(node);
  if (replaced) return { keyWarning: [replaced.text, replaced.command].join(' ').trimEnd() };
  const own = forkedKeys(node).filter(
    ({ did, topic }) => did === node.did && topic === (only ?? topic),
  );
  const first = own.find(({ state }) => state === 'undecided') ?? own[0];
  return first ? { keyWarning: ownAdvice(first) } : {};
};

/** Refuses every payment of a replaced key. */
export const refusalIfReplaced = (node: Node): Refused<'key_replaced'> | undefined =>
  node.council.successorOf(node.did) && refused('key_replaced', keyWarningOf(node).keyWarning!);

/** Whether this node's key has forks and still signs payments, because all of them are decided. */
export const paysUnspendably = (node: Node, topic: Topic): boolean => {
  const own = node.conflicts(topic).filter(({ conflict }) => conflict.author === node.did);
  const areDecided = own.length > 0 && own.every(({ decided }) => decided !== undefined);
  return areDecided && node.council.successorOf(node.did) === undefined;
};

/** Refuses a payment that its payee could not spend. The payer can overrule this. */
export const refusalIfUnspendable = (
  node: Node,
  topic: Topic,
): Refused<'key_forked'> | undefined =>
  paysUnspendably(node, topic)
    ? refused(
        'key_forked',
        `this key has a fork, so the payee could not spend the ${currencyIn(topic)}. Get the key replaced: "npm run node status" shows how. To pay with this key, add the word "anyway"`,
      )
    : undefined;

/** Whether this node's key signs no payments, because one of its forks is not decided. */
export const isStoppedByFork = (node: Node, topic: Topic): boolean =>
  node.knowledge(topic).forked().includes(node.did) &&
  node
    .conflicts(topic)
    .some(({ conflict, decided }) => conflict.author === node.did && decided === undefined);
