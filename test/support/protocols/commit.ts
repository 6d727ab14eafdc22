/** Two-phase commit with presumed abort, for payments between accounts on two shards. */
import type { Model } from '#reference/sim/linearizability/check.ts';
import { answered, linearizable } from '#reference/sim/protocol/laws.ts';
import type { Draw, ProtocolNode } from '#contracts/protocol.ts';
import { FAULTS, protocolOf, sampleOf } from './sample.ts';

const CORRECT = ['correct'] as const;
const MISTAKES = [
  'forgets-ended-ids',
  'always-aborts',
  'tells-before-it-logs',
  'votes-before-it-logs',
  'aborts-in-doubt',
  'never-inquires',
  'reads-past-the-lock',
  'no-lock-for-payments',
  'counts-votes',
  'ids-begin-again',
  'presumes-abort-while-open',
] as const;
type Variant = (typeof CORRECT | typeof MISTAKES)[number];

const BALANCE_MIN = -10;
const VOTE_TIMEOUT_MS = 2_000;
const INQUIRY_INTERVAL_MS = 1_000;

type Account = 'ann' | 'ben' | 'dora';
type Decision = 'commit' | 'abort';

interface Payment {
  kind: 'pay';
  from: Account;
  to: Account;
  amount: number;
}

interface Read {
  kind: 'read';
  account: Account;
}

/** The id of a transaction is the name of its coordinator and a number, such as `c1#3`. */
type Message =
  | { type: 'prepare'; id: string; payment: Payment }
  | { type: 'yes' | 'no' | 'inquire' | Decision; id: string };

interface Coordinator {
  message: Message;
  stored: { count: number; committed: string[] };
  operation: Payment;
  result: Decision;
  view: 'idle' | { id: string; votes: string[] };
}

interface Shard {
  message: Message;
  stored: {
    balances: Partial<Record<Account, number>>;
    prepared: Record<string, Payment>;
    ended: string[];
  };
  operation: Read;
  result: number;
  view: { balances: Record<string, number>; locks: Account[] };
}

interface Transaction {
  id: string;
  shards: string[];
  votes: Set<string>;
  answer: (decision: Decision) => void;
}

const shardOf = (account: Account): string => (account === 'dora' ? 'hill' : 'valley');
const accountsOf = (shard: string): Account[] => (shard === 'hill' ? ['dora'] : ['ann', 'ben']);
const coordinatorOf = (id: string): string => id.slice(0, id.indexOf('#'));

const coordinator =
  (variant: Variant): ProtocolNode<Coordinator> =>
  (host) => {
    const disk = host.stored ?? { count: 0, committed: [] };
    if (variant === 'ids-begin-again') disk.count = 0;
    let open: Transaction | undefined;

    const decide = ({ id, shards, answer }: Transaction, decision: Decision): void => {
      open = undefined;
      if (decision === 'commit') {
        disk.committed.push(id);
        if (variant !== 'tells-before-it-logs') host.store(disk);
      }
      for (const to of shards) host.send(to, { type: decision, id });
      if (variant === 'tells-before-it-logs') host.store(disk);
      answer(decision);
    };

    /** A transaction that the log does not list as committed is presumed to be aborted. */
    const sendOutcome = (to: string, id: string): void =>
      host.send(to, { type: disk.committed.includes(id) ? 'commit' : 'abort', id });

    return {
      view: () => (open ? { id: open.id, votes: [...open.votes] } : 'idle'),
      request(payment, answer) {
        disk.count += 1;
        host.store(disk);
        const id = `${host.self}#${disk.count}`;
        const shards = [...new Set([payment.from, payment.to].map(shardOf))];
        open = { id, shards, votes: new Set(), answer };
        for (const to of shards) host.send(to, { type: 'prepare', id, payment });
        host.setTimer('votes', VOTE_TIMEOUT_MS);
      },
      elapsed() {
        if (open) decide(open, 'abort');
      },
      receive(from, { type, id }) {
        if (id !== open?.id) return sendOutcome(from, id);
        if (variant === 'presumes-abort-while-open' && type === 'inquire')
          return sendOutcome(from, id);
        if (type === 'no') return decide(open, 'abort');
        if (type !== 'yes') return;
        open.votes.add(variant === 'counts-votes' ? `${from}${open.votes.size}` : from);
        if (open.votes.size === open.shards.length)
          decide(open, variant === 'always-aborts' ? 'abort' : 'commit');
      },
    };
  };

const shard =
  (variant: Variant): ProtocolNode<Shard> =>
  (host) => {
    const disk = host.stored ?? { balances: {}, prepared: {}, ended: [] };
    const accounts = accountsOf(host.self);
    let openRead: { account: Account; answer: (balance: number) => void } | undefined;

    const isMine = (account: Account): boolean => accounts.includes(account);
    const balanceOf = (account: Account): number => disk.balances[account] ?? 0;
    const isLocked = (account: Account): boolean =>
      isMine(account) &&
      Object.values(disk.prepared).some(({ from, to }) => from === account || to === account);

    const answerRead = (): void => {
      if (!openRead) return;
      const { account, answer } = openRead;
      if (variant !== 'reads-past-the-lock' && isLocked(account)) return;
      openRead = undefined;
      answer(balanceOf(account));
    };

    const end = (id: string, decision: Decision): void => {
      const payment = disk.prepared[id];
      if (payment && decision === 'commit') {
        const { from, to, amount } = payment;
        if (isMine(from)) disk.balances[from] = balanceOf(from) - amount;
        if (isMine(to)) disk.balances[to] = balanceOf(to) + amount;
      }
      delete disk.prepared[id];
      disk.ended.push(id);
      host.store(disk);
      answerRead();
    };

    /** A shard that finds an account locked votes no, so no transaction waits for another. */
    const vote = (sender: string, id: string, payment: Payment): void => {
      if (disk.prepared[id]) return host.send(sender, { type: 'yes', id });
      const { from, to, amount } = payment;
      const hasConflict = variant !== 'no-lock-for-payments' && (isLocked(from) || isLocked(to));
      const isCovered = !isMine(from) || balanceOf(from) - amount >= BALANCE_MIN;
      if (hasConflict || !isCovered) {
        end(id, 'abort');
        return host.send(sender, { type: 'no', id });
      }
      disk.prepared[id] = payment;
      if (variant !== 'votes-before-it-logs') host.store(disk);
      host.send(sender, { type: 'yes', id });
      if (variant === 'votes-before-it-logs') host.store(disk);
    };

    host.setTimer('inquire', INQUIRY_INTERVAL_MS);
    return {
      view: () => ({
        balances: Object.fromEntries(accounts.map((account) => [account, balanceOf(account)])),
        locks: accounts.filter(isLocked),
      }),
      request({ account }, answer) {
        openRead = { account, answer };
        answerRead();
      },
      elapsed() {
        for (const id of Object.keys(disk.prepared)) {
          if (variant === 'aborts-in-doubt') end(id, 'abort');
          else if (variant !== 'never-inquires')
            host.send(coordinatorOf(id), { type: 'inquire', id });
        }
        host.setTimer('inquire', INQUIRY_INTERVAL_MS);
      },
      receive(from, message) {
        const { id } = message;
        if (variant !== 'forgets-ended-ids' && disk.ended.includes(id)) return;
        if (message.type === 'prepare') vote(from, id, message.payment);
        else end(id, message.type === 'commit' ? 'commit' : 'abort');
      },
    };
  };

/** The sequential specification: all accounts are in one place, and one operation runs at a time. */
const BANK: Model<Record<Account, number>, Payment | Read, Decision | number> = {
  initial: { ann: 0, ben: 0, dora: 0 },
  step(state, operation) {
    if (operation.kind === 'read') return { state, output: state[operation.account] };
    const { from, to, amount } = operation;
    if (state[from] - amount < BALANCE_MIN) return { state, output: 'abort' };
    return {
      state: { ...state, [from]: state[from] - amount, [to]: state[to] + amount },
      output: 'commit',
    };
  },
};

const drawPayment = (draw: Draw): Payment => {
  const [from, to] = draw.pick([
    ['ann', 'dora'],
    ['ann', 'dora'],
    ['dora', 'ann'],
    ['ben', 'dora'],
    ['ann', 'ben'],
  ]);
  return { kind: 'pay', from, to, amount: draw.pick([1, 2, 4, 6, 7]) };
};

const readsOf = (node: string): Read[] =>
  accountsOf(node).map((account) => ({ kind: 'read', account }));

/** Two coordinators take payments, and two shards answer reads of their accounts. */
export const commit = sampleOf({
  name: 'commit',
  correct: CORRECT,
  mistakes: MISTAKES,
  protocols: (variant) => [
    protocolOf({
      roles: {
        coordinator: {
          code: coordinator(variant),
          names: ['c1', 'c2'],
          request: drawPayment,
          openRequestsMax: 1,
        },
        shard: {
          code: shard(variant),
          names: ['valley', 'hill'],
          request: (draw, node) => draw.pick(readsOf(node)),
          openRequestsMax: 1,
          lastRequests: readsOf,
        },
      },
      faults: FAULTS,
      always: {
        // A conflict or a timeout can abort any payment, and an aborted payment has no effect.
        linearizable: linearizable(BANK, ({ response }) => response?.output !== 'abort'),
        'commits if all is well': ({ faultless, history }) =>
          !faultless ||
          history.find(({ input }) => input.kind === 'pay')?.response?.output !== 'abort',
      },
      eventually: { answered },
    }),
  ],
});
