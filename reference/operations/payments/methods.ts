/** The methods of a node that make payments, and that list balances and past payments. */
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { obstaclesIn } from '../credit/shortfalls.ts';
import { notServedView } from '../joining/not-served.ts';
import { formatAmount, limitOf } from '../shared/amounts.ts';
import { change, currencyOf, inCurrency, method, ok, type InCurrency } from '../shared/method.ts';
import { membersOf, nameOf } from '../shared/people.ts';
import { unitOf } from '../shared/units.ts';
import { feed, feedParams } from './feed.ts';
import { history, journal, page, period } from './history.ts';
import { checkList, paymentList } from './list/check.ts';
import { payBatch, paymentBatch } from './list/pay.ts';
import { settle, settlement } from './list/settle.ts';
import { othersThan } from './others.ts';
import { pay, payment, previewPayment } from './pay.ts';

const balancesIn = (node: Node, asked: InCurrency) => {
  const found = currencyOf(node, asked.currency);
  if (!found.ok) return found;
  const { topic, decimals } = found.value;
  const booked = node.balances(topic);
  const balances = node.shownBalances?.(topic) ?? booked;
  const rowOf = (did: Did) => {
    const balance = balances.get(did) ?? 0n;
    return {
      name: nameOf(did, node.network.genesis),
      did,
      balance: formatAmount(balance, decimals, true),
      limit: formatAmount(limitOf(node.credit(topic, did), booked.get(did) ?? 0n), decimals),
    };
  };
  const sum = [...balances.values()].reduce((total, balance) => total + balance, 0n);
  return ok({
    ...unitOf(found.value),
    /** Programs wait for an account to appear here: that is when the first entry names it. */
    accounts: [...balances.keys()].map(rowOf),
    /** Members whom no entry names. */
    idle: [...membersOf(node)].filter((did) => !balances.has(did)).map(rowOf),
    sum: formatAmount(sum, decimals),
    ...obstaclesIn(node, [found.value]),
    ...notServedView(node),
    others: othersThan(node, asked.currency).map((each) => ({ ...unitOf(each) })),
  });
};

export const paymentMethods = {
  'ledger.pay': change('pays an account for a service', payment, pay),
  'ledger.pay.preview': method(
    'only checks a payment; pass its `once` to `ledger.pay`, so that a retry cannot pay twice',
    payment,
    previewPayment,
  ),
  'ledger.pay.check': method(
    'checks a list of payments as `pay from` does, and pays nothing; `days` has no effect',
    paymentList,
    checkList,
  ),
  'ledger.pay.list': change(
    'pays a batch of the payments that `ledger.pay.check` checked',
    paymentBatch,
    payBatch,
  ),
  'ledger.pay.settle': change('marks doubtful lines of a list as already paid', settlement, settle),
  'ledger.balance': method('lists the balance and limit of each account', inCurrency, balancesIn),
  'ledger.history': method(
    'lists the entries of one account, oldest first; paging with `after` misses late arrivals',
    page,
    history,
  ),
  'ledger.feed': method(
    'lists what is new or changed for one account, in the order of arrival',
    feedParams,
    feed,
  ),
  'ledger.journal': method(
    'lists entries and rulings, also of all accounts or of a period',
    period,
    journal,
  ),
};
