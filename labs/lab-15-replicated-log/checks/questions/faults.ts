/**
 * The faults that the questions of lab 15 (Raft) plant in a server. Each wraps the reference's Raft, and changes what
 * it receives or reports.
 */
import type { CreateRaft, Raft } from '#contracts/raft.ts';
import type { Fault, Name } from '#given/lab-15-replicated-log';
import { play } from '#labs/harness/raft-world/play.ts';
import type { RaftRun, Schedule } from '#labs/harness/raft-world/run.ts';
import { create } from '#reference/layers/raft/raft.ts';

export const THREE_SERVERS: readonly Name[] = ['s1', 's2', 's3'];

interface Planted {
  /** Completes "This server ...". */
  readonly does: string;
  readonly wrap: (raft: Raft) => Partial<Raft>;
}

/** A `status` whose commitIndex is at least `claimed`. No question shows what a server applies. */
const claiming =
  (raft: Raft, claimed: () => number): Raft['status'] =>
  () => ({ ...raft.status(), commitIndex: Math.max(raft.status().commitIndex, claimed()) });

export const FAULTS: Readonly<Record<Fault, Planted>> = {
  'forgets-vote': {
    does: 'loses votedFor in a restart',
    wrap: (raft) => ({ start: (stored) => raft.start({ ...stored, votedFor: null }) }),
  },
  'votes-for-any-log': {
    does: 'votes without comparing logs',
    wrap: (raft) => ({
      receive: (from, message) =>
        raft.receive(
          from,
          message.type === 'RequestVote' ? { ...message, lastLogTerm: Infinity } : message,
        ),
    }),
  },
  'ignores-reply-term': {
    does: 'ignores a reply with a higher term',
    wrap: (raft) => ({
      receive: (from, message) =>
        message.type.endsWith('Reply') && message.term > raft.status().currentTerm
          ? []
          : raft.receive(from, message),
    }),
  },
  'keeps-conflicts': {
    does: 'never replaces an entry of its log',
    wrap: (raft) => ({
      receive(from, message) {
        if (message.type !== 'AppendEntries') return raft.receive(from, message);
        const own = raft.status().log.slice(message.prevLogIndex);
        const entries = message.entries.map((entry, place) => own[place] ?? entry);
        return raft.receive(from, { ...message, entries });
      },
    }),
  },
  'commits-alone': {
    does: 'commits a new command without a majority',
    wrap(raft) {
      let claimed = 0;
      return {
        propose(command) {
          const { role, log } = raft.status();
          if (role === 'leader') claimed = log.length + 1;
          return raft.propose(command);
        },
        status: claiming(raft, () => claimed),
      };
    },
  },
  'commits-old-term': {
    does: 'commits what a majority stores, of any term',
    wrap(raft) {
      let claimed = 0;
      return {
        receive(from, message) {
          // Among three servers, a leader and one follower are a majority.
          if (message.type === 'AppendEntriesReply')
            claimed = Math.max(claimed, message.matchIndex);
          return raft.receive(from, message);
        },
        status: claiming(raft, () => claimed),
      };
    },
  },
};

const withFault =
  (fault: Fault | undefined): CreateRaft =>
  (options) => {
    const raft = create(options);
    return { ...raft, ...(fault && FAULTS[fault].wrap(raft)) };
  };

/** Plays the reference. No time passes in a question, so the seed has no effect. */
export const playReference = (
  schedule: Omit<Schedule, 'seed'>,
  faultOf?: (server: string) => Fault | undefined,
): RaftRun =>
  play({ ...schedule, seed: 'question' }, (server) => ({ raft: withFault(faultOf?.(server)) }));
