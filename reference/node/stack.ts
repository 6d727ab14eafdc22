/**
 * Builds the layers of one node, and gives each layer the others that it needs. This is the only place where layers are
 * connected to each other.
 */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Content } from '#contracts/content.ts';
import type { AddedCurrencyRules, CouncilLayer } from '#contracts/council.ts';
import type { Frames } from '#contracts/frames.ts';
import type { Gossip } from '#contracts/gossip.ts';
import { ledgerTopic, type RecordId } from '#contracts/identifiers.ts';
import { WAITING_TOPIC } from '#contracts/joining.ts';
import type { Node } from '#contracts/node.ts';
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import type { Quarantine } from '#contracts/quarantine.ts';
import type { Reconciliation } from '#contracts/reconciliation.ts';
import type { Records, SignedRecord } from '#contracts/records.ts';
import type { TopicPolicy } from '#contracts/topics.ts';
import type { TrustLayer } from '#contracts/trust.ts';
import { createAccess, type Access } from './access/access.ts';
import { createMembership } from './access/membership.ts';
import { talliesIn } from './durable/acknowledging.ts';
import { createRecordStore, type RecordStore } from './durable/record-store.ts';
import { createLedgers, type Ledgers } from './currencies/ledgers.ts';
import type { NodeOptions } from './options.ts';
import { createHistories, type Histories } from './operator/history.ts';
import {
  COUNCIL_POLICY,
  createPolicies,
  isDurable,
  isLedger,
  ledgerPolicy,
  TRUST_POLICY,
  type Policies,
} from './topics/policies.ts';

/**
 * The topics whose records may be dated any time in the future. A node writes to them automatically, before anybody
 * could correct a wrong clock.
 */
const UNDATED = [WAITING_TOPIC, ADDRESS_TOPIC];

/**
 * The state that is computed from entries and certificates. `Node.verify` computes it a second time, and compares the
 * two.
 */
export interface LedgerAndCouncil {
  readonly ledger: Ledgers;
  readonly council: CouncilLayer;
  readonly histories: Histories;
}

/** The layers of one node, with the store and the policies that they use. */
export interface Stack extends LedgerAndCouncil {
  readonly content: Content;
  readonly frames: Frames;
  readonly records: Records;
  /** Validates this node's own records as peers will, but does not verify the signature. */
  readonly unsigned: Pick<Records, 'open'>;
  /** The store from which the layers read records. */
  readonly store: RecordStore;
  readonly policies: Policies;
  readonly membership: Node['membership'];
  /** The trust layer, whose rules on reading and publishing are narrowed by those of `access/access.ts`. */
  readonly trust: TrustLayer & Access;
  readonly reconciliation: Reconciliation;
  readonly quarantine: Quarantine;
  /** Makes the gossip of one topic. */
  readonly gossipFor: (policy: TopicPolicy) => Gossip;
  /** Makes an empty ledger and council, to which all records can be added again. */
  readonly createLedgerAndCouncil: () => LedgerAndCouncil;
  /** Whether a text is the DID of a key. */
  readonly isDid: (text: string) => boolean;
}

/** The options of a node that its layers need. */
export type StackOptions = Pick<
  NodeOptions,
  'host' | 'network' | 'signer' | 'layers' | 'settings' | 'verify' | 'coordination' | 'notes'
>;

/** Makes the layers of a node, without any records. */
export const createStack = (options: StackOptions): Stack => {
  const { host, network, signer, layers, settings, verify, coordination } = options;
  const { genesis } = network;
  const self = signer.did;
  const now = (): number => host.now();

  const content = layers.content();
  const frames = layers.frames({ content });
  const records = layers.records({
    content,
    network: network.id,
    ...(verify ? { verify } : { checkAhead: host.checkAhead }),
  });
  const unsigned = layers.records({ content, network: network.id, verify: () => true });
  const isDid = (text: string): boolean => records.publicKey(text).ok;
  const noted = talliesIn(options.notes);
  const founding = genesis.currencies.map(({ name }) => ledgerTopic(name));
  const store = createRecordStore({
    store: host.store,
    content,
    owner: self,
    isDurable,
    isAdded: (topic) => isLedger(topic) && !founding.includes(topic),
    open: records.open,
    noted,
    ownTips: coordination?.ownTips,
  });
  const { read } = store;

  const swarm = layers.swarm();
  const createLedgerAndCouncil = (): LedgerAndCouncil => {
    const rules = (): AddedCurrencyRules => council.addedCurrencies;
    const ledger = createLedgers({ create: layers.ledger, genesis, rules });
    const histories = createHistories(ledger, read);
    const council = layers.council({
      self,
      genesis,
      content,
      ledger,
      swarm,
      isDid,
      history: histories.history,
      added: ledger,
    });
    return { ledger, council, histories };
  };
  const { ledger, council, histories } = createLedgerAndCouncil();

  const policies = createPolicies(self, [
    ...founding.map(ledgerPolicy),
    TRUST_POLICY,
    COUNCIL_POLICY,
  ]);
  const { accessOf } = policies;
  const trustLayer = layers.trust({
    self,
    genesis,
    accessOf,
    now,
    isGranted: ledger.isGranted,
  });
  const membership = createMembership({ council, ledger, policies, read });
  const access = createAccess({
    self,
    foundingLedgers: founding,
    council,
    policies,
    trust: trustLayer,
    membership,
  });
  const trust = { ...trustLayer, ...access };
  /**
   * Reads a note of the address topic. Hides it if its author's key is replaced or frozen, so that gossip does not
   * forward it.
   */
  const readAddressNote = (id: RecordId): SignedRecord | undefined => {
    const note = read(id);
    return note && membership(note.author) === 'member' ? note : undefined;
  };

  const reconciliation = layers.reconciliation({ content });
  const gossipFor = ({ topic, retention }: TopicPolicy): Gossip =>
    layers.gossip({
      self,
      topic,
      records,
      trust,
      reconciliation,
      read: topic === ADDRESS_TOPIC ? readAddressNote : read,
      random: host.random,
      settings: settings.gossip,
      ...(retention && {
        window: { retention, now, aheadMsMax: UNDATED.includes(topic) ? Infinity : undefined },
      }),
      ...(topic === COUNCIL_TOPIC && { isNamed: () => true }),
      ...(isLedger(topic) && {
        isNamed: council.isNamed,
        isCertified: council.isCertified,
      }),
    });
  const quarantine = layers.quarantine({ ledger, records, content, read });

  return {
    ledger,
    council,
    histories,
    content,
    frames,
    records,
    unsigned,
    store,
    policies,
    membership,
    trust,
    reconciliation,
    quarantine,
    gossipFor,
    createLedgerAndCouncil,
    isDid,
  };
};
