/** The answers, found as the third hints say. */
import type {
  Debug,
  Explain,
  Fault,
  Name,
  Terms,
  Trace,
  Transition,
} from '#given/lab-15-replicated-log';

const THREE: readonly Name[] = ['s1', 's2', 's3'];

const isUpToDate = (log: Terms, other: Terms): boolean =>
  log.at(-1) === other.at(-1) ? log.length >= other.length : log.at(-1)! > other.at(-1)!;

// A server gets the vote of each log that is not ahead of its own. The follower loses all entries from the first
// index at which the terms differ. It ends with the leader's log and one entry of the next term.
export const trace: Trace = ({ logs, term, leader, follower }) => {
  const count = (name: Name): number =>
    Object.values(logs).filter((other) => isUpToDate(logs[name], other)).length;
  const kept = logs[follower].findIndex((each, place) => each !== logs[leader][place]);
  return {
    votes: { s1: count('s1'), s2: count('s2'), s3: count('s3'), s4: count('s4'), s5: count('s5') },
    deleted: logs[follower].length - kept,
    log: [...logs[leader], term + 1],
  };
};

// forgets-vote: cut off the second leader during the first election, restart the voter, and let the second leader
// reach it. votes-for-any-log: elect the first leader, commit an entry that the second misses, and let the second
// time out while it can reach a voter.
export const explain: Explain = (fault, { first, second }) => {
  const voter = THREE.find((name) => name !== first && name !== second)!;
  return fault === 'forgets-vote'
    ? [`split ${second}`, `timeout ${first}`, `restart ${voter}`, 'heal', `timeout ${second}`]
    : [`timeout ${first}`, `lose ${first} ${second}`, 'propose', `timeout ${second}`];
};

// Compare each new vote with both logs before the step, and each follower's log with its leader's. When a leader's
// commitIndex rises, look at the term and the copies of that entry. Look at the vote after the restart, and at the
// old leader's term after its heartbeat.
const faultIn = ({ step, before, after }: Transition, server: Name): Fault | undefined => {
  const old = before[server]!;
  const { role, term, votedFor, log, commitIndex } = after[server]!;
  const all = Object.values(after);
  if (term === old.term && old.votedFor && !votedFor) return 'forgets-vote';
  if (term > old.term && votedFor && !isUpToDate(before[votedFor]!.log, old.log))
    return 'votes-for-any-log';
  if (step === `heartbeat ${server}` && all.some((other) => other.term > term))
    return 'ignores-reply-term';
  const leader = all.find((other) => other.role === 'leader' && other.term === term);
  if (leader && log.some((each, place) => each !== leader.log[place])) return 'keeps-conflicts';
  if (role !== 'leader' || commitIndex <= old.commitIndex) return undefined;
  if (log[commitIndex - 1] !== term) return 'commits-old-term';
  const copies = all.filter((other) => other.log[commitIndex - 1] === term);
  return copies.length < 2 ? 'commits-alone' : undefined;
};

export const debug: Debug = ({ history }) => {
  for (const transition of history) {
    for (const server of THREE) {
      const fault = faultIn(transition, server);
      if (fault) return { server, fault };
    }
  }
  throw new Error('no server breaks a rule');
};
