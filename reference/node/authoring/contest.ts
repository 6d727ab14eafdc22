/**
 * Files disputes, including those that the ledger would refuse in their ordinary form. Such an indirect dispute is a
 * _contest_, and every node accepts it.
 *
 * The ledger accepts a dispute only if the disputed entry counts in the causal history of the dispute, and involves the
 * account of the dispute's author. Some entries never meet these conditions: an entry after a decided fork, or one that
 * involves a replaced key. And a notice of the council (a new name, currency or key) is about no entry at all. So the
 * node signs an entry that changes no balance, and disputes that entry. The reason of the dispute states what it is
 * really about.
 */
import type { HomeStatus } from '#contracts/acknowledged.ts';
import { currencyIn, type Did, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Ledger } from '#contracts/ledger.ts';
import type { DisputeStatus, Node } from '#contracts/node.ts';
import { reasonAbout } from '#contracts/objections.ts';
import { refused, type Outcome } from '#contracts/outcome.ts';
import { MEMO_BYTES_MAX, type EntryBody } from '#contracts/records.ts';
import type { Author } from './author.ts';
import type { Publish } from './publisher.ts';

export interface Contests {
  /** Disputes an entry that involves this node's key or a key that it replaces, even an entry after a decided fork. */
  readonly dispute: Node['dispute'];
  /** Files an indirect dispute on which the stewards can rule. `reason` must state what it is about. */
  contest(topic: Topic, reason: string): Promise<Outcome<RecordId, DisputeStatus | HomeStatus>>;
}

/** The body of an entry that changes no balance. */
export const movingNothing = (self: Did, memo: string): EntryBody => ({
  accounts: [
    { account: self, debit: '1' },
    { account: self, credit: '1' },
  ],
  memo,
});

export interface ContestsOptions {
  readonly self: Did;
  readonly author: Pick<Author, 'dispute' | 'enter'>;
  readonly publish: Publish;
  readonly ledger: Pick<Ledger, 'verdict' | 'standing' | 'history'>;
  /** An account and the keys that it replaces. */
  readonly keysOf: (account: Did) => readonly Did[];
}

export const createContests = (options: ContestsOptions): Contests => {
  const { self, author, publish, ledger, keysOf } = options;
  const nothing = movingNothing(self, 'moves nothing: a dispute names it');

  const file = (topic: Topic, entry: RecordId, reason: string) =>
    publish(topic, () => author.dispute(topic, entry, reason));

  const contest: Contests['contest'] = async (topic, reason) => {
    const bytes = Buffer.byteLength(reason);
    if (bytes > MEMO_BYTES_MAX) {
      return refused('unauthorised', `the reason is ${bytes - MEMO_BYTES_MAX} bytes too long here`);
    }
    const entered = await publish(topic, () => author.enter(currencyIn(topic), nothing));
    if (entered.ok) return file(topic, entered.value, reason);
    const { status } = entered;
    const isOfPayments = status === 'currency_unknown' || status === 'key_replaced';
    return refused(isOfPayments ? 'unauthorised' : status, entered.reason);
  };

  /** Whether the entry counts. If so, a dispute of it is refused only for the two reasons that `contest` avoids. */
  const counts = (entry: RecordId): boolean =>
    ledger.verdict(entry)?.status === 'accepted' && ledger.standing(entry) === 'stands';

  return {
    contest,
    async dispute(topic, entry, reason) {
      const filed = await file(topic, entry, reason);
      if (filed.ok || filed.status !== 'unauthorised' || !counts(entry)) return filed;
      const named = keysOf(self).find((key) => ledger.history(topic, key).includes(entry));
      if (named === undefined) return filed;
      // The ledger does not know about replaced keys. For such a key, the reason names the entry in a text for people.
      const about = named === self ? reasonAbout(entry, reason) : `entry ${entry}: ${reason}`;
      return contest(topic, about);
    },
  };
};
