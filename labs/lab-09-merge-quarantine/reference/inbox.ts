/**
 * Wraps the reference's quarantine in the interface of the learner's `inbox.ts` in lab 09 (merge and quarantine). The
 * state is saved as the node saves it: as pairs of key and value.
 */
import type { Write } from '#contracts/host.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { QuarantineRecord } from '#contracts/quarantine.ts';
import { createItems } from '#reference/layers/quarantine/items.ts';
import { numberIn } from '#reference/layers/quarantine/stored.ts';
import type { CreateInbox } from '../given.ts';

export const createInbox: CreateInbox = ({ itemsMax, ttlMs }, saved = []) => {
  const items = createItems({ itemsMax, ttlMs, bytesMax: Number.POSITIVE_INFINITY });
  const stored = new Map<string, string>();
  const perform = (writes: readonly Write[]): void => {
    for (const { key, value } of writes) {
      if (value === undefined) stored.delete(key);
      else stored.set(key, value);
    }
  };
  for (const [key, value] of saved as [string, string][]) {
    stored.set(key, value);
    perform(items.restore(numberIn(key)!, JSON.parse(value) as QuarantineRecord));
  }
  return {
    add(now, { key, id, claim }) {
      const about = {
        topic: '',
        author: '' as Did,
        proven: false,
        peer: null,
        detail: '',
      } as const;
      const why = { reason: 'InvalidSignature', status: 'signature_invalid' } as const;
      const times = { observedAt: now, expiresAt: now + ttlMs };
      perform(items.add(now, { key, id: id as RecordId, claim, ...about, ...why, ...times }));
    },
    list: (now) => items.list(now).map(({ key, id, claim }) => ({ key, id, claim })),
    save: () => [...stored],
  };
};
