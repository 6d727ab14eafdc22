/**
 * Checks the effects of a learner's gossip layer before their own node performs any of them. An effect that made the
 * node throw in the middle of a step would leave records in memory that the store lacks.
 */
import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import { GOSSIP_EVENTS, type Effect, type GossipEvent } from '#contracts/effects.ts';
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import type { TopicLog } from '#contracts/knowledge.ts';
import type { TopicMessage } from '#contracts/messages.ts';
import type { Outcome } from '#contracts/outcome.ts';
import type { Summary } from '#contracts/reconciliation.ts';
import { asJson, RECORD_STATUSES, type SignedRecord } from '#contracts/records.ts';
import { claimedId } from '#reference/layers/gossip/claim.ts';
import { malformation } from './messages.ts';
import type { Reporter } from './reporter.ts';

/** The refusals that the gossip guard logs itself, together with the unverified record for the quarantine. */
const REFUSALS = [...RECORD_STATUSES, 'topic_unknown', 'not_permitted'] as const;
export type Refusal = (typeof REFUSALS)[number];

const isCounted = (event: GossipEvent): boolean =>
  GOSSIP_EVENTS.includes(event) && !REFUSALS.some((status) => event === `record_${status}`);

const anyObject = z.looseObject({});

/** Parsing drops all other fields. */
const effectSchema = z.discriminatedUnion('effect', [
  z.object({ effect: z.literal(['store', 'forget']) }),
  z.object({ effect: z.literal('deliver'), record: z.unknown() }),
  z.object({ effect: z.literal('send'), peer: z.string(), message: anyObject }),
  z.object({ effect: z.literal('broadcast'), peers: z.array(z.string()), message: anyObject }),
  z.object({ effect: z.literal('schedule'), timer: z.string(), delayMs: z.number().min(0) }),
  z.object({ effect: z.literal('log'), event: z.string(), peer: z.string().optional() }),
]);

/** A topic as the reference knows it. */
export interface CheckedTopic {
  readonly log: TopicLog;
  open(claim: Json): Outcome<SignedRecord, Refusal>;
  read(id: RecordId | undefined): SignedRecord | undefined;
  summary(): Summary;
}

/**
 * Returns the effects that the node may perform, and adds delivered records to the log. `symbol` names the learner's
 * function that returned `effects`.
 */
type CheckEffects = (symbol: string, effects: readonly Effect[], peer?: Did) => readonly Effect[];

export const createEffectCheck = (
  { log, open, read, summary }: CheckedTopic,
  reporter: Reporter,
): CheckEffects => {
  const enter = (claim: SignedRecord): SignedRecord => {
    const fail = (symbol: string, how: string): never =>
      reporter.fail(['gossip', symbol], `delivers a record ${how}`);
    const opened = open(asJson(claim));
    if (!opened.ok) return fail('open', `that the reference refuses: ${opened.status}`);
    const record = opened.value;
    if (log.has(record.id)) fail('take', 'a second time');
    if (log.missing(record).length > 0) fail('missing', 'before one of its parents');
    return log.add(record) ? record : fail('add', "that does not fit its author's chain");
  };

  const objectionTo = (message: TopicMessage): string | undefined => {
    if (message.topic !== log.topic) return `its topic is not ${log.topic}`;
    const refusal = ('records' in message ? message.records : [])
      .filter((claim) => !isDeepStrictEqual(claim, read(claimedId(claim))))
      .map(open)
      .find((opened) => !opened.ok);
    return refusal ? `a record in it is refused: ${refusal.status}` : malformation(message);
  };

  const check: CheckEffects = (symbol, given, peer) => {
    const drop = (what: string, why: string): [] => {
      reporter.warn(['gossip', symbol], `made ${what} that the node has dropped: ${why}`);
      return [];
    };
    // The effects are copied, because their messages are sent only after a commit.
    const effects = structuredClone(given).flatMap((effect) => {
      const { data, error } = effectSchema.safeParse(effect);
      const [issue] = error?.issues ?? [];
      return issue
        ? drop('an effect', [...issue.path, issue.message].join(': '))
        : [data as Effect];
    });
    // The store holds exactly the delivered records, whatever `store` and `forget` ask for.
    const delivered = effects
      .flatMap((effect) => (effect.effect === 'deliver' ? [enter(effect.record)] : []))
      .flatMap((record): Effect[] => [
        { effect: 'store', record },
        { effect: 'deliver', record, ...(peer && { peer }) },
      ]);
    const others = effects.flatMap((effect): Effect[] => {
      if (effect.effect === 'schedule') return [effect];
      if (effect.effect === 'log') return isCounted(effect.event) ? [effect] : [];
      if (!('message' in effect)) return [];
      const { message } = effect;
      const objection = objectionTo(message);
      if (objection !== undefined) return drop(`a message (${message.type})`, objection);
      if (message.type !== 'digest') return [effect];
      // The digest must be correct, because a peer that was restored learns from digests what its own key has signed.
      const right = { ...message, ...summary() };
      if (delivered.length === 0 && !isDeepStrictEqual(right, message)) {
        reporter.warn(
          ['gossip', 'clock'],
          'made a digest that does not fit its delivered entries; the node has corrected it',
        );
      }
      return [{ ...effect, message: right }];
    });
    return [...delivered, ...others];
  };

  return (symbol, effects, peer) => {
    try {
      return check(symbol, effects, peer);
    } catch (error) {
      if (!(error instanceof TypeError || error instanceof DOMException)) throw error;
      return reporter.fail(
        ['gossip', symbol],
        'returns something that is not a flat list of valid effects',
      );
    }
  };
};
