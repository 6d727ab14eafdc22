/**
 * Payments wait at locks, and never abort for a timeout. The coordinator asks the hill first and then the valley, so no
 * deadlock can arise. It has one payment on its disk, repeats each message, and answers after the acknowledgements.
 * A shard has one lock for all its accounts, and remembers ended payments by a watermark for each coordinator.
 */
import { CREDIT_LIMIT, shardOf } from '#given/lab-17-two-phase-commit';
import type {
  Balances,
  Coordinator,
  Decision,
  Payment,
  Shard,
} from '#given/lab-17-two-phase-commit';

type Message = {
  type: 'prepare' | 'yes' | 'no' | Decision | 'ack';
  serial: number;
  payment: Payment;
};

const RETRY_MS = 50;

export const coordinator: Coordinator<Message, Message> = (host) => {
  let current = host.stored;
  let missing: string[] = [];
  let answer: ((decision: Decision) => void) | undefined;
  let next: (() => void) | undefined;

  const send = (): void => {
    if (missing.length === 0) return;
    host.send(missing[0]!, current!);
    host.setTimer('retry', RETRY_MS);
  };
  const begin = (message: Message): void => {
    host.store((current = message));
    missing = [...new Set([message.payment.from, message.payment.to].map(shardOf))].sort();
    send();
  };

  // A restarted coordinator goes on with its payment, and a new one waits for that.
  if (current) begin(current);
  return {
    request(payment, reply) {
      next = () => {
        [next, answer] = [undefined, reply];
        begin({ type: 'prepare', serial: (current?.serial ?? 0) + 1, payment });
      };
      if (missing.length === 0) next();
    },
    elapsed: send,
    receive(from, { type, serial }) {
      if (serial !== current?.serial || from !== missing[0]) return;
      if ((type === 'ack') === (current.type === 'prepare')) return;
      if (type === 'no') return begin({ ...current, type: 'abort' });
      missing.shift();
      if (missing.length > 0) return send();
      if (type === 'yes') return begin({ ...current, type: 'commit' });
      answer?.(current.type as Decision);
      answer = undefined;
      next?.();
    },
  };
};

type Disk = { balances: Balances; ended: { [coordinator: string]: number }; holder?: string };

export const shard: Shard<Message, Disk> = (host) => {
  const disk: Disk = host.stored ?? { balances: {}, ended: {} };
  const reads: (() => void)[] = [];
  const balanceOf = (account: string): number => disk.balances[account] ?? 0;
  const answerReads = (): void => {
    if (!disk.holder) for (const read of reads.splice(0)) read();
  };
  return {
    request({ account }, answer) {
      reads.push(() => answer(balanceOf(account)));
      answerReads();
    },
    receive(sender, message) {
      const { type, serial, payment } = message;
      const { from, to, amount } = payment;
      const hasEnded = serial <= (disk.ended[sender] ?? 0);
      if (type === 'prepare') {
        // A prepare that meets the lock gets no vote, and so comes again.
        if (hasEnded || (disk.holder ?? sender) !== sender) return;
        if (shardOf(from) === host.self && balanceOf(from) - amount < -CREDIT_LIMIT)
          return host.send(sender, { ...message, type: 'no' });
        if (!disk.holder) host.store(Object.assign(disk, { holder: sender }));
        return host.send(sender, { ...message, type: 'yes' });
      }
      if (!hasEnded) {
        if (type === 'commit' && shardOf(from) === host.self)
          disk.balances[from] = balanceOf(from) - amount;
        if (type === 'commit' && shardOf(to) === host.self)
          disk.balances[to] = balanceOf(to) + amount;
        if (disk.holder === sender) delete disk.holder;
        disk.ended[sender] = serial;
        host.store(disk);
      }
      host.send(sender, { ...message, type: 'ack' });
      answerReads();
    },
  };
};
