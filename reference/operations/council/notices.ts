/** Notices: what they say in words, and the answer to a steward who proposes one. */
import type {
  CurrencyAdded,
  Decision,
  Fact,
  GivenName,
  Named,
  Statement,
} from '#contracts/certificates.ts';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { accepted } from '#contracts/outcome.ts';
import { fingerprintOf } from '../joining/fingerprint.ts';
import { requestsIn } from '../joining/requests.ts';
import { nameOf, someOf } from '../people.ts';
import { creditWords } from './grants.ts';
import { callToVote } from './votes.ts';

/** A warning for the stewards if the new key has payments of its own, because two joined accounts stay one. */
export const warningOf = (node: Node, account: Did): string => {
  const isDecided = node.council.replacements().some((each) => each.account === account);
  const isUsed = node.network.genesis.currencies.some(
    ({ name }) => node.history(ledgerTopic(name), account).length > 0,
  );
  return isUsed && !isDecided ? ', which has an account already: both become one for good' : '';
};

/** What an account is called without this name. */
const calledElse = (node: Node, { account, name }: GivenName): string =>
  Object.entries(node.network.genesis.names).find(
    ([other, did]) => did === account && other !== name,
  )?.[0] ?? `...${account.slice(-8)}`;

const namedGist = (node: Node, { names, credit }: Named): string => {
  if (!credit) {
    return someOf(names.map((each) => `${calledElse(node, each)} is called ${each.name}`));
  }
  const [verb, each] = names.length === 1 ? ['joins', ''] : ['join', ' each'];
  // A steward who votes must see the key, because another one may have asked for this name.
  const hasRequests = requestsIn(node).size > 0;
  const people = names.map(({ account, name }) =>
    hasRequests ? `${name} (${fingerprintOf(account)})` : name,
  );
  return `${someOf(people)} ${verb}, may owe ${creditWords(node, credit)}${each}`;
};

const currencyGist = (node: Node, { currency, credit }: CurrencyAdded): string => {
  const { name, shown } = currency;
  if (!credit) return `${name} is written ${shown ?? name}`;
  const written = shown === undefined ? '' : `, written ${shown}`;
  return `a new currency, ${name}${written}: each member may owe ${creditWords(node, credit, currency)}`;
};

const factGist = (node: Node, fact: Fact): string => {
  if ('names' in fact) return namedGist(node, fact);
  if ('currency' in fact) return currencyGist(node, fact);
  const { replaces, account } = fact;
  return `${nameOf(replaces, node.network.genesis)} goes on under the key ${account}${warningOf(node, account)}`;
};

/** What a notice says, and whether it counts; undefined for every other decision. */
export const noticeGist = (node: Node, decision: Decision): string | undefined => {
  const notice = node.council.noticeIn(decision);
  if (!notice) return undefined;
  const { body, fact, fault } = notice;
  if (!fact) return `a notice that this version does not know: ${JSON.stringify(body)}`;
  const gist = factGist(node, fact);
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
    peers: node.peers().length,
    notes: callToVote(node, id),
  });
};
