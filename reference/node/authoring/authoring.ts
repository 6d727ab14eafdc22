/**
 * Connects the parts of a node that sign records with its key. In this folder, "own" means signed with that key, and
 * `home` is the node's data directory.
 *
 *   statements.ts        the operations for a user: payments, disputes, notes, attestations
 *   publisher.ts         waits for missing own records, signs, and resolves when the new record is durable
 *   author.ts            makes and signs a record, if this node's ledger accepts it
 *   links.ts             chooses `previous` and `parents` for the next record
 *   timestamps.ts        chooses its timestamp, even if the clock of this computer is ahead
 *   own-chain.ts         waits for the digests of connected peers before the first signature
 *   signing-guard.ts     blocks signing from a copied or damaged directory until the key's records are recovered
 *   witnesses.ts         chooses the peers whose answers count in that recovery
 *   council-recovery.ts  makes a steward with such a directory also wait for the answers of other stewards
 *   attestations.ts      handles statements of trust, both this node's and those of other members
 *   contest.ts           files a dispute in a form that every node accepts
 *   freezing.ts          lets the owner of a stolen key freeze the account
 *   ../steward/          makes the proposals and votes of a steward
 */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { CouncilLayer } from '#contracts/council.ts';
import type { Host } from '#contracts/host.ts';
import { ledgerTopic, type Did, type Topic } from '#contracts/identifiers.ts';
import type { Network, Node } from '#contracts/node.ts';
import type { Reconciliation } from '#contracts/reconciliation.ts';
import type { Records, Signer } from '#contracts/records.ts';
import type { NodeSettings } from '#contracts/settings.ts';
import type { Trust } from '#contracts/trust.ts';
import type { CommandLines } from '../command-lines.ts';
import type { Ledgers } from '../currencies/ledgers.ts';
import type { Acknowledging } from '../durable/acknowledging.ts';
import type { EffectRunner } from '../durable/effect-runner.ts';
import type { RecordStore } from '../durable/record-store.ts';
import type { ResumePointWriter } from '../durable/resume-point-writer.ts';
import type { Events } from '../operator/events.ts';
import type { NodeOptions } from '../options.ts';
import type { Clocks } from '../peers/clocks.ts';
import { isPending } from '../peers/peering.ts';
import type { Sending } from '../peers/sending.ts';
import { createSteward, type Steward } from '../steward/steward.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import { isLedger } from '../topics/policies.ts';
import type { Attestations } from './attestations.ts';
import { createAuthor, type Author } from './author.ts';
import { createContests } from './contest.ts';
import { createCouncilRecovery } from './council-recovery.ts';
import { createFreezing } from './freezing.ts';
import { createOwnChain, type OwnChain } from './own-chain.ts';
import { createPublisher, type Publish } from './publisher.ts';
import {
  createSigningGuard,
  type SigningGuard,
  type SigningGuardOptions,
} from './signing-guard.ts';
import { createStatements, type Statements } from './statements.ts';
import { createTags } from './tags.ts';
import { createTimestampFor } from './timestamps.ts';
import { createWitnesses } from './witnesses.ts';

export interface AuthoringOptions {
  readonly host: Pick<Host, 'after' | 'now' | 'monotonic' | 'randomBytes' | 'log' | 'store'>;
  readonly network: Network;
  readonly signer: Signer;
  readonly settings: Pick<NodeSettings, 'gossip' | 'council'>;
  readonly commandLines: CommandLines;
  readonly records: Records;
  /** Validates this node's records as peers will, except that it does not verify the signature. */
  readonly unsigned: Pick<Records, 'open'>;
  readonly store: Pick<RecordStore, 'read' | 'ownTip' | 'ownEnd' | 'missing' | 'accept'>;
  readonly ledger: Ledgers;
  readonly council: CouncilLayer;
  readonly membership: Node['membership'];
  readonly trust: Pick<Trust, 'mayPublish' | 'mayRead'>;
  readonly reconciliation: Pick<Reconciliation, 'summarise'>;
  readonly gossips: Gossips;
  readonly attestations: Pick<Attestations, 'objection' | 'body'>;
  readonly clocks: Pick<Clocks, 'possible'>;
  readonly home: Acknowledging;
  readonly effectRunner: Pick<EffectRunner, 'perform' | 'performAndWait' | 'write'>;
  readonly whenOwnChecked: ResumePointWriter['whenOwnChecked'];
  readonly lastDigests: SigningGuardOptions['lastDigests'];
  readonly awaitedPeers: NodeOptions['awaitedPeers'];
  readonly dials: Node['dials'];
  /** The peers that are connected at the moment. */
  readonly peers: () => readonly Did[];
  readonly send: Sending['send'];
  readonly emit: Events['emit'];
}

export interface Authoring {
  readonly guard: SigningGuard;
  readonly ownChain: OwnChain;
  readonly author: Author;
  readonly publish: Publish;
  readonly statements: Statements;
  readonly freeze: Node['freeze'];
  readonly steward: Steward;
}

export const createAuthoring = (options: AuthoringOptions): Authoring => {
  const { host, network, signer, settings, commandLines } = options;
  const { records, unsigned, store, ledger, council, trust, reconciliation, gossips } = options;
  const { attestations, clocks, home, effectRunner, whenOwnChecked, peers, send, emit } = options;
  const self = signer.did;
  const { read } = store;

  // These parts decide when this node may sign.
  const councilRecovery = createCouncilRecovery({
    council,
    home,
    clock: () => gossipOf(gossips, COUNCIL_TOPIC).knowledge.clock(),
    peers,
    commandLines,
  });
  const { members } = council.succession;
  const isSteward = (did: Did): boolean => council.chain.office.stewards.includes(did);
  const guard = createSigningGuard({
    self,
    host,
    gossips,
    reconciliation,
    store,
    home,
    councilRecovery,
    peers,
    send,
    emit,
    commandLines,
    pullBytesMax: settings.gossip.pullBytesMax,
    members,
    lastDigests: options.lastDigests,
    membership: () => options.membership(self),
    witnesses: createWitnesses({
      self,
      host,
      gossips,
      store,
      write: effectRunner.write,
      members,
      isSteward,
    }),
    isFounding: (topic) =>
      topic === COUNCIL_TOPIC ||
      network.genesis.currencies.some(({ name }) => ledgerTopic(name) === topic),
    isSteward: () => isSteward(self),
    isWitnessed: () => ownChain.isWitnessed(COUNCIL_TOPIC),
  });
  const awaitedIn = (topic: Topic): NodeOptions['awaitedPeers'] =>
    isLedger(topic) ? options.awaitedPeers : 'connected';
  const ownChain: OwnChain = createOwnChain({
    self,
    host,
    awaitedPeers: (topic) => (awaitedIn(topic) === 'none' ? [] : peers()),
    awaitsDial: (topic) => awaitedIn(topic) === 'dialled' && options.dials().some(isPending),
    lengthOf: (topic) => gossips.get(topic)?.knowledge.clock().get(self) ?? 0,
    mayRead: trust.mayRead,
    needsWitness: (topic) => topic === COUNCIL_TOPIC && council.chain.office.stewards.length > 1,
    isRecovering: guard.isRecovering,
    isClaimed: guard.isClaimed,
  });

  // These parts sign and publish a record.
  const timestampFor = createTimestampFor(host, clocks, read);
  const author = createAuthor({
    host,
    timestampFor,
    network,
    signer,
    records,
    unsigned,
    gossips,
    ledger,
    read,
    ownTip: store.ownTip,
    trust,
    isReplaced: () => council.succession.successorOf(self) !== undefined,
    commandLines,
  });
  const { perform, performAndWait } = effectRunner;
  const publish = createPublisher({ whenOwnChecked, ownChain, guard, perform });

  // These parts are the operations of members and stewards.
  const { keysOf } = council.succession;
  const { contest, dispute } = createContests({ self, author, publish, ledger, keysOf });
  const tags = createTags(host.store, effectRunner.write);
  const whenDurable = (): Promise<void> => effectRunner.write([]);
  const statements = createStatements({
    author,
    attestations,
    publish,
    tags,
    whenDurable,
    dispute,
  });
  const freeze = createFreezing({
    host,
    timestampFor,
    network,
    signer,
    records,
    gossips,
    ledger,
    read,
    whenOwnChecked,
    performAndWait,
  });
  const steward = createSteward({
    host,
    settings: settings.council,
    genesis: network.genesis,
    council,
    ledger,
    read,
    author,
    publish,
    contest,
    write: effectRunner.write,
    commandLines,
    councilWait: councilRecovery.view,
    isWitnessed: () =>
      ownChain.isWitnessed(COUNCIL_TOPIC) && (gossips.get(COUNCIL_TOPIC)?.waiting().own ?? 0) === 0,
  });

  return { guard, ownChain, author, publish, statements, freeze, steward };
};
