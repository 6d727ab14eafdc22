/**
 * Memory: what a node knew when it stopped, read back from its store.
 *
 * Gossip, ledger and council resume from a stored point, or every record enters them again. Peers can bring back records
 * of topics that forget, so damage there is logged and repaired. Damage in the ledger keeps the node from starting
 * (`durable/restore.ts`).
 */
import { messageOf } from '#contracts/faults.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { Write } from '#contracts/host.ts';
import { ledgerTopic, type Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { SHARED_NAME_MAX } from '#contracts/topics.ts';
import { claimStore } from './durable/store-identity.ts';
import { DROP_POINT, hasPoint, resumeFromPoint, type Point } from './durable/resume-point.ts';
import { restore } from './durable/restore.ts';
import { addedAmong, readUnfollowed } from './currencies/following.ts';
import type { NodeOptions } from './options.ts';
import { restoreQuarantine } from './operator/quarantine.ts';
import { createAttestations, type Attestations } from './authoring/attestations.ts';
import { createStack, type Stack } from './stack.ts';
import { createAddedLedgers, type AddedLedgers } from './currencies/added-ledgers.ts';
import { openedBefore } from './topics/policies.ts';
import { createShelf, type Shelf } from './topics/private/storage.ts';

export interface Memory {
  /** The gossip of each open topic, with its records. */
  readonly gossips: Map<Topic, Gossip>;
  /** Private topics. */
  readonly shelf: Shelf;
  readonly attestations: Attestations;
  /** Records whose ancestors were lost. They try to enter their topic again. */
  readonly aside: readonly SignedRecord[];
  /** Currencies that the operator does not want. */
  readonly unfollowed: Set<string>;
  readonly addedLedgers: AddedLedgers;
  /** Writes for the first commit, which repair the store. */
  readonly repairs: readonly Write[];
  /** The point from which the layers resumed. Undefined if all records were read. */
  readonly point: Point | undefined;
}

/**
 * Makes the layers, and fills them. Rejects with a Fault if the store cannot be read, is of another network, or
 * contradicts itself.
 */
export const remember = async (
  options: NodeOptions,
): Promise<{ readonly stack: Stack; readonly memory: Memory }> => {
  const { host, network, signer } = options;
  const claim = claimStore(host.store, network.id, signer.did);
  const filled = async (isResuming: boolean, repairs: readonly Write[]) => {
    const stack = createStack(options);
    const memory = await fill(options, stack, isResuming);
    return { stack, memory: { ...memory, repairs: [...repairs, ...memory.repairs] } };
  };
  if (!hasPoint(host.store)) return filled(false, claim);
  try {
    return await filled(true, claim);
  } catch (error) {
    // If the store is at fault and not the point, the second try says so.
    host.log('info', 'point_unused', { reason: messageOf(error) });
    return filled(false, [...claim, DROP_POINT]);
  }
};

const fill = async (
  { host, network, signer, coordination }: NodeOptions,
  stack: Stack,
  isResuming: boolean,
): Promise<Memory> => {
  const self = signer.did;
  const { content, records, store, policies, ledger, council, trust, quarantine } = stack;

  const shelf = createShelf({ self, host, content, network: network.id, records, trust });
  await shelf.load();
  const opened = openedBefore(coordination?.topics ?? [], (topic) => {
    const reason = `peers refuse a name of more than ${SHARED_NAME_MAX} characters, so this topic stays on this node`;
    host.log('warn', 'topic_local', { topic, reason });
  });
  for (const policy of [...shelf.adopt(opened), ...shelf.policies()]) policies.put(policy);
  const gossips = new Map(policies.all().map((policy) => [policy.topic, stack.gossipFor(policy)]));

  const restoring = host.telemetry.span('node.restore');
  council.resume(store.acceptedCount());
  const resumed = isResuming
    ? resumeFromPoint({ content, gossips, ledger }, host.store)
    : undefined;
  const { aside, repairs, ...damage } = await restore(store, gossips, ledger, council, resumed);
  if (damage.damaged > 0 || damage.failure !== undefined) {
    host.log('warn', 'remembered_damaged', damage);
  }
  const unfollowed = await readUnfollowed(host.store);
  const addedLedgers = createAddedLedgers({ ...stack, gossips });
  const left = addedAmong(council.succession.genesis(), network.genesis)
    .filter((name) => !unfollowed.has(name))
    .flatMap((name) => addedLedgers.open(ledgerTopic(name)));
  restoring.end({
    records: [...gossips.values()].reduce((sum, each) => sum + each.knowledge.count, 0),
  });

  const { read } = store;
  const attestations = createAttestations({ self, host, content, records, trust, gossips, read });
  await attestations.load();
  const { damaged, writes: cleaning } = await restoreQuarantine(host.store, quarantine);
  if (damaged > 0) host.log('warn', 'quarantine_damaged', { damaged });
  return {
    gossips,
    shelf,
    attestations,
    aside: [...aside, ...left],
    unfollowed,
    addedLedgers,
    repairs: [...repairs, ...cleaning],
    point: resumed?.point,
  };
};
