/**
 * Explains why this node cannot pay: rewrites the ledger's refusals with amounts as people write them, and adds the
 * cause and what to do.
 */
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import { newcomerView, requestsIn } from '../joining/requests.ts';
import { formatAmount } from '../shared/amounts.ts';
import { nameOf } from '../shared/people.ts';
import { unitOf, unitText } from '../shared/units.ts';
import { shortfallText } from './advice.ts';
import { forkedKeys, keysToReplace, keyWarningOf, paysUnspendably } from './forks.ts';
import { hasUndecidedPayment } from './gaps.ts';
import { max } from './leases.ts';
import { shortfallsIn } from './shortfalls.ts';

const undecidedTexts = (node: Node, { name }: Currency): readonly string[] =>
  forkedKeys(node)
    .filter((key) => key.topic === ledgerTopic(name) && hasUndecidedPayment(node, key, node.did))
    .map(({ did, state }) => {
      const why = state === 'frozen' ? 'that account is frozen' : 'its fork is undecided';
      return `You cannot spend a payment from the key of ${nameOf(did, node.network.genesis)}, because ${why}`;
    });

const UNADMITTED =
  'No admission has reached this node yet, so it gets no payments that others make to you';

/** Advice on how to get credit, for an account that may owe nothing. */
const wayToCredit = (node: Node, { name }: Currency): string => {
  const { newcomer } = newcomerView(node);
  // Without a peer, a node cannot know whether its key was admitted.
  const unlessMember =
    newcomer && node.peers().length === 0
      ? ', unless you are a member already: then "npm run node sync" fetches your admission'
      : '';
  if (newcomer && requestsIn(node).has(node.did)) {
    return `${UNADMITTED}. Ask a steward to type "npm run node council propose member ${newcomer.fingerprint}"${unlessMember}`;
  }
  const isNamed = Object.values(node.network.genesis.names).includes(node.did);
  const wish = node.council.wasLent(node.did, name)
    ? `grant ${node.did} ${name} baseline AMOUNT`
    : isNamed
      ? `grant ${node.did} ${name}`
      : `member ${node.did} name NAME`;
  const advice = `Ask a steward to type "npm run node council propose ${wish}"${unlessMember}`;
  return newcomer ? `${UNADMITTED}. ${advice}` : advice;
};

/** Why the account cannot pay this amount. */
export const overLimit = (node: Node, currency: Currency, amount: bigint): string => {
  const topic = ledgerTopic(currency.name);
  const text = (units: bigint): string => formatAmount(units, currency.decimals);
  const balance = node.balances(topic).get(node.did) ?? 0n;
  const credit = node.credit(topic, node.did);
  const spendable = credit.balance + credit.limit;
  const shortfall = shortfallsIn(node, currency).find(({ did }) => did === node.did);
  const causes = [
    ...undecidedTexts(node, currency),
    ...(shortfall ? [`You are ${shortfallText(shortfall, false)}`] : []),
  ];
  const has = `your balance is ${text(balance)} ${unitText(unitOf(currency))}`;
  return [
    spendable < balance
      ? `${has}, but you can spend only ${text(max(0n, spendable))}`
      : `${has} and would be ${text(balance - amount)}; you may owe ${text(spendable - balance)} at most`,
    ...(causes.length === 0 && spendable === balance ? [wayToCredit(node, currency)] : causes),
  ].join('. ');
};

/**
 * Adds advice to a refusal that is about the key. The node advises to decide every fork, which is wrong for a freeze, a
 * replaced key, or a fork on an excluded branch.
 */
export const explainKey = <Status extends string>(
  node: Node,
  topic: Topic,
  refusal: Refused<Status>,
): Refused<Status> => {
  if (refusal.status === 'key_replaced')
    return refused(refusal.status, keyWarningOf(node).keyWarning!);
  if (refusal.status !== 'sequence_conflict' || paysUnspendably(node, topic)) return refusal;
  const isToDecide = keysToReplace(node).some(
    (key) => key.did === node.did && key.topic === topic && key.state === 'undecided',
  );
  const { keyWarning } = keyWarningOf(node, topic);
  return isToDecide || keyWarning === undefined ? refusal : refused(refusal.status, keyWarning);
};

/** The refusal of an entry that costs this amount, with a reason for people. The status stays. */
export const explainRefusal = <Status extends string>(
  node: Node,
  currency: Currency,
  amount: bigint,
  refusal: Refused<Status>,
): Refused<Status> =>
  refusal.status === 'over_limit'
    ? refused(refusal.status, overLimit(node, currency, amount))
    : explainKey(node, ledgerTopic(currency.name), refusal);
