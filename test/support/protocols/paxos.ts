/** Single-decree Paxos, in which every node is a proposer, an acceptor and a learner. */
import { answered } from '#reference/sim/protocol/laws.ts';
import type { ProtocolNode } from '#contracts/protocol.ts';
import { FAULTS, protocolOf, sampleOf, THREE_NAMES } from './sample.ts';

const CORRECT = ['correct'] as const;
const MISTAKES = ['first-vote-not-highest', 'promise-not-stored'] as const;
const LATER_MISTAKES = ['equal-ballots', 'old-replies-count', 'accept-is-no-promise'] as const;
type Variant = (typeof CORRECT | typeof MISTAKES | typeof LATER_MISTAKES)[number];

/** A ballot is its round times this number, plus the index of its proposer. */
const BALLOTS_PER_ROUND = 10;
const RETRY_MIN_MS = 300;

interface Vote {
  ballot: number;
  value: number;
}

type Question =
  { type: 'prepare'; ballot: number } | { type: 'accept'; ballot: number; value: number };
type Reply =
  { type: 'promise'; ballot: number; vote: Vote | null } | { type: 'accepted'; ballot: number };

interface Peer {
  message: Question | Reply | { type: 'refuse'; ballot: number };
  stored: { promised: number; vote: Vote | null; round: number };
  /** The value to propose. */
  operation: number;
  /** The value that was chosen, which the node also emits. */
  result: number;
  output: number;
  view: { promised: number; vote: Vote | null };
}

interface Proposal {
  ballot: number;
  value: number;
  /** The vote with the highest ballot that a promise has reported. */
  highest: Vote | null;
  awaits: Reply['type'];
  repliers: Set<string>;
  answer: (value: number) => void;
}

const roundOf = (ballot: number): number => Math.floor(ballot / BALLOTS_PER_ROUND);

const peer =
  (variant: Variant): ProtocolNode<Peer> =>
  (host) => {
    const peers = host.nodes('peer');
    const disk = host.stored ?? { promised: 0, vote: null, round: 0 };
    let open: Proposal | undefined;

    const propose = (value: number, answer: Proposal['answer']): void => {
      disk.round = Math.max(disk.round, roundOf(disk.promised)) + 1;
      host.store(disk);
      const index = variant === 'equal-ballots' ? 0 : peers.indexOf(host.self);
      const ballot = disk.round * BALLOTS_PER_ROUND + index;
      open = { ballot, value, highest: null, awaits: 'promise', repliers: new Set(), answer };
      for (const to of peers) host.send(to, { type: 'prepare', ballot });
      host.setTimer('retry', RETRY_MIN_MS + RETRY_MIN_MS * host.random());
    };

    const receiveAsAcceptor = (from: string, question: Question): void => {
      const { ballot } = question;
      if (ballot < disk.promised) return host.send(from, { type: 'refuse', ballot: disk.promised });
      if (question.type === 'prepare') {
        disk.promised = ballot;
        if (variant !== 'promise-not-stored') host.store(disk);
        host.send(from, { type: 'promise', ballot, vote: disk.vote });
      } else {
        if (variant !== 'accept-is-no-promise') disk.promised = ballot;
        disk.vote = { ballot, value: question.value };
        host.store(disk);
        host.send(from, { type: 'accepted', ballot });
      }
    };

    const outranks = (vote: Vote, highest: Vote | null): boolean =>
      !highest || (variant !== 'first-vote-not-highest' && vote.ballot > highest.ballot);

    const receiveAsProposer = (from: string, reply: Reply): void => {
      const { ballot } = reply;
      if (reply.type !== open?.awaits) return;
      if (variant !== 'old-replies-count' && ballot !== open.ballot) return;
      if (reply.type === 'promise' && reply.vote && outranks(reply.vote, open.highest))
        open.highest = reply.vote;
      open.repliers.add(from);
      if (2 * open.repliers.size <= peers.length) return;
      const value = open.highest?.value ?? open.value;
      if (reply.type === 'promise') {
        open = { ...open, awaits: 'accepted', repliers: new Set() };
        for (const to of peers) host.send(to, { type: 'accept', ballot, value });
        return;
      }
      const { answer } = open;
      open = undefined;
      host.cancelTimer('retry');
      host.emit(value);
      answer(value);
    };

    return {
      view: () => ({ promised: disk.promised, vote: disk.vote }),
      request: propose,
      elapsed() {
        if (open) propose(open.value, open.answer);
      },
      receive(from, message) {
        // A refusal lets a proposer that is many rounds behind catch up with its next attempt.
        if (message.type === 'refuse') disk.round = Math.max(disk.round, roundOf(message.ballot));
        else if (message.type === 'prepare' || message.type === 'accept')
          receiveAsAcceptor(from, message);
        else receiveAsProposer(from, message);
      },
    };
  };

/** Three peers propose values, and one of them may die. */
export const paxos = sampleOf({
  name: 'paxos',
  correct: CORRECT,
  mistakes: MISTAKES,
  laterMistakes: LATER_MISTAKES,
  protocols: (variant) => [
    protocolOf({
      roles: {
        peer: {
          code: peer(variant),
          names: THREE_NAMES,
          request: (draw) => draw.unique(),
          openRequestsMax: 1,
          mayDie: 1,
        },
      },
      faults: FAULTS,
      always: {
        agreement: ({ outputs }) => outputs.every(({ value }) => value === outputs[0]?.value),
        validity: ({ outputs, history }) =>
          outputs.every(({ value }) => history.some(({ input }) => input === value)),
      },
      eventually: { answered },
    }),
  ],
});
