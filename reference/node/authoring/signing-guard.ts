/**
 * The guard: a node signs nothing while it may have forgotten what its key has signed.
 *
 * A home is the data directory of a node. If it was copied, damaged or restored from a backup, it may lack own records.
 * The next record would then get a number that was used before, and that stops the account. So the node first gets its
 * own records from peers (`recovery.ts`).
 *
 * Two running copies cannot know which of them is the right one. So a node that meets its own key on another machine
 * stops signing, and the owner chooses the copy that goes on ("claim").
 */
import type { HomeStatus, HomeView } from '#contracts/acknowledged.ts';
import type { Effect } from '#contracts/effects.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { Digest, TopicMessage } from '#contracts/messages.ts';
import type { NodeEvent } from '#contracts/node.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Acknowledging, Twin } from '../durable/acknowledging.ts';
import type { RecordStore } from '../durable/record-store.ts';
import { isDurable } from '../topics/policies.ts';
import { gossipOf } from '../topics/gossips.ts';
import { createRecovery, type RecoveryOptions } from './recovery.ts';

const CLAIM = 'npm run node claim data DIR';

const REASONS: { readonly [Status in HomeStatus]: string } = {
  key_elsewhere: `another machine runs with the same key. If both sign, this account stops. Stop the other node, then type "${CLAIM}" here`,
  records_missing: `the last record that this key signed is missing from the store. A new record would get the same number, and this account would stop. Start the node, so that a peer can bring the record back, import an export, or restore a backup. If nobody has the record: "${CLAIM}"`,
  home_copied: `this directory was copied, moved or restored, so it may lack records that this key has signed. A new record could get the number of a missing one, and this account would stop. Start the node, so that it can ask a peer. If no peer is left: "${CLAIM}"`,
};

const missingText = (records: number): string =>
  `${records} acknowledged ${records === 1 ? 'record is' : 'records are'} missing from the store. While the node runs, peers send the records that they have. An export or a backup may have the rest. To go on without them: "${CLAIM}"`;

export interface GuardOptions extends RecoveryOptions {
  readonly host: Pick<Host, 'now' | 'monotonic' | 'randomBytes' | 'log'>;
  readonly home: Acknowledging;
  readonly store: Pick<RecordStore, 'ownEnd' | 'missing' | 'accept'>;
  readonly tell: (event: NodeEvent) => void;
}

export interface Guard {
  /** The node starts: reports what is wrong. A home without any note gets its first one. */
  begin(): void;
  /** Why nothing may be signed in a topic now; undefined if it may. */
  objection(topic: Topic): Refused<HomeStatus> | undefined;
  /** Whether answers of peers may still end that objection. Asks them. */
  isAsking(topic: Topic): boolean;
  /** A peer has sent its digest. */
  heard(peer: Did, digest: Digest): void;
  /** See Recovery. */
  answered(peer: Did, message: TopicMessage): TopicMessage;
  /** These effects are about to be performed. They come from a message of a peer, or from a file. */
  bringing(effects: readonly Effect[]): void;
  /** The effects of a peer's message were performed. */
  brought(): void;
  /** Another node has proven that it has this node's key. */
  met(): void;
  view(): HomeView;
  /** The owner decides that this home goes on, whatever it lacks. Resolves when that is durable. */
  claim(): Promise<void>;
}

export const createGuard = (options: GuardOptions): Guard => {
  const { self, host, gossips, home, store, tell } = options;
  const recovery = createRecovery(options);
  const startedAt = host.now();
  const durable = (): readonly Topic[] => [...gossips.keys()].filter(isDurable);
  /** Topics in which all own records are known to be here. A later claim of a liar changes nothing. */
  const known = new Set<Topic>();
  let told: HomeStatus | undefined;

  const knowledgeOf = (topic: Topic) => gossipOf(gossips, topic).knowledge;
  const lengthOf = (topic: Topic): number => knowledgeOf(topic).clock().get(self) ?? 0;
  const isKnown = (topic: Topic): boolean => {
    if (!home.isInPlace && !known.has(topic) && recovery.isComplete(topic)) known.add(topic);
    return home.isInPlace || known.has(topic);
  };

  const statusIn = (topic: Topic): HomeStatus | undefined => {
    if (home.twin === 'met') return 'key_elsewhere';
    if (!isDurable(topic)) return undefined;
    const end = store.ownEnd(topic);
    if (end && !knowledgeOf(topic).has(end.id)) return 'records_missing';
    return isKnown(topic) ? undefined : 'home_copied';
  };

  const lossNow = (): HomeView['loss'] => {
    const { records } = store.missing();
    return records === 0 ? undefined : { records, reason: missingText(records) };
  };

  const statusNow = (): HomeStatus | undefined =>
    durable()
      .map(statusIn)
      .find((status) => status !== undefined);

  /** Reports if the node has stopped signing, or signs again. */
  const review = (): void => {
    const status = statusNow();
    if (status === told) return;
    told = status;
    const reason = status === undefined ? 'this node signs again' : REASONS[status];
    host.log(status === undefined ? 'info' : 'warn', status ?? 'signing', { reason });
    tell({ event: 'signing', status, reason });
  };

  const note = (twin: Twin, isHere: boolean): Promise<void> =>
    new Promise((resolve, reject) =>
      home.change(twin, isHere, (error) => (error ? reject(error) : resolve())),
    );

  /** Asks peers about the topics in which own records may be missing. If there are none left, the node may sign. */
  const proceed = (): void => {
    if (home.isInPlace) return;
    const open = durable().filter((topic) => !isKnown(topic));
    for (const topic of open) recovery.ask(topic);
    if (open.length === 0) note(home.twin, true).catch(() => undefined);
  };

  const meet = (): void => {
    if (home.twin === 'met') return;
    note('met', false).catch(() => undefined);
    review();
  };

  /** The own records among those that came from outside. */
  const ownIn = (effects: readonly Effect[]): readonly SignedRecord[] =>
    effects
      .flatMap((effect) => (effect.effect === 'store' ? [effect.record] : []))
      .filter(({ author, topic }) => author === self && isDurable(topic));

  /** Whether another machine signed a record: this node did not, and cannot have forgotten it. */
  const isForeign = ({ timestamp }: SignedRecord): boolean =>
    timestamp > Math.max(startedAt, store.missing().until);

  /** Whether an own record comes after the last one that this home ever had. */
  const isUnheardOf = ({ topic, sequence }: SignedRecord): boolean =>
    sequence > (store.ownEnd(topic)?.sequence ?? 0);

  /** The key has signed more than this home knew, so there may be still more. */
  const doubt = (): void => {
    known.clear();
    recovery.restart();
    home.doubt(() => undefined);
    review();
  };

  return {
    begin() {
      const loss = lossNow();
      if (loss) host.log('warn', 'records_lost', loss);
      review();
      if (home.noted === undefined && home.isInPlace) note('none', true).catch(() => undefined);
    },
    objection(topic) {
      const status = statusIn(topic);
      return status && refused(status, REASONS[status]);
    },
    isAsking(topic) {
      const status = statusIn(topic);
      if (status === 'home_copied') proceed();
      return status !== undefined && status !== 'key_elsewhere';
    },
    heard(peer, digest) {
      if (home.isInPlace || !isDurable(digest.topic)) return;
      recovery.heard(peer, digest);
      proceed();
      review();
    },
    answered: recovery.answered,
    bringing(effects) {
      // A home that asks for its own records expects them.
      if (!home.isInPlace) return;
      const own = ownIn(effects);
      if (own.some(isForeign)) meet();
      else if (own.some(isUnheardOf)) doubt();
    },
    brought() {
      proceed();
      if (told !== undefined) review();
    },
    met() {
      if (home.twin === 'none') meet();
    },
    view() {
      const status = statusNow();
      return { loss: lossNow(), objection: status && { status, reason: REASONS[status] } };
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
      await note(home.twin === 'none' ? 'none' : 'passed over', true);
      review();
    },
  };
};
