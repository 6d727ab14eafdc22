/** The nodes of question 17.7 (two-phase commit), as one program for all nodes. */
import type { ProtocolHost, ProtocolNode } from '#contracts/protocol.ts';
import type { CodeOf } from '#labs/harness/protocol-world/subject.ts';
import { createChoreography } from '#labs/harness/protocol-world/witness.ts';
import { ACCOUNTS, CREDIT_LIMIT, shardOf } from '../given.ts';
import type { Balances, Decision, Payment, Read } from '../given.ts';

const [VOTE_TIMEOUT_MS, INQUIRY_INTERVAL_MS] = [2_000, 1_000];

/** What a shard stores. `prepared` has the changes of balances of each payment in doubt, by its id. */
export interface Disk {
  balances: Balances;
  prepared: { [id: string]: Balances };
  ended: string[];
}

interface Shard {
  readonly host: ProtocolHost;
  readonly disk: Disk;
  /** Reads and prepares that have met a lock. */
  readonly waiting: (() => void)[];
}

interface Coordinator {
  readonly host: ProtocolHost;
  readonly log: { count: number; committed: string[] };
  /** Decides the open payment. */
  decide?: ((decision: Decision) => void) | undefined;
}

const holderOf = ({ prepared }: Disk, account: string): string | undefined =>
  Object.keys(prepared).find((id) => account in prepared[id]!);

const read = (shard: Shard, account: string, answer: (balance: number) => void): void => {
  if (holderOf(shard.disk, account)) shard.waiting.push(() => read(shard, account, answer));
  else answer(shard.disk.balances[account]!);
};

/** Returns the nodes for one run. */
export const createNodes = (): CodeOf => {
  const { send, receiveAt } = createChoreography();
  const shards = new Map<string, Shard>();
  const coordinators = new Map<string, Coordinator>();
  /** For the id of each payment, the function with which a shard repeats its yes. */
  const inquiries = new Map<string, (shard: string) => void>();

  /** All that happens to one payment, on every node. */
  const pay = (name: string, payment: Payment, answer: (decision: Decision) => void): void => {
    const { from, to, amount } = payment;
    const coordinator = (): Coordinator => coordinators.get(name)!;
    const { host, log } = coordinator();
    const id = `${name}.${++log.count}`;
    const involved = [...new Set([from, to].map(shardOf))];
    const missing = new Set(involved);

    const prepareAt = (shard: string): void => {
      const { host, disk, waiting } = shards.get(shard)!;
      if (disk.ended.includes(id) || id in disk.prepared) return;
      const mine = [from, to].filter((account) => shardOf(account) === shard);
      const holders = mine.flatMap((account) => holderOf(disk, account) ?? []);
      if (holders.some((holder) => holder < id)) return vote(shard, 'no');
      if (holders.length > 0) return void waiting.push(() => prepareAt(shard));
      if (mine.includes(from) && disk.balances[from]! - amount < -CREDIT_LIMIT)
        return vote(shard, 'no');
      disk.prepared[id] = Object.fromEntries(
        mine.map((account) => [account, account === from ? -amount : amount]),
      );
      host.store(disk);
      vote(shard, 'yes');
    };
    const vote = (shard: string, type: 'yes' | 'no'): void =>
      send(shards.get(shard)!.host, name, { type, id }, () => {
        if (coordinator().decide !== decide)
          return tell(shard, coordinator().log.committed.includes(id) ? 'commit' : 'abort');
        missing.delete(shard);
        if (type === 'no') decide('abort');
        else if (missing.size === 0) decide('commit');
      });
    const decide = (decision: Decision): void => {
      coordinator().decide = undefined;
      if (decision === 'commit') {
        log.committed.push(id);
        host.store(log);
      }
      for (const shard of involved) tell(shard, decision);
      answer(decision);
    };
    const tell = (shard: string, type: Decision): void =>
      send(coordinator().host, shard, { type, id }, () => {
        const { host, disk, waiting } = shards.get(shard)!;
        if (disk.ended.includes(id)) return;
        if (type === 'commit')
          for (const [account, change] of Object.entries(disk.prepared[id]!))
            disk.balances[account]! += change;
        delete disk.prepared[id];
        disk.ended.push(id);
        host.store(disk);
        for (const retry of waiting.splice(0)) retry();
      });

    inquiries.set(id, (shard) => vote(shard, 'yes'));
    host.store(log);
    coordinator().decide = decide;
    for (const shard of involved)
      send(host, shard, { type: 'prepare', id, payment }, () => prepareAt(shard));
    host.setTimer('votes', VOTE_TIMEOUT_MS);
  };

  const startCoordinator: ProtocolNode = (host) => {
    const log = (host.stored as Coordinator['log'] | undefined) ?? { count: 0, committed: [] };
    const coordinator: Coordinator = { host, log };
    coordinators.set(host.self, coordinator);
    return {
      receive: receiveAt(host),
      request: (payment, answer) => pay(host.self, payment as Payment, answer),
      elapsed: () => coordinator.decide?.('abort'),
    };
  };

  const startShard: ProtocolNode = (host) => {
    const balances = Object.fromEntries(ACCOUNTS[host.self]!.map((account) => [account, 0]));
    const disk = (host.stored as Disk | undefined) ?? { balances, prepared: {}, ended: [] };
    const shard = { host, disk, waiting: [] };
    shards.set(host.self, shard);
    host.setTimer('inquire', INQUIRY_INTERVAL_MS);
    return {
      receive: receiveAt(host),
      request: (operation, answer) => read(shard, (operation as Read).account, answer),
      elapsed() {
        for (const id of Object.keys(disk.prepared)) inquiries.get(id)!(host.self);
        host.setTimer('inquire', INQUIRY_INTERVAL_MS);
      },
    };
  };

  return (role) => (role === 'shard' ? startShard : startCoordinator);
};
