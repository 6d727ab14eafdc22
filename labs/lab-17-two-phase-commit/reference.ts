/**
 * The reference implementation of lab 17: two-phase commit with presumed abort. A payment waits at a lock only if its
 * id is smaller than that of the holder, as in _wait-die_, so no two payments wait for each other.
 */
import { ACCOUNTS, CREDIT_LIMIT, shardOf } from './given.ts';
import type { Balances, Coordinator, Decision, Payment, Shard } from './given.ts';

type Prepare = { type: 'prepare'; id: string; payment: Payment };
/** An id is the name of a coordinator and a count: `c1.3`. A shard in doubt repeats its yes, which is its inquiry. */
type Message = Prepare | { type: 'yes' | 'no' | Decision; id: string };

const [VOTE_TIMEOUT_MS, INQUIRY_INTERVAL_MS] = [2_000, 1_000];

const shardsOf = ({ from, to }: Payment): string[] => [...new Set([from, to].map(shardOf))];
const coordinatorOf = (id: string): string => id.split('.')[0]!;

export const coordinator: Coordinator<Message, { count: number; committed: string[] }> = (host) => {
  const log = host.stored ?? { count: 0, committed: [] };
  let open: (Prepare & { missing: Set<string>; answer: (decision: Decision) => void }) | undefined;

  const decide = (decision: Decision): void => {
    if (!open) return;
    const { id, payment, answer } = open;
    open = undefined;
    if (decision === 'commit') {
      log.committed.push(id);
      host.store(log);
    }
    for (const to of shardsOf(payment)) host.send(to, { type: decision, id });
    answer(decision);
  };

  return {
    request(payment, answer) {
      const prepare = { type: 'prepare', id: `${host.self}.${++log.count}`, payment } as const;
      host.store(log);
      open = { ...prepare, missing: new Set(shardsOf(payment)), answer };
      for (const to of open.missing) host.send(to, prepare);
      host.setTimer('votes', VOTE_TIMEOUT_MS);
    },
    elapsed: () => decide('abort'),
    receive(from, { type, id }) {
      if (id !== open?.id)
        return host.send(from, { type: log.committed.includes(id) ? 'commit' : 'abort', id });
      open.missing.delete(from);
      if (type === 'no') decide('abort');
      else if (open.missing.size === 0) decide('commit');
    },
  };
};

/**
 * The stored state of a shard. `prepared` maps the id of each prepared payment to its changes of balances. The accounts
 * in it are locked.
 */
export interface Disk {
  balances: Balances;
  prepared: { [id: string]: Balances };
  ended: string[];
}

export const shard: Shard<Message, Disk> = (host) => {
  const accounts = ACCOUNTS[host.self]!;
  const balances = Object.fromEntries(accounts.map((account) => [account, 0]));
  const disk = host.stored ?? { balances, prepared: {}, ended: [] };
  /** Reads and prepares that have met a lock. Each is tried again when a lock ends. */
  const waiting: (() => void)[] = [];

  const holderOf = (account: string): string | undefined =>
    Object.keys(disk.prepared).find((id) => account in disk.prepared[id]!);

  const read = (account: string, answer: (balance: number) => void): void => {
    if (holderOf(account)) waiting.push(() => read(account, answer));
    else answer(disk.balances[account]!);
  };

  const prepare = (id: string, payment: Payment): void => {
    const vote = (type: 'yes' | 'no'): void => host.send(coordinatorOf(id), { type, id });
    if (disk.ended.includes(id) || id in disk.prepared) return;
    const { from, to, amount } = payment;
    const mine = [from, to].filter((account) => accounts.includes(account));
    const holders = mine.flatMap((account) => holderOf(account) ?? []);
    if (holders.some((holder) => holder < id)) return vote('no');
    if (holders.length > 0) return void waiting.push(() => prepare(id, payment));
    if (mine.includes(from) && disk.balances[from]! - amount < -CREDIT_LIMIT) return vote('no');
    disk.prepared[id] = Object.fromEntries(
      mine.map((account) => [account, account === from ? -amount : amount]),
    );
    host.store(disk);
    vote('yes');
  };

  const end = (id: string, decision: Decision): void => {
    if (disk.ended.includes(id)) return;
    if (decision === 'commit')
      for (const [account, change] of Object.entries(disk.prepared[id]!))
        disk.balances[account]! += change;
    delete disk.prepared[id];
    disk.ended.push(id);
    host.store(disk);
    for (const retry of waiting.splice(0)) retry();
  };

  host.setTimer('inquire', INQUIRY_INTERVAL_MS);
  return {
    request: ({ account }, answer) => read(account, answer),
    elapsed() {
      for (const id of Object.keys(disk.prepared)) host.send(coordinatorOf(id), { type: 'yes', id });
      host.setTimer('inquire', INQUIRY_INTERVAL_MS);
    },
    receive(_, message) {
      if (message.type === 'prepare') prepare(message.id, message.payment);
      else if (message.type === 'commit' || message.type === 'abort') end(message.id, message.type);
    },
  };
};
