/**
 * Payments neither wait nor abort at a lock: a shard reserves the hours of each prepared payment, which is called
 * _escrow_. Ids are random, so a coordinator stores only commits. It sends no decision by itself: the shards inquire.
 */
import { CREDIT_LIMIT, shardOf } from '#given/lab-17-two-phase-commit';
import type { Coordinator, Decision, Payment, Shard } from '#given/lab-17-two-phase-commit';

type Message = { type: 'prepare' | 'yes' | 'no' | Decision; id: number; payment?: Payment };

export const coordinator: Coordinator<Message, number[]> = (host) => {
  const committed = host.stored ?? [];
  let open: { id: number; missing: Set<string>; answer: (decision: Decision) => void } | undefined;
  const decide = (decision: Decision): void => {
    if (!open) return;
    if (decision === 'commit') host.store((committed.push(open.id), committed));
    open.answer(decision);
    open = undefined;
  };
  return {
    request(payment, answer) {
      const missing = new Set([payment.to, payment.from].map(shardOf));
      open = { id: host.random(), missing, answer };
      for (const to of missing) host.send(to, { type: 'prepare', id: open.id, payment });
      host.setTimer('votes', 8_000);
    },
    elapsed: () => decide('abort'),
    receive(from, { type, id }) {
      if (id !== open?.id)
        host.send(from, { type: committed.includes(id) ? 'commit' : 'abort', id });
      else if (type === 'no') decide('abort');
      else if (open.missing.delete(from) && open.missing.size === 0) decide('commit');
    },
  };
};

/** The disk is a log of all payments, from which each balance is computed. */
type Entry = Payment & { id: number; coordinator: string; state: 'yes' | 'no' | Decision };

export const shard: Shard<Message, Entry[]> = (host) => {
  const log = host.stored ?? [];
  let reads: (() => boolean)[] = [];
  const inState = (state: Entry['state']): Entry[] => log.filter((each) => each.state === state);
  const sumOf = (state: Entry['state'], side: 'from' | 'to', account: string): number =>
    inState(state).reduce((sum, each) => sum + (each[side] === account ? each.amount : 0), 0);
  const balanceOf = (account: string): number =>
    sumOf('commit', 'to', account) - sumOf('commit', 'from', account);

  const inquire = (): void => {
    for (const { coordinator: to, id } of inState('yes')) host.send(to, { type: 'yes', id });
    host.setTimer('inquire', 200);
  };
  inquire();
  return {
    request({ account }, answer) {
      const isWaiting = (): boolean => {
        if (inState('yes').some(({ from, to }) => from === account || to === account)) return true;
        answer(balanceOf(account));
        return false;
      };
      if (isWaiting()) reads.push(isWaiting);
    },
    elapsed: inquire,
    receive(sender, { type, id, payment }) {
      const known = log.find((each) => each.id === id);
      if (payment && !known) {
        const { from, amount } = payment;
        const left = balanceOf(from) - sumOf('yes', 'from', from) - amount;
        const state = shardOf(from) === host.self && left < -CREDIT_LIMIT ? 'no' : 'yes';
        log.push({ ...payment, id, coordinator: sender, state });
        host.store(log);
        host.send(sender, { type: state, id });
      } else if (!payment && known?.state === 'yes') {
        known.state = type as Decision;
        host.store(log);
        reads = reads.filter((isWaiting) => isWaiting());
      }
    },
  };
};
