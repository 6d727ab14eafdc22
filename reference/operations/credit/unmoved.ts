/**
 * Finds unmoved payments. When the stewards replace a key, its balance moves to the new key. A payment of the old key
 * is _unmoved_ if the moved balance does not include it.
 *
 * Such a payment counts, because no verdict depends on a replacement, and its debt stays with the old key. The moved
 * balance is that of the entries which were settled before the move. So the order of the certificates decides, and the
 * date of an entry does not: its author can write any date.
 */
import type { ReplacementView } from '#contracts/certificates.ts';
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic, type Did, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { netsOf, type EntryBody, type SignedRecord } from '#contracts/records.ts';
import { movesBalance } from '#reference/layers/council/replacements.ts';
import { REMINDED_NUMBERS } from '../council/votes.ts';
import { paidBy } from '../payments/in-words.ts';
import { isCounting, rulingsIn } from '../payments/journal.ts';
import { formatAmount } from '../shared/amounts.ts';
import { nameOf } from '../shared/people.ts';
import { unitOf, type Unit } from '../shared/units.ts';
import { contestedIn, keyWarningOf } from './forks.ts';
import { idsFrom, settledBefore } from './settled.ts';

/** The part of a key's balance that a replacement would move now: all but the entries of undecided forks. */
export const movableOf = (node: Node, topic: Topic, key: Did): bigint =>
  contestedIn(node, topic)
    .filter(({ kind }) => kind === 'icn/entry/1')
    .reduce(
      (rest, { body }) => rest - (netsOf((body as EntryBody).accounts).get(key) ?? 0n),
      node.balances(topic).get(key) ?? 0n,
    );

/** The unmoved payments of one key in one currency. */
export interface Unmoved {
  readonly replacement: ReplacementView;
  readonly currency: Currency;
  /** The payments. There is at least one. */
  readonly records: readonly SignedRecord[];
}

/**
 * The number of the certificate that has moved the balance in a currency, or is due to. A balance of 0 needs no ruling,
 * so then it is the grant that ends the replacement. The result is undefined while a checkpoint is still to come,
 * because that will settle all known payments.
 */
const movedAt = (
  node: Node,
  { replaces, account, number, step }: ReplacementView,
  { name }: Currency,
): number | undefined => {
  const moving = rulingsIn(node, ledgerTopic(name)).find(
    ({ record, ruling }) =>
      record.body.number > number &&
      movesBalance(ruling) &&
      ruling.accounts.every((line) => line.account === replaces || line.account === account),
  );
  if (moving) return moving.record.body.number;
  // In an added currency, the checkpoint may still wait for entries when the grant is accepted.
  if (node.currencies().some((each) => each.name === name && each.hindrance)) return undefined;
  const founding = node.currencies().flatMap((each) => (each.isFounding ? each.name : []));
  const together = founding.includes(name) ? founding : [name];
  const { accepted } = node.council.view();
  const ending = node.council
    .certificates()
    .slice(number, accepted)
    .map(({ proposal }) => proposal.body)
    .find(
      ({ decision }) =>
        decision.kind === 'grant' &&
        decision.grants.every(
          (each) => each.account === account && together.includes(each.currency),
        ),
    );
  // The founding currencies have their checkpoint first, and the move will not wait for another one.
  const isFixed = step === 'done' || (step !== 'settles_entries' && founding.includes(name));
  return ending?.number ?? (isFixed ? accepted + 1 : undefined);
};

/** The unmoved payments in a currency, without those that a certificate before the number `since` has settled. */
export const unmovedIn = (node: Node, currency: Currency, since = 0): readonly Unmoved[] =>
  node.council.replacements().flatMap((replacement) => {
    const number = movedAt(node, replacement, currency);
    if (number === undefined) return [];
    const topic = ledgerTopic(currency.name);
    const settled = settledBefore(node, topic, replacement.replaces, Math.max(number, since));
    const records = idsFrom(node, topic, replacement.replaces, settled + 1)
      .map((id) => node.judged(id))
      .flatMap((row) => (isCounting(row) && paidBy(row.record).length > 0 ? row.record : []));
    return records.length > 0 ? { replacement, currency, records } : [];
  });

export const unmovedIds = (node: Node, currency: Currency): ReadonlySet<RecordId> =>
  new Set(unmovedIn(node, currency).flatMap(({ records }) => records.map(({ id }) => id)));

/**
 * The unmoved payments of which this node's member is reminded: those to her and those of her old key, and all of them
 * if she is a steward. The stewards may leave a thief's debt where it is for good, so the reminder of a settled payment
 * ends after some certificates. Its note in the history stays.
 */
export const unmovedFor = (
  node: Node,
  currencies = node.network.genesis.currencies,
): readonly Unmoved[] => {
  if (node.council.replacements().length === 0) return [];
  const { isSteward, next } = node.council.view();
  const own = node.council.keysOf(node.did);
  const concerns = (record: SignedRecord): boolean =>
    isSteward || own.includes(record.author) || paidBy(record).some(([did]) => own.includes(did));
  return currencies
    .flatMap((currency) => unmovedIn(node, currency, next.number - REMINDED_NUMBERS))
    .map((each) => ({ ...each, records: each.records.filter(concerns) }))
    .filter(({ records }) => records.length > 0);
};

/** An unmoved payment in the answer of a method. An entry with several payees gives one for each. */
export type UnmovedView = Pick<Unit, keyof Unit> & {
  readonly id: RecordId;
  /** The member whose key was replaced. */
  readonly name: string;
  /** The old key. */
  readonly did: Did;
  readonly to: string;
  readonly amount: string;
  /** What a steward types to move the debt. Null in an undecided fork, and if the new key was replaced too. */
  readonly command: string | null;
  /** Whether the reader can type that herself. */
  readonly isSteward: boolean;
};

export const unmovedViews = (node: Node, all: readonly Unmoved[]): readonly UnmovedView[] =>
  all.flatMap(({ replacement: { replaces, account }, currency, records }) => {
    const { genesis } = node.network;
    const newest = node.council.successorOf(replaces)!;
    const contested = new Set(contestedIn(node, ledgerTopic(currency.name)).map(({ id }) => id));
    const command = `npm run node council propose replace ${replaces} by ${account}`;
    const { isSteward } = node.council.view();
    return records.flatMap((record) =>
      paidBy(record).map(([payee, amount]) => ({
        id: record.id,
        name: nameOf(newest, genesis),
        did: replaces,
        to: nameOf(payee, genesis),
        amount: formatAmount(amount, currency.decimals),
        ...unitOf(currency),
        command: newest === account && !contested.has(record.id) ? command : null,
        isSteward,
      })),
    );
  });

/** The fields with which an exchange of records reports a replaced key. They are missing if there is nothing to tell. */
export const keyNewsOf = (
  node: Node,
): { keyWarning?: string; unmoved?: readonly UnmovedView[] } => {
  const unmoved = unmovedViews(node, unmovedFor(node));
  return {
    ...(node.council.successorOf(node.did) && keyWarningOf(node)),
    ...(unmoved.length > 0 && { unmoved }),
  };
};
