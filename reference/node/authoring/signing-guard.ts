/**
 * The signing guard: stops a node from signing while it may lack records that its key has signed (its _own_ records).
 *
 * If the data directory (`home`) was copied, damaged or restored from a backup, it may lack own records. The next
 * record would then reuse a sequence number, and such a fork freezes the account. So the node first gets its own
 * records from a member who can know them (`recovery.ts`).
 *
 * If a key was copied into a new directory, all its records are missing there. The node then asks peers too, and waits
 * for the answer.
 *
 * For the council's topic, a steward also needs the answers of other stewards (`council-recovery.ts`).
 *
 * Two running copies cannot know which of them is the right one. So a node that finds its own key on another machine
 * stops signing, and the owner chooses the copy that continues, with the command `claim`.
 */
import type { HomeStatus, HomeView } from '#contracts/acknowledged.ts';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Members } from '#contracts/council.ts';
import type { Effect } from '#contracts/effects.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { Membership } from '#contracts/joining.ts';
import type { Digest, TopicMessage } from '#contracts/messages.ts';
import type { NodeEvent } from '#contracts/node.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { CommandLines } from '../command-lines.ts';
import type { Acknowledging } from '../durable/acknowledging.ts';
import type { RecordStore } from '../durable/record-store.ts';
import { isDurable } from '../topics/policies.ts';
import { gossipOf } from '../topics/gossips.ts';
import type { CouncilRecovery } from './council-recovery.ts';
import { recoveryReason } from './recovery-reason.ts';
import { createRecovery, type RecoveryOptions } from './recovery.ts';

/** The maximum number of different reasons that one wait reports. Strangers that reconnect must not fill the log. */
const REPORTS_MAX = 16;

/** The messages that say why nothing is signed, and what to do. `claim` is the command that overrules the guard. */
const reasonsWith = (
  claim: string,
): { readonly [Status in Exclude<HomeStatus, 'home_copied'>]: string } => ({
  key_elsewhere:
    'another machine runs with the same key. If both sign, this account stops. ' +
    `Stop the other node, then type "${claim}" here`,
  records_missing:
    'the last record that this key signed is missing from the store. ' +
    'A new record would get the same number, and this account would stop. ' +
    'Start the node, so that a peer can bring the record back, import an export, or restore a backup. ' +
    `If nobody has the record: "${claim}"`,
});

const lossReason = (records: number, claim: string): string =>
  `${records} acknowledged ${records === 1 ? 'record is' : 'records are'} missing from the store, ` +
  'so balances and history may be wrong. ' +
  'While the node runs, peers send the records that they have. An export or a backup may have the rest. ' +
  `To go on without them: "${claim}"`;

export interface SigningGuardOptions extends RecoveryOptions {
  readonly host: Pick<Host, 'now' | 'monotonic' | 'randomBytes' | 'log'>;
  readonly home: Acknowledging;
  readonly councilRecovery: CouncilRecovery;
  readonly store: Pick<RecordStore, 'ownEnd' | 'missing' | 'accept'>;
  readonly emit: (event: NodeEvent) => void;
  readonly commandLines: Pick<CommandLines, 'claimHome' | 'claimAnyway' | 'dialPeer'>;
  readonly members: () => Members;
  /** The last digest of each connected peer in each topic. */
  readonly lastDigests: () => readonly { readonly peer: Did; readonly digest: Digest }[];
  /** The membership of this node's key, according to its own records. */
  readonly membership: () => Membership;
  /** Whether this node is a steward, according to the certificates that it has. */
  readonly isSteward: () => boolean;
  /** Whether this node needs no further digest before it signs in the council's topic (`own-chain.ts`). */
  readonly isWitnessed: () => boolean;
}

export interface SigningGuard {
  /**
   * Reports any problems when the node starts. A directory without `acknowledged.json` gets that file, unless it may be
   * a copy.
   */
  start(): void;
  /**
   * The reason why nothing may be signed in a topic. Undefined if signing is allowed. The caller must ask directly
   * before each signature.
   */
  objection(topic: Topic): Refused<HomeStatus> | undefined;
  /** Whether responses of peers may still end the refusal of `objection`. Also sends peers a request if one is due. */
  isRecovering(topic: Topic): boolean;
  /** Continues the recovery with a peer's digest. */
  onDigest(peer: Did, digest: Digest): void;
  /** Reports why a connected peer does not end the wait. */
  explain(peer: Did, topic: Topic): void;
  /** Returns the message that the caller must pass to gossip. A response to the recovery becomes an Announce. */
  onRecoveryResponse(peer: Did, message: TopicMessage): TopicMessage;
  /**
   * Looks for own records among the effects of a peer's message or of an imported file. The caller must call it before
   * it performs the effects.
   */
  beforeRemoteEffects(effects: readonly Effect[]): void;
  /** Continues the recovery. The caller must call it after it has performed the effects of a peer's message. */
  afterRemoteEffects(): void;
  /** Stops signing because another node has proven that it has this node's key, unless the owner has overruled that. */
  onDuplicateKey(): void;
  view(): HomeView;
  /** Stores the owner's decision to sign from this directory, whatever it lacks. Resolves when that is durable. */
  claim(): Promise<void>;
  /** Whether `claim` was called since the start. */
  isClaimed(): boolean;
}

export const createSigningGuard = (options: SigningGuardOptions): SigningGuard => {
  const { self, host, gossips, reconciliation, home, store, peers, send, pullBytesMax } = options;
  const { councilRecovery, emit, commandLines, isSteward, isWitnessed } = options;
  const { witnesses, isFounding, members, membership } = options;
  const recovery = createRecovery({
    self,
    host,
    gossips,
    reconciliation,
    store,
    witnesses,
    isFounding,
    peers,
    send,
    pullBytesMax,
  });
  const reasons = reasonsWith(commandLines.claimHome);
  const startedAt = host.now();
  const durable = (): readonly Topic[] => [...gossips.keys()].filter(isDurable);
  /** The topics in which the node is known to have all its own records. A later false digest changes nothing. */
  const known = new Set<Topic>();
  let reported: HomeStatus | undefined;
  /** The reasons that were reported with the status in `reported`. */
  const reportedReasons = new Set<string>();
  let isRunning = false;
  let isClaimed = false;

  /** Whether this node has no reason to ask peers for its own records. */
  const isSettled = (): boolean => home.isOriginal && !home.isKeyCopied;
  const reasonFor = (status: HomeStatus): string => {
    if (status !== 'home_copied') return reasons[status];
    const { isKeyCopied } = home;
    const { isStale } = witnesses;
    const wait = {
      self,
      membership: membership(),
      isKeyCopied,
      isRunning,
      members: members(),
      isStale,
      peers: peers(),
    };
    return recoveryReason(wait, commandLines);
  };

  const knowledgeOf = (topic: Topic) => gossipOf(gossips, topic).knowledge;
  const lengthOf = (topic: Topic): number => knowledgeOf(topic).clock().get(self) ?? 0;
  const isKnown = (topic: Topic): boolean => {
    if (!isSettled() && !known.has(topic) && recovery.isComplete(topic)) known.add(topic);
    return isSettled() || known.has(topic);
  };

  const lacksOwnEnd = (topic: Topic): boolean => {
    const end = store.ownEnd(topic);
    return end !== undefined && !knowledgeOf(topic).has(end.id);
  };
  if (lacksOwnEnd(COUNCIL_TOPIC)) home.requireAnswers();

  /**
   * Counts the answers of stewards. The wait for them cannot end while own records may be missing, because those
   * records may show that a sole steward has elected others.
   */
  const countAnswers = (): void => {
    if (home.answeredStewards) councilRecovery.review(isSettled() && !lacksOwnEnd(COUNCIL_TOPIC));
  };

  const statusIn = (topic: Topic): HomeStatus | undefined => {
    if (home.duplicateKey === 'met') return 'key_elsewhere';
    if (!isDurable(topic)) return undefined;
    if (lacksOwnEnd(topic)) return 'records_missing';
    return isKnown(topic) ? undefined : 'home_copied';
  };

  const lossNow = (): HomeView['loss'] => {
    const { records } = store.missing();
    return records === 0
      ? undefined
      : { records, reason: lossReason(records, commandLines.claimHome) };
  };

  const statusNow = (): HomeStatus | undefined =>
    durable()
      .map(statusIn)
      .find((status) => status !== undefined);

  const report = (reason: string): void => {
    reportedReasons.add(reason);
    host.log(reported === undefined ? 'info' : 'warn', reported ?? 'signing', { reason });
    emit({ event: 'signing', status: reported, reason });
  };

  const explain = (peer: Did, topic: Topic): void => {
    if (reported !== 'home_copied' || witnesses.has(peer, topic)) return;
    const reason = reasonFor(reported);
    if (!reportedReasons.has(reason) && reportedReasons.size < REPORTS_MAX) report(reason);
  };

  /** Reports if the node has stopped signing, or signs again. */
  const review = (): void => {
    const status = statusNow();
    if (status === reported) return;
    reported = status;
    reportedReasons.clear();
    const wait = councilRecovery.view();
    const exception = wait ? `, except in the council: ${wait.reason}` : '';
    report(status === undefined ? `this node signs again${exception}` : reasonFor(status));
  };

  /** Asks peers about the topics in which own records may be missing. If no such topic is left, ends the recovery. */
  const proceed = (): void => {
    if (isSettled()) return;
    const open = durable().filter((topic) => !isKnown(topic));
    for (const topic of open) recovery.request(topic);
    if (open.length > 0) return;
    home.markOriginal(() => undefined);
    witnesses.clear();
  };

  const noteDuplicateKey = (): void => {
    if (home.duplicateKey === 'met') return;
    home.markDuplicateKey(() => undefined);
    review();
  };

  /** The own records that these effects store, in topics that keep all records. */
  const ownIn = (effects: readonly Effect[]): readonly SignedRecord[] =>
    effects
      .flatMap((effect) => (effect.effect === 'store' ? [effect.record] : []))
      .filter(({ author, topic }) => author === self && isDurable(topic));

  /** Whether another machine signed an own record: it is too new to be one that this node has signed and lost. */
  const isForeign = ({ topic, timestamp }: SignedRecord): boolean =>
    // A restored steward expects its earlier votes, and their timestamps may come from a clock that is ahead.
    !(topic === COUNCIL_TOPIC && home.answeredStewards) &&
    timestamp > Math.max(startedAt, store.missing().until);

  /** Whether an own record comes after the last one that this directory ever had. */
  const isBeyondOwnEnd = ({ topic, sequence }: SignedRecord): boolean =>
    sequence > (store.ownEnd(topic)?.sequence ?? 0);

  /** Starts the recovery again. The key has signed records that this directory did not know, so there may be more. */
  const doubt = (own: readonly SignedRecord[]): void => {
    known.clear();
    recovery.restart();
    home.requireAnswers();
    home.markRestored(() => undefined);
    if (peers().length > 0) witnesses.require(own);
    // The next digests may be many seconds away. A peer that has announced these records can be asked at once.
    for (const [peer, last] of Map.groupBy(options.lastDigests(), (each) => each.peer)) {
      const isAnnounced = ({ topic, sequence }: SignedRecord): boolean =>
        last.some(({ digest }) => digest.topic === topic && (digest.clock[self] ?? 0) >= sequence);
      if (own.every(isAnnounced)) for (const { digest } of last) recovery.onDigest(peer, digest);
    }
    review();
  };

  return {
    start() {
      isRunning = true;
      // A crash or an earlier version may have left the data of a finished recovery in the store.
      if (isSettled()) witnesses.clear();
      const loss = lossNow();
      if (loss) host.log('warn', 'records_lost', loss);
      review();
      if (home.talliesAtStart === undefined && home.isOriginal) home.markOriginal(() => undefined);
    },
    objection(topic) {
      // An import may have brought the records that were missing.
      countAnswers();
      const status = statusIn(topic);
      return status && refused(status, reasonFor(status));
    },
    isRecovering(topic) {
      const status = statusIn(topic);
      if (status === 'home_copied') proceed();
      return status !== undefined && status !== 'key_elsewhere';
    },
    onDigest(peer, digest) {
      if (digest.topic === COUNCIL_TOPIC) councilRecovery.onDigest(peer, digest);
      // A steward who answers later may bring own records. The recovery then begins again, and needs the digests.
      if ((isSettled() && !home.answeredStewards) || !isDurable(digest.topic)) return;
      if (!isSettled()) witnesses.observe(peer, digest);
      recovery.onDigest(peer, digest);
      proceed();
      countAnswers();
      review();
      explain(peer, digest.topic);
    },
    explain,
    onRecoveryResponse(peer, message) {
      if (!isSettled() && message.type !== 'digest') witnesses.observe(peer, message);
      return recovery.onResponse(peer, message);
    },
    beforeRemoteEffects(effects) {
      // A node that is recovering expects to receive its own records.
      if (!home.isOriginal) return;
      const own = ownIn(effects);
      if (own.some(isForeign)) noteDuplicateKey();
      else if (own.some(isBeyondOwnEnd)) doubt(own);
    },
    afterRemoteEffects() {
      proceed();
      countAnswers();
      if (reported !== undefined) review();
    },
    onDuplicateKey() {
      if (home.duplicateKey === 'none') noteDuplicateKey();
    },
    view() {
      const status = statusNow();
      const councilWait = councilRecovery.view();
      return {
        loss: lossNow(),
        objection: status && { status, reason: reasonFor(status) },
        ...(isSteward() && !isWitnessed() && { isCouncilUnheard: true }),
        ...(councilWait && { councilWait }),
      };
    },
    async claim() {
      const ends = new Map(
        durable().map((topic) => {
          const sequence = lengthOf(topic);
          const [id] = knowledgeOf(topic).run(self, sequence, sequence);
          return [topic, id && { sequence, id }] as const;
        }),
      );
      store.accept(ends);
      isClaimed = true;
      witnesses.clear();
      if (home.answeredStewards) home.saveAnswers(undefined);
      await new Promise<void>((resolve, reject) =>
        home.claim((error) => (error ? reject(error) : resolve())),
      );
      review();
    },
    isClaimed: () => isClaimed,
  };
};
