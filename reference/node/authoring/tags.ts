/**
 * Tags: short texts that this node stores beside its own payments, under `tag/ID`. They are not signed, and no peer
 * gets them. The command `pay from` uses them to recognise the lines of a list that are already paid.
 */
import type { DurableStore } from '#contracts/host.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { NodeTags } from '#contracts/node.ts';
import type { EffectRunner } from '../durable/effect-runner.ts';

const PREFIX = 'tag/';

export const createTags = (
  store: Pick<DurableStore, 'get'>,
  write: EffectRunner['write'],
): NodeTags => {
  /**
   * The tags that are not durable yet. The history shows a payment before its commit ends, so its tags must be readable
   * by then too.
   */
  const uncommitted = new Map<RecordId, readonly string[]>();
  return {
    get: (entry) => uncommitted.get(entry) ?? store.get(PREFIX + entry)?.split(' ') ?? [],
    async set(entry, tags) {
      uncommitted.set(entry, tags);
      await write([{ key: PREFIX + entry, value: tags.join(' ') }]);
      if (uncommitted.get(entry) === tags) uncommitted.delete(entry);
    },
  };
};
