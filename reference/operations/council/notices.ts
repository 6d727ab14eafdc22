/**
 * Describes notices in words, and proposes them. A notice is a decision of the stewards about a new name, currency or
 * key.
 */
import type {
  CurrencyAdded,
  Decision,
  Fact,
  GivenName,
  Named,
  PromisedCredit,
  Replaced,
  Statement,
} from '#contracts/certificates.ts';
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { accepted } from '#contracts/outcome.ts';
import { listed } from '#reference/picture/sentences.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { movableOf, unmovedIn } from '../credit/unmoved.ts';
import { fingerprintOf } from '../joining/fingerprint.ts';
import { requestsIn } from '../joining/requests.ts';
import { paymentPhrases } from '../payments/in-words.ts';
import { formatAmount } from '../shared/amounts.ts';
import { linkedMembers, nameOf } from '../shared/people.ts';
import { amountsOf, notFollowed } from '../shared/units.ts';
import { callToVote } from './votes.ts';

/** What somebody with this credit may owe, in a few words. */
export const creditWords = (
  node: Node,
  { currency, baseline, cap }: PromisedCredit,
  added?: Currency,
): string => {
  const known = [...node.currencies(), ...(added ? [added] : [])];
  // A steward may name a currency that does not exist. Its amounts are then shown in minor units.
  const decimals = known.find(({ name }) => name === currency)?.decimals ?? 0;
  const amount = (units: number): string => formatAmount(BigInt(units), decimals);
  return `${amount(baseline)} ${currency}, at most ${amount(cap)}`;
};

/** A warning for the stewards if the new key has payments of its own, because two joined accounts stay one. */
const warningOf = (node: Node, account: Did): string => {
  const isDecided = node.council.replacements().some((each) => each.account === account);
  const isUsed = node.network.genesis.currencies.some(
    ({ name }) => node.history(ledgerTopic(name), account).length > 0,
  );
  return isUsed && !isDecided ? ', which has an account already: both become one for good' : '';
};

/** Another name of the account, if it has one. */
const calledElse = (node: Node, { account, name }: GivenName): string | undefined =>
  Object.entries(node.network.genesis.names).find(
    ([other, did]) => did === account && other !== name,
  )?.[0];

const namedGist = (node: Node, { names, credit }: Named): string => {
  if (!credit) {
    return someOf(
      names.map(
        (each) =>
          `${calledElse(node, each) ?? `...${each.account.slice(-8)}`} is called ${each.name}`,
      ),
    );
  }
  const [verb, each] = names.length === 1 ? ['joins', ''] : ['join', ' each'];
  // A steward who votes must see the key, because another one may have asked for this name.
  const hasRequests = requestsIn(node).size > 0;
  const people = names.map((given) => {
    const other = calledElse(node, given);
    if (other !== undefined) return `${given.name} (also called ${other})`;
    return hasRequests ? `${given.name} (${fingerprintOf(given.account)})` : given.name;
  });
  return `${someOf(people)} ${verb}, may owe ${creditWords(node, credit)}${each}`;
};

const currencyGist = (node: Node, { currency, credit }: CurrencyAdded): string => {
  const { name, shown } = currency;
  if (!credit) return `${name} is written ${shown ?? name}`;
  const written = shown === undefined ? '' : `, written ${shown}`;
  return `a new currency, ${name}${written}: each member may owe ${creditWords(node, credit, currency)}`;
};

/** What a vote for a replacement would move. A vote for the same replacement again moves what the old key has now. */
export const replacementGist = (node: Node, fact: Replaced): string => {
  const { replaces, account } = fact;
  const { genesis } = node.network;
  const balance = amountsOf(node, (topic) => movableOf(node, topic, replaces)) || '0';
  const staying = amountsOf(
    node,
    (topic) => (node.balances(topic).get(replaces) ?? 0n) - movableOf(node, topic, replaces),
  );
  const paid = genesis.currencies
    .flatMap((currency) => unmovedIn(node, currency))
    .filter(({ replacement }) => replacement.replaces === replaces)
    .flatMap(({ currency, records }) => paymentPhrases(node, currency, records));
  const unseen = notFollowed(node);
  const isAgain = node.council.keysOf(account).includes(replaces);
  return [
    ...(isAgain
      ? [`${nameOf(account, genesis)} takes over a balance of ${balance} from the replaced key`]
      : [
          factGist(node, fact),
          `The name, the credit and the balance of ${balance} move to the key with the fingerprint ${fingerprintOf(account)}, and this cannot be undone`,
        ]),
    ...(paid.length > 0
      ? [`Since the last move, the old key has paid ${listed(paid, Infinity)}`]
      : []),
    ...(staying === ''
      ? []
      : [`Another ${staying} stay with the old key, because of an undecided fork`]),
    ...(unseen.length > 0 ? [`This node does not see the balance in ${unseen.join(', ')}`] : []),
    ...(node.council.view().office.stewards.includes(replaces)
      ? ['The old key stays a steward until the stewards are named again']
      : []),
  ].join('. ');
};

const factGist = (node: Node, fact: Fact): string => {
  if ('names' in fact) return namedGist(node, fact);
  if ('currency' in fact) return currencyGist(node, fact);
  const { replaces, account } = fact;
  return `${nameOf(replaces, node.network.genesis)} goes on under the key ${account}${warningOf(node, account)}`;
};

/** What a notice says, and whether it counts; undefined for every other decision. */
export const noticeGist = (
  node: Node,
  decision: Decision,
  isCertified: boolean,
): string | undefined => {
  const notice = node.council.noticeIn(decision);
  if (!notice) return undefined;
  const { body, fact, fault } = notice;
  if (!fact) return `a notice that this version does not know: ${JSON.stringify(body)}`;
  const gist =
    'replaces' in fact && !isCertified ? replacementGist(node, fact) : factGist(node, fact);
  return fault === undefined ? gist : `${gist}. WARNING: ${fault}`;
};

/** Proposes a notice and votes for it. Gives the fact, and what `council.propose` answers. */
export const announce = async (node: Node, statement: Statement) => {
  const proposed = await node.council.announce(statement);
  if (!proposed.ok) return proposed;
  const { id, fact } = proposed.value;
  return accepted({
    fact,
    id,
    gist: factGist(node, fact),
    voted: true,
    refused: null,
    peers: linkedMembers(node).length,
    notes: callToVote(node, id),
  });
};
