/**
 * Builds the layers when a node starts, and restores their state from the store.
 *
 * Gossip, ledger and council continue from a stored resume point (`durable/resume-point.ts`), or all records are
 * replayed. In topics that delete old records, damage is logged and repaired, because peers can send those records
 * again. Damage in the ledger prevents the start (`durable/restore.ts`).
 */
import { messageOf } from '#contracts/faults.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { Write } from '#contracts/host.ts';
import { ledgerTopic, type Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { SHARED_NAME_MAX } from '#contracts/topics.ts';
import { checkStoreIdentity } from './durable/store-identity.ts';
import { DROP_POINT, hasPoint, resumeFromPoint, type ResumePoint } from './durable/resume-point.ts';
import { restore } from './durable/restore.ts';
import { addedAmong, readUnfollowed } from './currencies/following.ts';
import type { CommandLines } from './command-lines.ts';
import { restoreQuarantine } from './operator/quarantine.ts';
import { createAttestations, type Attestations } from './authoring/attestations.ts';
import { createStack, type Stack, type StackOptions } from './stack.ts';
import { createAddedLedgers, type AddedLedgers } from './currencies/added-ledgers.ts';
import { openedBefore } from './topics/policies.ts';
import { createPrivateStorage, type PrivateStorage } from './topics/private/storage.ts';

export interface StartupOptions extends StackOptions {
  readonly commandLines: CommandLines;
}

/** The data that was read from the store, apart from the state of the layers. */
export interface Restored {
  /** The gossip of each open topic, with its records. */
  readonly gossips: Map<Topic, Gossip>;
  readonly privateStorage: PrivateStorage;
  readonly attestations: Attestations;
  /** The records whose ancestors were lost. The node tries to add them to their topics again. */
  readonly aside: readonly SignedRecord[];
  /** The currencies that the operator has chosen not to follow. */
  readonly unfollowed: Set<string>;
  readonly addedLedgers: AddedLedgers;
  /** Writes for the first commit, which repair the store. */
  readonly repairs: readonly Write[];
  /** The point from which the layers resumed. Undefined if all records were read. */
  readonly point: ResumePoint | undefined;
}

export interface RestoredStack {
  readonly stack: Stack;
  readonly restored: Restored;
}

/**
 * Builds the layers, and restores their state. Rejects with a Fault if the store cannot be read, belongs to another
 * network, or is inconsistent.
 */
export const restoreStack = async (options: StartupOptions): Promise<RestoredStack> => {
  const { host, network, signer } = options;
  const repairs = checkStoreIdentity(host.store, network.id, signer.did);
  if (!hasPoint(host.store)) return fillNewStack(options, { isResuming: false, repairs });
  try {
    return await fillNewStack(options, { isResuming: true, repairs });
  } catch (error) {
    // If the store is damaged, and not only the resume point, the second attempt fails too.
    host.log('info', 'point_unused', { reason: messageOf(error) });
    return fillNewStack(options, { isResuming: false, repairs: [...repairs, DROP_POINT] });
  }
};

interface Attempt {
  /** Whether the layers begin at the resume point. Otherwise all records are read. */
  readonly isResuming: boolean;
  /** Repairs that are known before the records are read. */
  readonly repairs: readonly Write[];
}

const fillNewStack = async (options: StartupOptions, attempt: Attempt): Promise<RestoredStack> => {
  const { host, network, signer, layers, settings, verify, coordination, notes } = options;
  const { commandLines } = options;
  const self = signer.did;
  const stack = createStack({
    host,
    network,
    signer,
    layers,
    settings,
    verify,
    coordination,
    notes,
  });
  const { content, records, store, policies, gossipFor, ledger, council, trust, quarantine } =
    stack;

  // The first part finds out which topics are open.
  const privateStorage = createPrivateStorage({
    self,
    host,
    content,
    network: network.id,
    records,
    trust,
    commandLines,
  });
  await privateStorage.load();
  const opened = openedBefore(coordination?.topics ?? [], (topic) => {
    const reason = `peers refuse a name of more than ${SHARED_NAME_MAX} characters, so this topic stays on this node`;
    host.log('warn', 'topic_local', { topic, reason });
  });
  for (const policy of [...privateStorage.adopt(opened), ...privateStorage.policies()])
    policies.put(policy);
  const gossips = new Map(policies.all().map((policy) => [policy.topic, gossipFor(policy)]));

  // The second part restores the records of these topics, and of added currencies.
  const restoring = host.telemetry.span('node.restore');
  council.resume(store.acceptedCount());
  const resumed = attempt.isResuming
    ? resumeFromPoint({ content, gossips, ledger }, host.store)
    : undefined;
  const { aside, repairs, ...damage } = await restore(store, gossips, ledger, council, resumed);
  if (damage.damaged > 0 || damage.failure !== undefined) {
    host.log('warn', 'remembered_damaged', damage);
  }
  const unfollowed = await readUnfollowed(host.store);
  const addedLedgers = createAddedLedgers({ policies, gossips, gossipFor, store, ledger });
  const left = addedAmong(council.succession.genesis(), network.genesis)
    .filter((name) => !unfollowed.has(name))
    .flatMap((name) => addedLedgers.open(ledgerTopic(name)));
  restoring.end({
    records: [...gossips.values()].reduce((sum, each) => sum + each.knowledge.count, 0),
  });

  // The last part restores the attestations and the quarantine, which are stored apart from the topics.
  const { read } = store;
  const attestations = createAttestations({ self, host, content, records, trust, gossips, read });
  await attestations.load();
  const { damaged, writes: cleaning } = await restoreQuarantine(host.store, quarantine);
  if (damaged > 0) host.log('warn', 'quarantine_damaged', { damaged });

  const restored: Restored = {
    gossips,
    privateStorage,
    attestations,
    aside: [...aside, ...left],
    unfollowed,
    addedLedgers,
    repairs: [...attempt.repairs, ...repairs, ...cleaning],
    point: resumed?.point,
  };
  return { stack, restored };
};
