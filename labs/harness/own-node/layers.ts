/**
 * Builds the layers of a learner's own node. Each lab's adapter makes a layer from the learner's functions. Most layers
 * get a guard, which checks the layer while it runs.
 *
 * A graft (a test run in a real node) uses the same adapters without guards, because it has to show what a wrong layer
 * does. The learner's own node needs guards, because its key and its store outlive a mistake.
 */
import type { Parts } from '#checkpoint';
import type { CreateGossip } from '#contracts/gossip.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Lab } from '#labs/catalog.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { isLedger } from '#reference/node/topics/policies.ts';
import { guardedLayers, type Watch } from '../graft/guard.ts';
import { guardContent, guardRecords, guardTrust } from './guards/answers.ts';
import { guardGossip } from './guards/gossip.ts';
import { guardLedger } from './guards/ledger.ts';
import { guardMailbox } from './guards/mailbox.ts';
import { guardReconciliation, guardRecovery } from './guards/messages.ts';
import type { Reporter } from './guards/reporter.ts';
import { guardQuarantine, guardSnapshot } from './guards/storage.ts';

/** The learner's functions of one lab. */
export interface LoadedLab {
  readonly lab: Lab;
  readonly parts: Parts;
  readonly watch: Watch;
}

/**
 * Uses the learner's gossip and reconciliation only for ledger topics. Other topics hold votes, or forget old records,
 * which no lab teaches.
 */
const gossipOf = (own: Partial<NodeLayers>, reporter: Reporter): CreateGossip => {
  const create = own.gossip ? guardGossip(own.gossip, reporter) : referenceLayers.gossip;
  const pulls = own.reconciliation?.({ content: referenceLayers.content() });
  const replaced = pulls && { reconciliation: guardReconciliation(pulls, reporter) };
  return (options) =>
    isLedger(options.topic)
      ? guardRecovery(create({ ...options, ...replaced }), options)
      : referenceLayers.gossip(options);
};

/** `labs` are in the order of the course, because a later adapter builds on the earlier ones. */
export const ownLayers = async (
  labs: readonly LoadedLab[],
  reporter: Reporter,
): Promise<NodeLayers> => {
  const own: Partial<NodeLayers> = {};
  for (const { lab, parts, watch } of labs) {
    const adapter = await lab.adapter!();
    // The queue of lab 03 is also called on timers, outside of any call of its layer.
    const queue = parts['mailbox'] && { mailbox: guardedLayers(parts['mailbox'], watch) };
    const adapted = adapter({ ...parts, ...queue }, { ...referenceLayers, ...own });
    Object.assign(own, guardedLayers(adapted, watch));
  }
  const yours = labs.map(({ lab }) => lab.layer);
  return {
    ...referenceLayers,
    ...(own.content && { content: guardContent(own.content, reporter) }),
    // The frames layer needs no guard, because its adapter compares each frame with that of the reference.
    ...(own.frames && { frames: own.frames }),
    ...(own.mailbox && { mailbox: guardMailbox(own.mailbox, reporter) }),
    ...(own.trust && { trust: guardTrust(own.trust, reporter) }),
    ...(own.ledger && { ledger: guardLedger(own.ledger, reporter, yours) }),
    ...(own.records && { records: guardRecords(own.records, reporter) }),
    gossip: gossipOf(own, reporter),
    ...(own.quarantine && { quarantine: guardQuarantine(own.quarantine) }),
    ...(own.snapshot && { snapshot: guardSnapshot(own.snapshot, reporter) }),
    // Discovery needs no guard, because it only suggests addresses, and the handshake proves who is there.
    ...(own.discovery && { discovery: own.discovery }),
  };
};
