/**
 * Guards the gossip layer in a learner's own node. The learner's gossip decides what to deliver, what to send, and
 * when.
 *
 * A record is stored only if the reference has checked its id and signature, and a log of the reference has accepted
 * it. The node reads this log, so a mistake in the learner's log cannot make it sign one sequence number twice.
 */
import type { Effect } from '#contracts/effects.ts';
import type { CreateGossip } from '#contracts/gossip.ts';
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import { BATCH_MAX } from '#contracts/messages.ts';
import { refused } from '#contracts/outcome.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { claimedId } from '#reference/layers/gossip/claim.ts';
import { create as createLog } from '#reference/layers/gossip/topic-log.ts';
import type { GuardedRecords } from './answers.ts';
import { createEffectCheck, type CheckedTopic } from './effects.ts';
import type { Reporter } from './reporter.ts';

export const guardGossip =
  (create: CreateGossip, reporter: Reporter): CreateGossip =>
  (options) => {
    const { self, topic, trust, settings, reconciliation, isCertified = () => true } = options;
    const records = (options.records as GuardedRecords).reference ?? options.records;
    const log = createLog(topic);
    /** Entries whose certificate has no quorum yet. They wait here, because lab 07 has no certificates. */
    const uncertified = new Map<RecordId, SignedRecord>();
    /** The records that the running import has delivered. They are not stored before the import ends. */
    const imported = new Map<RecordId, SignedRecord>();
    /** The highest sequence number that this node's key is known to have signed. */
    let ownSequence = 0;

    /** Reads only records of this topic, because the store also has the records of private topics. */
    const read: CheckedTopic['read'] = (id) =>
      id !== undefined && log.has(id) ? (imported.get(id) ?? options.read(id)) : undefined;

    const open: CheckedTopic['open'] = (claim) => {
      const opened = records.open(claim);
      if (!opened.ok) return opened;
      const { topic: named, author } = opened.value;
      if (named !== topic) return refused('topic_unknown', `expected ${topic}, got ${named}`);
      if (trust.mayPublish(topic, author)) return opened;
      return refused('not_permitted', `${author} may not publish in ${topic}`);
    };

    const summary: CheckedTopic['summary'] = () => structuredClone(reconciliation.summarise(log));
    const checked = createEffectCheck({ log, open, read, summary }, reporter);
    const own = create({
      ...options,
      settings: { ...settings },
      read: (id) => structuredClone(read(id)),
    });

    const lacksCertificate = ({ certificate }: SignedRecord): boolean =>
      certificate !== undefined && !isCertified(certificate);

    /**
     * Lets the reference verify new records first. The learner's gossip gets the refused ones too, and has to detect
     * them.
     */
    const screen = (claims: readonly Json[], peer: Did) => {
      const refusals: Effect[] = [];
      const signed: SignedRecord[] = [];
      const passed = claims.filter((claim) => {
        if (read(claimedId(claim))) return true;
        const opened = open(claim);
        if (!opened.ok) {
          const event = `record_${opened.status}` as const;
          refusals.push({ effect: 'log', event, peer, detail: opened.reason, claim });
          return true;
        }
        const record = opened.value;
        if (record.author === self) ownSequence = Math.max(ownSequence, record.sequence);
        if (lacksCertificate(record)) {
          // If there is no room, a later pull brings the record again.
          if (uncertified.size < settings.waitingMax) uncertified.set(record.id, record);
          return false;
        }
        if (record.author === self) signed.push(record);
        return true;
      });
      return { passed, refusals, signed };
    };

    /**
     * Ends the node if the learner's gossip has not delivered a record that this node has signed. The node confirms
     * such a record after this step, and if it were not stored, its sequence number would be signed again.
     */
    const demandDelivered = (symbol: string, signed: readonly SignedRecord[]): void => {
      // The log takes only a record that is new, and whose parents are there.
      if (!signed.some((record) => log.add(record))) return;
      reporter.fail(['gossip', symbol], 'does not deliver a record that this node has signed');
    };

    /** Imports records in batches, because each call of the learner's code has a time limit. */
    const importClaims = (now: number, claims: readonly Json[]): readonly Effect[] => {
      const { passed, refusals: effects, signed } = screen(claims, self);
      for (let from = 0; from < passed.length; from += BATCH_MAX) {
        const batch = structuredClone(passed.slice(from, from + BATCH_MAX));
        for (const effect of checked('import', own.import(now, batch))) {
          if (effect.effect === 'store') imported.set(effect.record.id, effect.record);
          effects.push(effect);
        }
      }
      imported.clear();
      demandDelivered('import', signed);
      return effects;
    };

    return {
      knowledge: log,
      waiting() {
        const { records: count, missing } = { ...own.waiting() };
        if (!Number.isInteger(count) || !Array.isArray(missing)) {
          reporter.fail(
            ['gossip', 'waiting'],
            'does not return { records, missing } with a number and a list',
          );
        }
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
        demandDelivered('publish', [record]);
        return effects;
      },
      import: importClaims,
      certified(now) {
        const ready = [...uncertified.values()].filter((record) => !lacksCertificate(record));
        for (const { id } of ready) uncertified.delete(id);
        return importClaims(now, ready.map(asJson));
      },
      receive(now, peer, message) {
        const { passed, refusals } = screen('records' in message ? message.records : [], peer);
        const copy = structuredClone(
          'records' in message ? { ...message, records: passed } : message,
        );
        return [...refusals, ...checked('receive', own.receive(now, peer, copy), peer)];
      },
      start: (now) => checked('start', own.start(now)),
      joined: (now, peer) => checked('joined', own.joined(now, peer)),
      left: (now, peer) => checked('left', own.left(now, peer)),
      elapsed: (now, timer) => checked('elapsed', own.elapsed(now, timer)),
    };
  };
