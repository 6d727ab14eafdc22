/** The simulator's canaries (planted bugs) for the gossip layer: in what it sends, receives, counts and delivers. */
import type { Effect } from '#contracts/effects.ts';
import type { CreateGossip, Gossip } from '#contracts/gossip.ts';
import type { Did, Json } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import type { TopicMessage } from '#contracts/messages.ts';
import type { CreateReconciliation } from '#contracts/reconciliation.ts';
import type { SignedRecord } from '#contracts/records.ts';

type Mutant = (create: CreateGossip) => CreateGossip;

/** Wraps a gossip layer so that the effects of every input pass through `change`. */
export const changing = (
  gossip: Gossip,
  change: (effects: readonly Effect[]) => readonly Effect[],
): Gossip => ({
  ...gossip,
  // The spread omits `knowledge` if it is a getter of a class.
  knowledge: gossip.knowledge,
  start: (now) => change(gossip.start(now)),
  publish: (now, record) => change(gossip.publish(now, record)),
  import: (now, records) => change(gossip.import(now, records)),
  joined: (now, peer) => change(gossip.joined(now, peer)),
  left: (now, peer) => change(gossip.left(now, peer)),
  receive: (now, peer, message) => change(gossip.receive(now, peer, message)),
  elapsed: (now, timer) => change(gossip.elapsed(now, timer)),
});

/** Sends only the messages for which `passes` returns true. */
export const saying =
  (passes: (message: TopicMessage) => boolean): Mutant =>
  (create) =>
  (options) =>
    changing(create(options), (effects) =>
      effects.filter(
        (each) => (each.effect !== 'send' && each.effect !== 'broadcast') || passes(each.message),
      ),
    );

/** Replaces each received message by the result of `heard`. If that is undefined, the message is dropped. */
export const hearing =
  (heard: (message: TopicMessage, inner: Gossip) => TopicMessage | undefined): Mutant =>
  (create) =>
  (options) => {
    const inner = create(options);
    return {
      ...inner,
      knowledge: inner.knowledge,
      receive(now, peer, message) {
        const changed = heard(message, inner);
        return changed ? inner.receive(now, peer, changed) : [];
      },
    };
  };

const ANSWERS = ['response', 'pull-response', 'announce'];

/** Sends no responses and no announcements, so other nodes never get a record that only this node holds. */
export const hoard: Mutant = saying(({ type }) => !ANSWERS.includes(type));

/** Delivers the records of one step in the order of their ids. */
export const disorder: Mutant = (create) => (options) =>
  changing(create(options), (effects) => {
    const delivered = effects
      .filter((effect) => effect.effect === 'deliver')
      .sort((left, right) => (left.record.id < right.record.id ? -1 : 1));
    return effects.map((effect) => (effect.effect === 'deliver' ? delivered.shift()! : effect));
  });

/** Forwards announcements of records that it already had, so each copy causes more copies. */
export const chatter: Mutant = (create) => (options) => {
  const gossip = create(options);
  const joined = new Set<Did>();
  return {
    ...gossip,
    joined(now, peer) {
      joined.add(peer);
      return gossip.joined(now, peer);
    },
    left(now, peer) {
      joined.delete(peer);
      return gossip.left(now, peer);
    },
    receive(now, peer, message) {
      const effects = gossip.receive(now, peer, message);
      const isCopy = effects.some(
        (effect) => effect.effect === 'log' && effect.event === 'record_duplicate',
      );
      if (message.type !== 'announce' || !isCopy) return effects;
      return [...effects, { effect: 'broadcast', peers: [...joined], message }];
    },
  };
};

const asRecord = (claim: Json): Partial<SignedRecord> => claim as unknown as Partial<SignedRecord>;

const claimsIn = (message: TopicMessage): readonly Partial<SignedRecord>[] =>
  'records' in message
    ? message.records
        .filter((claim: Json) => typeof claim === 'object' && claim !== null)
        .map(asRecord)
    : [];

/** Sends no record of an author whose link has ended, until the author has a link again. */
export const absentAuthor: Mutant = (create) => (options) => {
  const absent = new Set<Did | undefined>();
  const isSent = (claim: Json): boolean => !absent.has(asRecord(claim).author);
  const gossip = changing(create(options), (effects) =>
    effects.map((effect) =>
      effect.effect === 'send' && 'records' in effect.message
        ? {
            ...effect,
            message: { ...effect.message, records: effect.message.records.filter(isSent) },
          }
        : effect,
    ),
  );
  return {
    ...gossip,
    joined(now, peer) {
      absent.delete(peer);
      return gossip.joined(now, peer);
    },
    left(now, peer) {
      absent.add(peer);
      return gossip.left(now, peer);
    },
  };
};

/** Ignores the records that any received digest has covered, as if the peer's version vector were its own. */
export const clockDedupe: Mutant = (create) => (options) => {
  const gossip = create(options);
  const seen = new Map<Did, number>();
  const note = (author: Did, count: number): void =>
    void seen.set(author, Math.max(count, seen.get(author) ?? 0));
  const isKnown = ({ author, sequence }: Partial<SignedRecord>): boolean =>
    author !== undefined && (sequence ?? 0) <= (seen.get(author) ?? 0);
  return {
    ...gossip,
    receive(now, peer, message) {
      if (message.type === 'digest') {
        for (const [author, count] of Object.entries(message.clock)) note(author as Did, count);
      }
      const fresh =
        'records' in message
          ? { ...message, records: message.records.filter((claim) => !isKnown(asRecord(claim))) }
          : message;
      return gossip.receive(now, peer, fresh);
    },
  };
};

/** Treats a record with missing ancestors as if all earlier records of its author were stored, and requests none. */
export const holes: Mutant = (create) => (options) => {
  const highest = new Map<Did, number>();
  const above = (knowledge: Knowledge): Knowledge => ({
    ...knowledge,
    topic: knowledge.topic,
    count: knowledge.count,
    clock: () => {
      const clock = new Map(knowledge.clock());
      for (const [author, count] of highest) {
        clock.set(author, Math.max(count, clock.get(author) ?? 0));
      }
      return clock;
    },
  });
  const gossip = create({
    ...options,
    reconciliation: overClock(options.reconciliation, above),
  });
  return {
    ...changing(gossip, withoutRequests),
    receive(now, peer, message) {
      for (const { author, sequence } of claimsIn(message)) {
        if (author && sequence) highest.set(author, Math.max(sequence, highest.get(author) ?? 0));
      }
      return withoutRequests(gossip.receive(now, peer, message));
    },
  };
};

const withoutRequests = (effects: readonly Effect[]): readonly Effect[] =>
  effects.filter((effect) => effect.effect !== 'send' || effect.message.type !== 'request');

const overClock = (
  reconciliation: ReturnType<CreateReconciliation>,
  above: (knowledge: Knowledge) => Knowledge,
): ReturnType<CreateReconciliation> => ({
  ...reconciliation,
  summarise: (knowledge) => reconciliation.summarise(above(knowledge)),
  compare: (knowledge, digest) => reconciliation.compare(above(knowledge), digest),
  request: (knowledge, digest) => reconciliation.request(above(knowledge), digest),
});
