/**
 * The witness is the global observer of a simulation: it sees the events of every node as they happen. It checks the
 * properties that concern a run as a whole:
 *
 *   causal   no node delivers a record before all its parents
 *   alike    no two nodes give one record different verdicts
 *   single   no honest author signs one sequence number twice, whatever happened to its disk
 *   calm     no crash makes a node believe that it lost data, or that its data directory is a copy
 *   kept     a node that once had an acknowledged entry has it for ever ("set-full" of Jepsen:
 *            an entry is stable when every node has it, and lost when a later check misses it)
 *
 * Each property is reported once for a node, so that one mistake does not hide the others.
 */
import type { HomeStatus } from '#contracts/acknowledged.ts';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import type { NodeEvent } from '#contracts/node.ts';
import type { Violation } from './checkers.ts';
import type { NodePlace } from './cluster.ts';

/** The milliseconds that entries took to reach every node: the median, the 95th percentile and the maximum. */
export interface Latencies {
  readonly median: number;
  readonly most: number;
  readonly all: number;
}

export interface Witness {
  started(place: NodePlace): void;
  happened(place: NodePlace, event: NodeEvent): void;
  /**
   * Notes that a node was restored from a backup. It may lack entries that it had, and may report that its data
   * directory is a copy.
   */
  restored(place: NodePlace): void;
  /** Checks that no running member has lost an acknowledged entry, and notes which entries have become stable. */
  look(members: readonly NodePlace[], acknowledged: ReadonlySet<RecordId>): void;
  /** The records that at least one of these members has stored, and no other member. */
  storedOnlyBy(places: ReadonlySet<number>): ReadonlySet<RecordId>;
  readonly violations: readonly Violation[];
  /** The number of deliveries on all nodes. 0 means that the run tested nothing. */
  readonly deliveries: number;
  /** The number of acknowledged entries that every member had at the same time. */
  readonly stable: number;
  latencies(): Latencies | undefined;
}

/** What is known of one entry. */
interface Life {
  readonly knownAtMs: number;
  readonly holders: Set<number>;
  stableAtMs: number | undefined;
}

export const createWitness = (now: () => number, liars: () => ReadonlySet<Did>): Witness => {
  const violations: Violation[] = [];
  const told = new Set<string>();
  /** For each member, the records that its running node has loaded at its start or delivered since. */
  const held = new Map<number, Set<RecordId>>();
  const verdicts = new Map<RecordId, { readonly status: string; readonly by: string }>();
  const numbers = new Map<string, RecordId>();
  const lives = new Map<RecordId, Life>();
  const restored = new Set<NodePlace>();
  let deliveries = 0;
  let stable = 0;

  const report = (law: Violation['law'], { name }: NodePlace, detail: string): void => {
    if (told.has(`${law} ${name}`)) return;
    told.add(`${law} ${name}`);
    violations.push({ law, node: name, detail });
  };

  const heldBy = ({ index }: NodePlace): Set<RecordId> =>
    held.getOrInsertComputed(index, () => new Set());

  const lifeOf = (id: RecordId): Life =>
    lives.getOrInsertComputed(id, () => ({
      knownAtMs: now(),
      holders: new Set(),
      stableAtMs: undefined,
    }));

  const checkNumber = (place: NodePlace, { topic, author, sequence, id }: SignedRecord): void => {
    if (liars().has(author)) return;
    const key = `${topic} ${author} ${sequence}`;
    const known = numbers.get(key);
    numbers.set(key, known ?? id);
    if (known === undefined || known === id) return;
    report('single', place, `${author} signed number ${sequence} twice: ${known} and ${id}`);
  };

  const checkVerdict = (place: NodePlace, id: RecordId, status: string): void => {
    const known = verdicts.get(id);
    verdicts.set(id, known ?? { status, by: place.name });
    if (known === undefined || known.status === status) return;
    report('alike', place, `${id} is ${status} here and ${known.status} on ${known.by}`);
  };

  /** Whether a restore from a backup explains why a node has stopped signing, or that it signs again. */
  const isExplained = (place: NodePlace, status: HomeStatus | undefined): boolean =>
    restored.has(place) && (status === undefined || status === 'home_copied');

  return {
    violations,
    get deliveries() {
      return deliveries;
    },
    get stable() {
      return stable;
    },
    started(place) {
      const { loss, objection } = place.node?.home() ?? {};
      const alarm =
        loss?.reason ?? (isExplained(place, objection?.status) ? undefined : objection?.reason);
      if (alarm !== undefined) report('calm', place, alarm);
      const known = heldBy(place);
      known.clear();
      for (const { topic } of place.topics()) {
        for (const id of place.node?.knowledge(topic).ordered() ?? []) {
          known.add(id);
          lifeOf(id).holders.add(place.index);
        }
      }
    },
    restored(place) {
      restored.add(place);
      for (const { holders } of lives.values()) holders.delete(place.index);
    },
    happened(place, event) {
      if (event.event === 'signing' && !isExplained(place, event.status)) {
        report('calm', place, event.reason);
      }
      const isOfCouncil = event.event === 'heard' && event.record.topic === COUNCIL_TOPIC;
      if (event.event !== 'delivered' && !isOfCouncil) return;
      const { record } = event;
      const known = heldBy(place);
      deliveries += 1;
      const unmet = linksOf(record).find((id) => !known.has(id));
      if (unmet !== undefined) {
        report('causal', place, `${record.id} was delivered before ${unmet}, which it names`);
      }
      known.add(record.id);
      checkNumber(place, record);
      if (event.event === 'delivered') checkVerdict(place, record.id, event.verdict.status);
      lifeOf(record.id).holders.add(place.index);
    },
    look(members, acknowledged) {
      for (const place of members) {
        const { node } = place;
        if (node === undefined) continue;
        const knowledge = place.topics().map(({ topic }) => node.knowledge(topic));
        for (const id of acknowledged) {
          if (!lifeOf(id).holders.has(place.index)) continue;
          if (knowledge.some((each) => each.has(id))) continue;
          report('kept', place, `${id} was promised and here, and is gone`);
        }
      }
      for (const id of acknowledged) {
        const life = lifeOf(id);
        if (life.stableAtMs !== undefined) continue;
        if (!members.every(({ index }) => life.holders.has(index))) continue;
        life.stableAtMs = now();
        stable += 1;
      }
    },
    storedOnlyBy(places) {
      const isTheirs = ({ holders }: Life): boolean =>
        holders.size > 0 &&
        holders.size <= places.size &&
        [...holders].every((index) => places.has(index));
      return new Set([...lives].filter(([, life]) => isTheirs(life)).map(([id]) => id));
    },
    latencies() {
      const sorted = [...lives.values()]
        .flatMap(({ knownAtMs, stableAtMs }) =>
          stableAtMs === undefined ? [] : [stableAtMs - knownAtMs],
        )
        .sort((left, right) => left - right);
      const at = (share: number): number => sorted[Math.floor(share * (sorted.length - 1))]!;
      return sorted.length === 0 ? undefined : { median: at(0.5), most: at(0.95), all: at(1) };
    },
  };
};
