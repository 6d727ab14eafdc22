/**
 * A solution written from the third hints alone. Where they offer a choice, it differs from the plain solution: the
 * coordinator logs each payment and repeats its decision, no shard inquires, and a payment waits at a lock.
 */
import { CREDIT_LIMIT, shardOf } from '#given/lab-17-two-phase-commit';
import type {
  Balances,
  Coordinator,
  Decision,
  Payment,
  Shard,
} from '#given/lab-17-two-phase-commit';

type Message = { type: 'prepare' | 'yes' | 'no' | Decision | 'ack'; id: string; payment?: Payment };
type Log = {
  count: number;
  unacknowledged: { [id: string]: { decision: Decision; shards: string[] } };
};

// Give each payment an id with its coordinator's name in it, and send prepare to its shards. A shard checks the limit
// if it keeps the payer, remembers the payment, and votes. The coordinator sends its decision, and a shard applies a
// commit to its own accounts.
//
// Count each shard once, and only for the id of its vote. Abort if the votes are overdue. A shard keeps the ids that
// have ended, and never prepares one again. Either the coordinator repeats its decision until it is acknowledged, or a
// shard inquires until it has the decision.
//
// Set the timers at the start of a node, too. Let a shard in doubt inquire, and answer abort for an id that is neither
// open nor logged as committed. Or log each payment before its prepare, and repeat a decision for it after the
// restart.
export const coordinator: Coordinator<Message, Log> = (host) => {
  const log = host.stored ?? { count: 0, unacknowledged: {} };
  let open: { id: string; missing: string[]; answer: (decision: Decision) => void } | undefined;

  const repeat = (): void => {
    for (const [id, { decision, shards }] of Object.entries(log.unacknowledged))
      if (id !== open?.id) for (const to of shards) host.send(to, { type: decision, id });
    host.setTimer('repeat', 300);
  };
  const decide = (decision: Decision): void => {
    if (!open) return;
    const { id, answer } = open;
    open = undefined;
    log.unacknowledged[id]!.decision = decision;
    host.store(log);
    answer(decision);
    repeat();
  };

  repeat();
  return {
    request(payment, answer) {
      const id = `${host.self}/${++log.count}`;
      const shards = [...new Set([shardOf(payment.from), shardOf(payment.to)])];
      log.unacknowledged[id] = { decision: 'abort', shards };
      host.store(log);
      open = { id, missing: shards, answer };
      for (const to of shards) host.send(to, { type: 'prepare', id, payment });
      host.setTimer('votes', 1_000);
    },
    elapsed: (timer) => (timer === 'votes' ? decide('abort') : repeat()),
    receive(from, { type, id }) {
      const sent = log.unacknowledged[id];
      if (type === 'ack' && sent) {
        sent.shards = sent.shards.filter((name) => name !== from);
        if (sent.shards.length === 0) delete log.unacknowledged[id];
      }
      if (type === 'ack' || id !== open?.id) return;
      open.missing = open.missing.filter((name) => name !== from);
      if (type === 'no' || open.missing.length === 0) decide(type === 'no' ? 'abort' : 'commit');
    },
  };
};

type Disk = { balances: Balances; prepared: { [id: string]: Payment }; ended: string[] };

// Count an account as locked while a prepared payment names it. Vote no for a payment that needs it, or let that one
// wait, with a timeout at its coordinator. Keep a list of waiting reads, and go through it after every commit and
// every abort.
//
// A coordinator stores its count of ids before a prepare, and a commit before it sends or answers it. A shard stores
// the payment before its yes. At the decision, it stores the balances, the end of the lock and the id in one call.
export const shard: Shard<Message, Disk> = (host) => {
  const disk = host.stored ?? { balances: {}, prepared: {}, ended: [] };
  const waiting: (() => void)[] = [];
  const mineOf = ({ from, to }: Payment): string[] =>
    [from, to].filter((account) => shardOf(account) === host.self);

  const whenFree = (accounts: string[], run: () => void): void => {
    const locked = Object.values(disk.prepared).flatMap(mineOf);
    if (accounts.some((each) => locked.includes(each))) waiting.push(() => whenFree(accounts, run));
    else run();
  };

  return {
    request: ({ account }, answer) =>
      whenFree([account], () => answer(disk.balances[account] ?? 0)),
    receive(sender, { type, id, payment }) {
      if (payment)
        return whenFree(mineOf(payment), () => {
          if (disk.ended.includes(id)) return;
          const left = (disk.balances[payment.from] ?? 0) - payment.amount;
          if (shardOf(payment.from) === host.self && left < -CREDIT_LIMIT)
            return host.send(sender, { type: 'no', id });
          disk.prepared[id] = payment;
          host.store(disk);
          host.send(sender, { type: 'yes', id });
        });
      if (!disk.ended.includes(id)) {
        const done = disk.prepared[id]!;
        for (const account of type === 'commit' ? mineOf(done) : [])
          disk.balances[account] =
            (disk.balances[account] ?? 0) + (account === done.to ? done.amount : -done.amount);
        delete disk.prepared[id];
        disk.ended.push(id);
        host.store(disk);
      }
      host.send(sender, { type: 'ack', id });
      for (const retry of waiting.splice(0)) retry();
    },
  };
};
