/**
 * Freezes the account of a stolen key at its owner's request, in a way that nodes of every version respect.
 *
 * If a key signs two records with the same `previous`, its account is frozen until the council decides the fork. So the
 * owner forks the chain on purpose, with two entries that both follow the last one. They change no balance, and the
 * records that the thief signs after them do not count.
 */
import type { Effect } from '#contracts/effects.ts';
import type { Host } from '#contracts/host.ts';
import type { Json, Topic } from '#contracts/identifiers.ts';
import type { Ledger } from '#contracts/ledger.ts';
import type { Network, Node } from '#contracts/node.ts';
import type { Records, SignedRecord, Signer } from '#contracts/records.ts';
import { FREEZE_MEMOS } from '#reference/layers/shared/freeze.ts';
import type { ResumePointWriter } from '../durable/resume-point-writer.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import { isLedger } from '../topics/policies.ts';
import { movingNothing } from './contest.ts';
import type { TimestampFor } from './timestamps.ts';
import { linksFor, type Read } from './links.ts';

export interface FreezingOptions {
  readonly host: Pick<Host, 'monotonic'>;
  readonly timestampFor: TimestampFor;
  readonly network: Network;
  readonly signer: Signer;
  readonly records: Pick<Records, 'sign'>;
  readonly gossips: Gossips;
  readonly ledger: Pick<Ledger, 'tips' | 'standing'>;
  readonly read: Read;
  readonly whenOwnChecked: ResumePointWriter['whenOwnChecked'];
  /** Resolves when the effects are durable and their messages are on their way. */
  readonly performAndWait: (topic: Topic, effects: readonly Effect[]) => Promise<void>;
}

export const createFreezing = (options: FreezingOptions): Node['freeze'] => {
  const { host, timestampFor, network, signer, records, gossips, ledger, read } = options;
  const self = signer.did;

  /** Signs two entries with the same `previous`. */
  const forkIn = (topic: Topic): readonly SignedRecord[] => {
    const tips = ledger.tips(topic, new Set([self])).get(self) ?? [];
    const end = tips.find((id) => ledger.standing(id) === 'stands');
    const { knowledge } = gossipOf(gossips, topic);
    const { previousTimestamp, ...links } = linksFor(knowledge, self, read, end);
    const timestamp = Math.max(timestampFor(links.parents), previousTimestamp);
    return FREEZE_MEMOS.map((memo) => {
      const body = movingNothing(self, memo);
      return records.sign(
        {
          kind: 'icn/entry/1',
          network: network.id,
          topic,
          author: self,
          ...links,
          timestamp,
          body,
        },
        signer,
      );
    });
  };

  return async () => {
    await new Promise<void>(options.whenOwnChecked);
    for (const topic of [...gossips.keys()].filter(isLedger)) {
      const claims = forkIn(topic) as unknown as readonly Json[];
      const effects = gossipOf(gossips, topic).import(host.monotonic(), claims);
      await options.performAndWait(topic, effects);
    }
  };
};
