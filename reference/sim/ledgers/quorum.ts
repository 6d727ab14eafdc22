/**
 * The quorum ledger of `npm run sim ledgers`: a payment counts when a quorum of the nodes has voted for it. There is no
 * leader and no total order.
 *
 * The payments of an account are numbered, and a node votes for at most one payment with each number. Any two quorums
 * share a correct node, so two payments with one number cannot both get a certificate. Every node forwards a
 * certificate, which makes this a Byzantine reliable broadcast, as in lab 12.
 *
 * It is a model. No node forges a message, so nothing is signed, and all that a node knows survives a crash.
 */
import type { Quorum } from '#contracts/swarm.ts';
import { createDatagrams } from './datagrams.ts';
import {
  CREDIT_LIMIT,
  nodesOf,
  type Answer,
  type Ledger,
  type Payment,
  type Setup,
} from './ledger.ts';

/** A message without a reply is sent again after this time. */
const RETRY_MS = 500;

/** A payment with its number among those of the payer, from 1. */
interface Transfer extends Payment {
  readonly sequence: number;
}

type Message =
  | { readonly type: 'request' | 'certificate' | 'acknowledgement'; readonly transfer: Transfer }
  /** `choice` is the id of the payment that has this node's vote. It may be one that conflicts with the transfer. */
  | { readonly type: 'vote'; readonly transfer: Transfer; readonly choice: number };

/** A transfer for which this node collects votes. */
interface Ballot {
  readonly transfer: Transfer;
  readonly answer: Answer;
  /** For each voter, the id of the payment that has its vote. */
  readonly choices: Map<number, number>;
}

interface ReplicaOptions {
  readonly nodes: readonly number[];
  readonly votesMin: number;
  readonly send: (to: number, message: Message) => void;
  readonly after: (delayMs: number, run: () => void) => void;
}

/** A place in the sequence of an account: `mallory#1`. */
const slotOf = ({ from, sequence }: Pick<Transfer, 'from' | 'sequence'>): string =>
  `${from}#${sequence}`;

const votesFor = ({ transfer, choices }: Ballot): number =>
  [...choices.values()].filter((choice) => choice === transfer.id).length;

const createReplica = ({ nodes, votesMin, send, after }: ReplicaOptions) => {
  const balances = new Map<string, number>();
  /** Maps each slot to the payment that has this node's vote. */
  const voted = new Map<string, number>();
  /** The slots that have a certificate, each with the nodes that are known to hold it. */
  const certified = new Map<string, Set<number>>();
  /** The ballots that this node has started, by slot. */
  const ballots = new Map<string, Ballot>();
  /** Whether a payment counts, by its id. */
  const verdicts = new Map<number, boolean>();

  const balanceOf = (account: string): number => balances.get(account) ?? 0;
  const isCovered = ({ from, amount }: Payment): boolean =>
    balanceOf(from) - amount >= -CREDIT_LIMIT;
  const nextSequence = (from: string): number => {
    let sequence = 1;
    while (certified.has(slotOf({ from, sequence }))) sequence += 1;
    return sequence;
  };

  /** Sends a message again and again, as long as there is a node that needs it. */
  const repeat = (message: Message, isNeededBy: (node: number) => boolean): void => {
    const receivers = nodes.filter(isNeededBy);
    for (const node of receivers) send(node, message);
    if (receivers.length > 0) after(RETRY_MS, () => repeat(message, isNeededBy));
  };

  /** A node that lacks certificates cannot judge the transfer. It does not reply, and will be asked again. */
  const vote = (collector: number, transfer: Transfer): void => {
    const slot = slotOf(transfer);
    const isValid = transfer.sequence === nextSequence(transfer.from) && isCovered(transfer);
    if (isValid && !voted.has(slot)) voted.set(slot, transfer.id);
    const choice = voted.get(slot);
    if (choice !== undefined) send(collector, { type: 'vote', transfer, choice });
  };

  /** Sums commute, so certificates can be applied in any order. */
  const certify = (transfer: Transfer): void => {
    const { id, from, to, amount } = transfer;
    const slot = slotOf(transfer);
    if (certified.has(slot)) return;
    const holders = new Set<number>();
    certified.set(slot, holders);
    balances.set(from, balanceOf(from) - amount).set(to, balanceOf(to) + amount);
    verdicts.set(id, true);
    repeat({ type: 'certificate', transfer }, (node) => !holders.has(node));

    const ballot = ballots.get(slot);
    if (ballot && ballot.transfer.id !== id) verdicts.set(ballot.transfer.id, false);
    ballot?.answer(ballot.transfer.id === id);
  };

  return {
    balances,
    verdicts,
    votes({ id }: Payment): number {
      const ballot = [...ballots.values()].find(({ transfer }) => transfer.id === id);
      return ballot ? votesFor(ballot) : 0;
    },
    submit(payment: Payment, answer: Answer): void {
      if (!isCovered(payment)) return answer(false);
      const transfer = { ...payment, sequence: nextSequence(payment.from) };
      const slot = slotOf(transfer);
      const choices = new Map<number, number>();
      ballots.set(slot, { transfer, answer, choices });
      repeat({ type: 'request', transfer }, (node) => !certified.has(slot) && !choices.has(node));
    },
    receive(from: number, message: Message): void {
      const { transfer } = message;
      switch (message.type) {
        case 'request':
          vote(from, transfer);
          break;
        case 'vote': {
          const ballot = ballots.get(slotOf(transfer))!;
          ballot.choices.set(from, message.choice);
          if (votesFor(ballot) >= votesMin) certify(transfer);
          break;
        }
        case 'certificate':
          certify(transfer);
          send(from, { type: 'acknowledgement', transfer });
          break;
        case 'acknowledgement':
          certified.get(slotOf(transfer))!.add(from);
          break;
      }
    },
  };
};

/** All nodes of the quorum ledger. `quorumOf` is the rule of layer 12. */
export const createQuorumLedger = (setup: Setup, quorumOf: (members: number) => Quorum): Ledger => {
  const { scheduler, stopped, send, partition, messages } = createDatagrams<Message>(
    setup,
    (to, from, message) => replicas[to]!.receive(from, message),
  );
  const nodes = nodesOf(setup);
  const { votesMin } = quorumOf(setup.nodes);
  const replicas = nodes.map((self) =>
    createReplica({
      nodes,
      votesMin,
      send: (to, message) => send(self, to, message),
      after: scheduler.after,
    }),
  );
  return {
    scheduler,
    partition,
    messages,
    submit: (payment, answer) => replicas[payment.node]!.submit(payment, answer),
    stop: (node) => void stopped.add(node),
    restart: (node) => void stopped.delete(node),
    balances: (node) => (stopped.has(node) ? undefined : replicas[node]!.balances),
    counts: (node, { id }) => replicas[node]!.verdicts.get(id),
    votes: (payment) => replicas[payment.node]!.votes(payment),
  };
};
