/**
 * The nodes of question 18.6 (CRDTs): an operation-based OR-set without tombstones, as one program for all replicas. It
 * repeats no message, and has no disk.
 */
import type { ProtocolHost } from '#contracts/protocol.ts';
import type { CodeOf } from '#labs/harness/protocol-world/subject.ts';
import { createChoreography } from '#labs/harness/protocol-world/witness.ts';
import type { SetOperation } from '../given.ts';

interface Replica {
  readonly host: ProtocolHost;
  /** The item of each live tag. The id of an add is its tag. */
  readonly live: Map<string, string>;
  readonly applied: Set<string>;
  /** The updates that have arrived, and wait for earlier ones. */
  readonly held: { readonly isReady: () => boolean; readonly deliver: () => void }[];
  count: number;
}

/** Returns the replicas for one run, with this fault of the question or without any. */
export const createNodes = (fault?: string): CodeOf => {
  const { send, receiveAt } = createChoreography();
  const replicas = new Map<string, Replica>();

  /** All that happens to one update, on every replica. */
  const update = (author: Replica, type: string, item: string, answer: () => void): void => {
    const { host } = author;
    const id = `${host.self}.${++author.count}`;
    const after = [...author.applied];
    const awaited = after.filter(
      (each) => fault !== 'order-per-sender' || each.startsWith(`${host.self}.`),
    );

    const applyAt = ({ live, applied }: Replica): void => {
      if (applied.has(id) && fault !== 'applies-twice') return;
      applied.add(id);
      if (type === 'add') live.set(id, item);
      else for (const tag of after) if (live.get(tag) === item) live.delete(tag);
    };
    const arriveAt = (replica: Replica): void => {
      const { held, applied } = replica;
      held.push({
        isReady: () => awaited.every((each) => applied.has(each)),
        deliver: () => applyAt(replica),
      });
      for (let at; (at = held.findIndex(({ isReady }) => isReady())) >= 0;)
        held.splice(at, 1)[0]!.deliver();
    };

    applyAt(author);
    answer();
    for (const to of host.nodes().filter((name) => name !== host.self))
      send(host, to, { type, id, item, after }, () => arriveAt(replicas.get(to)!));
  };

  return () => (host) => {
    const replica: Replica = { host, live: new Map(), applied: new Set(), held: [], count: 0 };
    replicas.set(host.self, replica);
    return {
      receive: receiveAt(host),
      request(request, answer) {
        const operation = request as SetOperation;
        if (operation.kind === 'read') answer([...new Set(replica.live.values())].sort());
        else update(replica, operation.kind, operation.item, () => answer('ok'));
      },
    };
  };
};
