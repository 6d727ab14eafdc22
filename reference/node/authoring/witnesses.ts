/**
 * Decides which peers a restored node believes during its recovery (`recovery.ts`). A _witness_ is a peer that can know
 * what this key has signed since the backup.
 *
 * A witness is a member that, when it first connected, had the records of this key that are in the backup. A peer that
 * lacked them is _stale_. It soon gets them from this node, and then looks like any other peer. So the store remembers
 * stale peers until the recovery ends. That write is durable before the peer gets a record (`../durable/steps.ts`).
 *
 * If the backup has no records of this key, a witness must have had the records of the other authors instead.
 *
 * In the council's topic, a steward also believes stale stewards, because it waits for a read quorum of them
 * (`council-recovery.ts`).
 */
import * as z from 'zod';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Members } from '#contracts/council.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import { CLOCK_COMPONENTS_MAX, type Digest, type TopicMessage } from '#contracts/messages.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { EffectRunner } from '../durable/effect-runner.ts';
import type { RecordStore } from '../durable/record-store.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import { isDurable } from '../topics/policies.ts';

const STORE_KEY = 'recovery/witnesses';

/** For each topic, the version vector that a witness must have reached. */
type Clocks = { readonly [topic: Topic]: Digest['clock'] };

const storedSchema = z.object({
  required: z.record(z.string(), z.record(z.string(), z.number())),
  stale: z.array(z.custom<Did>((did) => typeof did === 'string')),
});

/** Parses the stored state. Returns undefined if nothing is stored, or if the text is damaged. */
const parseStored = (text: string | undefined): z.infer<typeof storedSchema> | undefined => {
  try {
    return text === undefined ? undefined : storedSchema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
};

export interface WitnessesOptions {
  readonly self: Did;
  readonly host: Pick<Host, 'store'>;
  readonly gossips: Gossips;
  readonly store: Pick<RecordStore, 'ownEnd'>;
  readonly write: EffectRunner['write'];
  readonly members: () => Members;
  /** Whether a key belongs to a steward, according to the certificates that this node has. */
  readonly isSteward: (did: Did) => boolean;
}

export interface Witnesses {
  /** Marks the sender as stale if its message shows that. The caller must call it before gossip gets the message. */
  observe(peer: Did, message: TopicMessage): void;
  /** Handles a peer's answer that it lacks the record of this key with this sequence number. */
  onOwnLacking(peer: Did, topic: Topic, sequence: number): void;
  /** Whether a peer is a witness for a topic, according to the messages that it has sent so far. */
  has(peer: Did, topic: Topic): boolean;
  /** The topics whose digests show whether a peer is stale. */
  topics(): readonly Topic[];
  isStale(peer: Did): boolean;
  /** Requires a witness to have these records of this key, which a peer has sent and this directory never had. */
  require(own: readonly SignedRecord[]): void;
  /** Forgets the requirements and the stale peers. The caller must call it when the recovery ends. */
  clear(): void;
}

export const createWitnesses = (options: WitnessesOptions): Witnesses => {
  const { self, host, gossips, store, write, members, isSteward } = options;
  const stored = parseStored(host.store.get(STORE_KEY));
  /**
   * The records that a witness must have. They are determined when the first message of a peer arrives, so they include
   * records that were imported before that.
   */
  let required: Clocks | undefined = stored?.required;
  const stale = new Set<Did>(stored?.stale);
  /** The version vector in the last digest, keyed by topic and peer. */
  const listed = new Map<string, Digest['clock']>();

  const save = (): void => {
    const value = required && JSON.stringify({ required, stale: [...stale] });
    // If the commit fails, the node stops and sends nothing more.
    write([{ key: STORE_KEY, value }]).catch(() => undefined);
  };

  const knowledgeOf = (topic: Topic) => gossipOf(gossips, topic).knowledge;

  const clocksOfBackup = (): Clocks => {
    const topics = [...gossips.keys()].filter(isDurable);
    const own = topics.flatMap((topic) => {
      const held = knowledgeOf(topic).clock().get(self) ?? 0;
      const length = Math.max(held, store.ownEnd(topic)?.sequence ?? 0);
      return length > 0 ? [[topic, { [self]: length }] as const] : [];
    });
    if (own.length > 0) return Object.fromEntries(own);
    return Object.fromEntries(
      topics
        .filter((topic) => topic !== COUNCIL_TOPIC || isSteward(self))
        .map((topic) => [topic, Object.fromEntries(knowledgeOf(topic).clock())]),
    );
  };

  /**
   * Whether a message shows that its sender lacks records that `clock` counts. Requests can show that too, which
   * matters because a digest may be lost, or list only some of the authors.
   */
  const showsLack = (peer: Did, message: TopicMessage, clock: Digest['clock']): boolean => {
    if (message.type === 'digest') {
      const unlisted = Object.keys(message.clock).length >= CLOCK_COMPONENTS_MAX ? Infinity : 0;
      return Object.entries(clock).some(
        ([author, length]) => (message.clock[author as Did] ?? unlisted) < length,
      );
    }
    if (message.type === 'pull-request') {
      // A request for the peer's own records shows nothing: a recovering peer asks for one that it already has.
      return message.ranges.some(
        ({ author, from }) => author !== peer && from <= (clock[author] ?? 0),
      );
    }
    if (message.type !== 'request') return false;
    const ids = new Set(message.ids);
    const held = listed.get(`${message.topic} ${peer}`) ?? {};
    return Object.entries(clock).some(([author, length]) => {
      // The request may be a probe, which asks for a record that its sender has (`../delivery/holdings.ts`).
      if ((held[author as Did] ?? 0) >= length) return false;
      const [last] = knowledgeOf(message.topic).run(author as Did, length, length);
      return last !== undefined && ids.has(last);
    });
  };

  const markStale = (peer: Did): void => {
    if (stale.has(peer)) return;
    stale.add(peer);
    save();
  };

  return {
    observe(peer, message) {
      if (!required) {
        required = clocksOfBackup();
        save();
      }
      const clock = required[message.topic];
      if (clock && showsLack(peer, message, clock)) markStale(peer);
      else if (clock && message.type === 'digest')
        listed.set(`${message.topic} ${peer}`, message.clock);
    },
    onOwnLacking(peer, topic, sequence) {
      if (sequence <= (required?.[topic]?.[self] ?? 0)) markStale(peer);
    },
    has: (peer, topic) =>
      members().has(peer) &&
      (!stale.has(peer) || (topic === COUNCIL_TOPIC && isSteward(self) && isSteward(peer))),
    topics: () => Object.keys(required ?? {}),
    isStale: (peer) => stale.has(peer),
    require(own) {
      for (const { topic, sequence } of own) {
        const length = Math.max(sequence, required?.[topic]?.[self] ?? 0);
        required = { ...required, [topic]: { [self]: length } };
      }
      save();
    },
    clear() {
      if (!required) return;
      required = undefined;
      stale.clear();
      listed.clear();
      save();
    },
  };
};
