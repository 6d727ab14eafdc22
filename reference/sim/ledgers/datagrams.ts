/**
 * The connectionless network of the quorum ledger and the Raft ledger in `npm run sim ledgers`. Its messages are
 * delayed and lost by the same code as a simulated node's frames.
 */
import { createTopology } from '../network/topology.ts';
import { createTrafficBook } from '../network/traffic.ts';
import { createRandom } from '../random.ts';
import { createScheduler } from '../scheduler.ts';
import { conditionsOf, nodesOf, type Ledger, type Setup } from './ledger.ts';

/** The most messages that may be in flight. More count as a flood of the network. */
export const IN_FLIGHT_MAX = 10_000;

/** Ends a run that would otherwise fill the memory. */
export class Flood extends Error {}

export interface Datagrams<Message> extends Pick<Ledger, 'scheduler' | 'partition' | 'messages'> {
  /** These nodes neither send nor receive. */
  readonly stopped: Set<number>;
  /** Sends a copy, as JSON. A message to the sender itself is never lost, and is not counted. Throws `Flood`. */
  send(from: number, to: number, message: Message): void;
}

export const createDatagrams = <Message>(
  setup: Setup,
  receive: (to: number, from: number, message: Message) => void,
): Datagrams<Message> => {
  const scheduler = createScheduler(0);
  const topology = createTopology({
    scheduler,
    random: createRandom(setup.seed).fork('network'),
    conditions: conditionsOf(setup),
    traffic: createTrafficBook(),
    changed() {},
  });
  const addresses = nodesOf(setup).map(String);
  const paths = addresses.map((from) => addresses.map((to) => topology.path(from, to)));
  const stopped = new Set<number>();
  const inFlight = new Set<string>();
  let sent = 0;

  return {
    scheduler,
    stopped,
    messages: () => sent,
    partition(sides) {
      topology.heal();
      topology.partition(...sides.map((side) => side.map(String)));
    },
    send(from, to, message) {
      if (stopped.has(from)) return;
      const text = JSON.stringify(message);
      const key = `${from} ${to} ${text}`;
      const vanish = (): void => void inFlight.delete(key);
      const arrive = (): boolean => {
        vanish();
        if (!stopped.has(to)) receive(to, from, JSON.parse(text) as Message);
        return true;
      };
      if (from === to) return void scheduler.after(0, arrive);
      sent += 1;
      // A leader may send after every reply. Its messages would multiply if equal ones travelled side by side.
      if (inFlight.has(key)) return;
      if (inFlight.size >= IN_FLIGHT_MAX) throw new Flood();
      if (paths[from]![to]!.carry(Buffer.from(text), { arrive, vanish })) inFlight.add(key);
    },
  };
};
