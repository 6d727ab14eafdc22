/**
 * The guard of gossip. The learner's gossip decides what to deliver, what to send, and when.
 *
 * A record is stored only if the reference has checked its id and signature, and a log of the reference has taken it.
 * The node reads this log, so a wrong log of the learner's cannot make it sign one number twice.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Effect } from '#contracts/effects.ts';
import type { CreateGossip } from '#contracts/gossip.ts';
import type { Json, RecordId } from '#contracts/identifiers.ts';
import type { TopicMessage } from '#contracts/messages.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { claimedId } from '#reference/layers/gossip/claim.ts';
import { create as createLog } from '#reference/layers/gossip/topic-log.ts';
import type { GuardedRecords } from './answers.ts';
import { malformation } from './messages.ts';
import type { Reporter } from './reporter.ts';

/** What an unverified record says about itself. */
const fieldsOf = (claim: Json): Partial<SignedRecord> => (claim ?? {}) as Partial<SignedRecord>;

export const guardGossip =
  (create: CreateGossip, reporter: Reporter): CreateGossip =>
  (options) => {
    const { self, topic, trust, settings, isCertified = () => true } = options;
    const records = (options.records as GuardedRecords).reference ?? options.records;
    const log = createLog(topic);
    /** The store also has the records of private topics. */
    const read = (id: RecordId | undefined): SignedRecord | undefined =>
      id !== undefined && log.has(id) ? options.read(id) : undefined;
    const own = create({
      ...options,
      settings: { ...settings },
      read: (id) => structuredClone(read(id)),
    });
    /** Lab 07 has no certificates. So an entry that names one without a quorum waits here. */
    const uncertified = new Map<RecordId, SignedRecord>();
    /** The highest number that this node's key is known to have signed. */
    let ownSequence = 0;

    const isOwn = (claim: Json): boolean => fieldsOf(claim).author === self;
    const lacksCertificate = ({ certificate }: Partial<SignedRecord>): boolean =>
      certificate !== undefined && !isCertified(certificate);

    /** The record, or why it does not belong into this topic. */
    const open = (claim: Json): SignedRecord | string => {
      const opened = records.open(claim);
      if (!opened.ok) return opened.status;
      if (opened.value.topic !== topic) return 'topic_unknown';
      return trust.mayPublish(topic, opened.value.author) ? opened.value : 'not_permitted';
    };

    // --- What the learner's gossip gets -------------------------------------------------------------

    const mayPass = (claim: Json): boolean => {
      if (!isOwn(claim) && !lacksCertificate(fieldsOf(claim))) return true;
      const record = open(claim);
      if (typeof record === 'string') return true;
      if (record.author === self) ownSequence = Math.max(ownSequence, record.sequence);
      if (!lacksCertificate(record)) return true;
      // Without room, a later pull brings it again.
      if (uncertified.size < settings.waitingMax) uncertified.set(record.id, record);
      return false;
    };

    const screened = (message: TopicMessage): TopicMessage =>
      structuredClone(
        'records' in message ? { ...message, records: message.records.filter(mayPass) } : message,
      );

    // --- What it answers ----------------------------------------------------------------------------

    const enter = (claim: SignedRecord): SignedRecord => {
      const record = open(asJson(claim));
      if (typeof record === 'string') {
        reporter.fail(
          ['gossip', 'open'],
          `delivers a record that the reference refuses: ${record}`,
        );
      }
      if (log.has(record.id)) reporter.fail(['gossip', 'take'], 'delivers a record a second time');
      if (log.missing(record).length > 0) {
        reporter.fail(['gossip', 'missing'], 'delivers a record before one of its parents');
      }
      if (log.add(record)) return record;
      return reporter.fail(
        ['gossip', 'add'],
        "delivers a record that does not fit its author's chain",
      );
    };

    const objectionTo = (message: TopicMessage): string | undefined => {
      if (message.topic !== topic) return `its topic is not ${topic}`;
      const refusal = ('records' in message ? message.records : [])
        .filter((claim) => !isDeepStrictEqual(claim, read(claimedId(claim))))
        .map(open)
        .find((record) => typeof record === 'string');
      return refusal === undefined
        ? malformation(message)
        : `a record in it is refused: ${refusal}`;
    };

    /** The effects that the node performs. They are copies, because messages wait for a commit. */
    const checked = (symbol: string, effects: readonly Effect[]): readonly Effect[] => {
      try {
        return structuredClone(effects).flatMap((effect) => inPlaceOf(effect, symbol));
      } catch (error) {
        if (!(error instanceof TypeError || error instanceof DOMException)) throw error;
        return reporter.fail(['gossip', symbol], 'returns something that is no list of effects');
      }
    };

    const inPlaceOf = (effect: Effect, symbol: string): readonly Effect[] => {
      switch (effect.effect) {
        case 'deliver':
          return [{ effect: 'store', record: enter(effect.record) }, effect];
        // The store holds exactly the delivered records.
        case 'store':
        case 'forget':
          return [];
        case 'send':
        case 'broadcast': {
          const objection = objectionTo(effect.message);
          if (objection === undefined) return [effect];
          const what = `made a message (${effect.message.type}) that was not sent: ${objection}`;
          reporter.warn(['gossip', symbol], what);
          return [];
        }
        case 'schedule':
          if (effect.delayMs >= 0) return [effect];
          return reporter.fail(['gossip', symbol], `sets a timer of ${effect.delayMs} ms`);
        default:
          return [effect];
      }
    };

    /** The node confirms an own record after this step. If it were not stored, its number would be signed again. */
    const demandOwn = (symbol: string, claims: readonly Json[]): void => {
      for (const record of claims.filter(isOwn).map(open)) {
        if (typeof record === 'string' || !log.add(record)) continue;
        reporter.fail(['gossip', symbol], 'does not deliver a record that this node has signed');
      }
    };

    const importClaims = (now: number, claims: readonly Json[]): readonly Effect[] => {
      const passed = claims.filter(mayPass);
      if (passed.length === 0) return [];
      const effects = checked('import', own.import(now, structuredClone(passed)));
      demandOwn('import', passed);
      return effects;
    };

    return {
      knowledge: log,
      waiting() {
        const { records: count, missing } = own.waiting();
        const lacking = ownSequence - (log.clock().get(self) ?? 0);
        return { records: count + uncertified.size, missing, ...(lacking > 0 && { own: lacking }) };
      },
      restore(record) {
        if (lacksCertificate(record) || !log.add(record)) {
          throw new Error(`${record.id} names what is not held, or does not fit its chain`);
        }
        own.restore(structuredClone(record));
      },
      publish(now, record) {
        const effects = checked('publish', own.publish(now, structuredClone(record)));
        demandOwn('publish', [asJson(record)]);
        return effects;
      },
      import: importClaims,
      certified(now) {
        const ready = [...uncertified.values()].filter((record) => !lacksCertificate(record));
        for (const { id } of ready) uncertified.delete(id);
        return importClaims(now, ready.map(asJson));
      },
      receive: (now, peer, message) =>
        checked('receive', own.receive(now, peer, screened(message))).map((effect) =>
          effect.effect === 'deliver' ? { ...effect, peer } : effect,
        ),
      start: (now) => checked('start', own.start(now)),
      joined: (now, peer) => checked('joined', own.joined(now, peer)),
      left: (now, peer) => checked('left', own.left(now, peer)),
      elapsed: (now, timer) => checked('elapsed', own.elapsed(now, timer)),
    };
  };
