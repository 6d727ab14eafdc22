/** Chandy and Lamport's snapshot of the money in three banks. It needs FIFO channels that lose nothing. */
import type { Draw, ProtocolNode, ProtocolRun } from '#contracts/protocol.ts';
import { protocolOf, sampleOf, THREE_NAMES } from './sample.ts';

const CORRECT = ['correct'] as const;
const MISTAKES = ['records-after-the-marker', 'markers-leave-later'] as const;
type Variant = (typeof CORRECT | typeof MISTAKES)[number];

const OPENING_BALANCE = 100;

type Operation = { kind: 'snapshot' } | { kind: 'pay'; to: string; amount: number };

interface Bank {
  message: { type: 'marker'; id: string } | { type: 'money'; amount: number };
  operation: Operation;
  result: 'ok';
  /** One bank's part of a snapshot: its recorded balance, plus the money that was on its way to the bank. */
  output: { id: string; sum: number };
  view: { balance: number; recording: string[] };
}

interface Recording {
  sum: number;
  /** The banks whose marker has not arrived. */
  openChannels: Set<string>;
}

const bank =
  (variant: Variant): ProtocolNode<Bank> =>
  (host) => {
    const others = host.nodes('bank').filter((name) => name !== host.self);
    const recordings = new Map<string, Recording>();
    let balance = OPENING_BALANCE;

    const sendMarkers = (id: string): void => {
      for (const to of others) host.send(to, { type: 'marker', id });
    };

    const record = (id: string): Recording => {
      const recording = { sum: balance, openChannels: new Set(others) };
      recordings.set(id, recording);
      if (variant === 'markers-leave-later') host.setTimer(id, 0);
      else sendMarkers(id);
      return recording;
    };

    const isRecorded = (from: string, { openChannels }: Recording): boolean =>
      variant === 'records-after-the-marker' ? openChannels.size > 0 : openChannels.has(from);

    return {
      view: () => ({
        balance,
        recording: [...recordings].flatMap(([id, { openChannels }]) =>
          openChannels.size > 0 ? [id] : [],
        ),
      }),
      request(operation, answer) {
        if (operation.kind === 'snapshot') record(`${host.self}#${recordings.size}`);
        else {
          balance -= operation.amount;
          host.send(operation.to, { type: 'money', amount: operation.amount });
        }
        answer('ok');
      },
      elapsed: sendMarkers,
      receive(from, message) {
        if (message.type === 'money') {
          balance += message.amount;
          for (const each of recordings.values())
            if (isRecorded(from, each)) each.sum += message.amount;
          return;
        }
        const { id } = message;
        const { sum, openChannels } = recordings.get(id) ?? record(id);
        openChannels.delete(from);
        if (openChannels.size === 0) host.emit({ id, sum });
      },
    };
  };

/** The total of each snapshot to which all banks have contributed their parts. */
const totalsOf = (outputs: ProtocolRun<Bank>['outputs']): number[] => {
  const parts = new Map<string, number[]>();
  for (const { value } of outputs) parts.set(value.id, [...(parts.get(value.id) ?? []), value.sum]);
  return [...parts.values()]
    .filter((sums) => sums.length === THREE_NAMES.length)
    .map((sums) => sums.reduce((a, b) => a + b));
};

const drawOperation = (draw: Draw, node: string): Operation => {
  if (draw.next() < 0.2) return { kind: 'snapshot' };
  const to = draw.pick(THREE_NAMES.filter((name) => name !== node));
  return { kind: 'pay', to, amount: draw.unique() };
};

/** The banks pay each other, and any of them may start a snapshot. Messages are late, but nothing else goes wrong. */
export const snapshot = sampleOf({
  name: 'snapshot',
  correct: CORRECT,
  mistakes: MISTAKES,
  protocols: (variant) => [
    protocolOf({
      roles: {
        bank: {
          code: bank(variant),
          names: THREE_NAMES,
          request: drawOperation,
          openRequestsMax: 1,
        },
      },
      faults: [],
      always: {
        'no money is made or lost': ({ outputs }) =>
          totalsOf(outputs).every((total) => total === THREE_NAMES.length * OPENING_BALANCE),
      },
      eventually: {
        'snapshots end': ({ outputs, history }) =>
          totalsOf(outputs).length ===
          history.filter(({ input }) => input.kind === 'snapshot').length,
      },
    }),
  ],
});
