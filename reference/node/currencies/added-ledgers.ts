/**
 * Opens and closes the ledgers of currencies that the stewards added after the network was founded. Each such ledger is
 * a topic, which is open while the node follows the currency. If the node leaves the currency, the topic is closed, and
 * its entries stay in the store.
 */
import type { Gossip } from '#contracts/gossip.ts';
import type { Topic } from '#contracts/identifiers.ts';
import type { Ledger } from '#contracts/ledger.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { TopicPolicy } from '#contracts/topics.ts';
import type { RecordStore } from '../durable/record-store.ts';
import type { Ledgers } from './ledgers.ts';
import { gossipOf } from '../topics/gossips.ts';
import { ledgerPolicy, type Policies } from '../topics/policies.ts';

export interface AddedLedgersOptions {
  readonly policies: Pick<Policies, 'put' | 'drop'>;
  readonly gossips: Map<Topic, Gossip>;
  readonly gossipFor: (policy: TopicPolicy) => Gossip;
  readonly store: Pick<RecordStore, 'entries' | 'closed'>;
  readonly ledger: Ledgers;
}

export interface AddedLedgers {
  /**
   * Opens a ledger with its stored entries. Returns those whose ancestors were lost. The caller must import them again.
   */
  open(topic: Topic): readonly SignedRecord[];
  close(topic: Topic): void;
}

/** Adds the entries whose ancestors are present, and repeats that until no more can be added. Returns the others. */
const refill = (
  entries: readonly SignedRecord[],
  gossip: Gossip,
  ledger: Ledger,
): readonly SignedRecord[] => {
  const left = entries.filter((entry) => {
    try {
      gossip.restore(entry);
    } catch {
      return true;
    }
    ledger.add(entry);
    return false;
  });
  return left.length === 0 || left.length === entries.length ? left : refill(left, gossip, ledger);
};

export const createAddedLedgers = (options: AddedLedgersOptions): AddedLedgers => {
  const { policies, gossips, gossipFor, store, ledger } = options;
  return {
    open(topic) {
      const policy = ledgerPolicy(topic);
      const gossip = gossipFor(policy);
      policies.put(policy);
      gossips.set(topic, gossip);
      ledger.open(topic);
      return refill(store.entries(topic), gossip, ledger);
    },
    close(topic) {
      store.closed(topic, gossipOf(gossips, topic).knowledge.ordered());
      policies.drop(topic);
      gossips.delete(topic);
      ledger.close(topic);
    },
  };
};
