/**
 * Finds shortfalls: accounts that can spend less than their balance and their grants promise. Each comes with its cause
 * and the grant that repairs it.
 */
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { isFreeze } from '#reference/layers/shared/freeze.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { formatAmount } from '../shared/amounts.ts';
import { nameOf } from '../shared/people.ts';
import { short } from '../shared/phrases.ts';
import { unitOf, type Unit } from '../shared/units.ts';
import { cureOf, inheritedFrom, type Cover } from './cure.ts';
import { forkedKeys, forkView, keysToReplace, type ForkView } from './forks.ts';
import { gapChangesIn, type Cause, type CausedChange } from './gaps.ts';
import { creditLinesIn, NO_END, type Terms } from './leases.ts';
import { unmovedFor, unmovedViews, type UnmovedView } from './unmoved.ts';

export type Shortfall = Pick<Unit, keyof Unit> & {
  readonly name: string;
  readonly did: Did;
  /** How much less the account can spend than it should. */
  readonly amount: string;
  /** What the credit check ignores, in words. */
  readonly cause: string;
  /** What a steward types. Null while the account's own key is stopped, or its replacement is not finished. */
  readonly command: string | null;
};

const causeText = (node: Node, cause: Cause): string => {
  if (cause === 'ruling') return 'a ruling of the stewards';
  if (cause === 'replacement') return 'the balance that came from the replaced key';
  const event = cause.forks[0]!.records.some(isFreeze) ? 'the freeze' : 'a fork';
  return `what ${nameOf(cause.did, node.network.genesis)} has paid since ${event} of that key`;
};

/**
 * The command that votes for an open proposal with this grant, or else proposes it. It uses the DID, which unlike a
 * name cannot be mistaken for an option.
 */
const grantCommand = (node: Node, { name, decimals }: Currency, did: Did, terms: Terms): string => {
  const open = node.council.view().open.find(({ record }) => {
    const { decision } = record.body;
    const [grant, ...others] = decision.kind === 'grant' ? decision.grants : [];
    return (
      others.length === 0 &&
      grant?.account === did &&
      grant.currency === name &&
      BigInt(grant.baseline) === terms.baseline &&
      BigInt(grant.cap) === terms.cap &&
      grant.untilSequence === terms.untilSequence
    );
  });
  if (open) return `npm run node council vote ${short(open.record.id)}`;
  const [baseline, cap] = [terms.baseline, terms.cap].map((each) => formatAmount(each, decimals));
  const until = terms.untilSequence === NO_END ? '' : ` until ${terms.untilSequence}`;
  return `npm run node council propose grant ${did} ${name} baseline ${baseline} cap ${cap}${until}`;
};

export const shortfallsIn = (node: Node, currency: Currency): readonly Shortfall[] => {
  const forked = forkedKeys(node);
  const changes = gapChangesIn(node, ledgerTopic(currency.name), forked);
  if (changes.size === 0) return [];
  const lineOf = creditLinesIn(node, currency.name);
  const changesOf = (did: Did): readonly CausedChange[] => changes.get(did) ?? [];
  const historyOf = (did: Did) => ({ ...lineOf(did), changes: changesOf(did) });
  const replacements = node.council.replacements();

  const commandFor = (did: Did, terms: Terms): string | null => {
    // A grant by hand would end the replacement.
    if (replacements.some(({ account, step }) => account === did && step !== 'done')) return null;
    const isStopped = forked.some((key) => key.did === did && key.state !== 'decided');
    return isStopped ? null : grantCommand(node, currency, did, terms);
  };

  const accounts = new Set([...changes.keys(), ...replacements.map(({ account }) => account)]);
  for (const { replaces } of replacements) accounts.delete(replaces);
  return [...accounts].flatMap((did) => {
    const keys = node.council.keysOf(did);
    const losses = keys
      .flatMap(changesOf)
      .filter(({ amount, cause }) => amount > 0n && cause !== 'replacement');
    // Without a loss, the grant of the replacement has all the credit of the old keys.
    const inherited = (losses.length > 0 ? keys.slice(1) : []).reduceRight<readonly Cover[]>(
      (covers, old) => inheritedFrom(historyOf(old), covers),
      [],
    );
    const cure = cureOf(historyOf(did), inherited);
    if (!cure) return [];
    const causes = new Set((losses.length > 0 ? losses : changesOf(did)).map(({ cause }) => cause));
    return {
      name: nameOf(did, node.network.genesis),
      did,
      amount: formatAmount(cure.missing, currency.decimals),
      ...unitOf(currency),
      cause: someOf([...causes].map((cause) => causeText(node, cause))),
      command: commandFor(did, cure.terms),
    };
  });
};

/** Why balances cannot be spent, or are not where they belong. */
export type Obstacles = {
  readonly forks: readonly ForkView[];
  readonly shortfalls: readonly Shortfall[];
  readonly unmoved: readonly UnmovedView[];
};

/** The obstacles in these currencies, by default in all that the node follows. */
export const obstaclesIn = (
  node: Node,
  currencies = node.network.genesis.currencies,
): Obstacles => ({
  forks: keysToReplace(node)
    .map((key) => forkView(node, key))
    .filter(({ currency }) => currencies.some(({ name }) => name === currency)),
  shortfalls: currencies.flatMap((currency) => shortfallsIn(node, currency)),
  unmoved: unmovedViews(node, unmovedFor(node, currencies)),
});
