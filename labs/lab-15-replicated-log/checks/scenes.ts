/**
 * The scenes of lab 15 (Raft): fixed schedules that lead a cluster into the known hard cases. They are the same under
 * every seed. The section "Schedules" of `lookup.md` explains the steps.
 *
 * No scene expects a particular outcome: if a Raft behaves differently in it, the same laws (properties) judge the run.
 * A `heartbeat` follows `propose`, because a leader is allowed to delay new entries until its next heartbeat.
 */
import type { Goal, Schedule } from '#labs/harness/raft-world/run.ts';

type Logs = NonNullable<Schedule['logs']>;

/** `begin` is the number of servers, or their logs. */
export const scene = (begin: number | Logs, steps: string, goal?: Goal): Schedule => ({
  ...(typeof begin === 'number' ? { size: begin } : { size: begin.length, logs: begin }),
  steps: steps.split(/,\s*/).filter(Boolean),
  ...(goal && { goal }),
  seed: 'scene',
});

const times = (count: number, steps: string): string => Array(count).fill(steps).join(', ');
export const ofTerm = (term: number, length: number): number[] =>
  Array.from({ length }, () => term);

/** s1 is the leader, and all servers know it. */
const LED = 'timeout s1, heartbeat';
const ENTRY = 'propose, heartbeat';
/** Enough heartbeats for a leader that makes only one small step of progress with each. */
const SYNC = times(4, 'heartbeat');

export const CALM = [
  scene(3, '', 'lasting leader'),
  scene(5, '', 'lasting leader'),
  scene(3, 'slow', 'lasting leader'),
];

export const RIVALS = [
  scene(3, 'timeout s1', 'leader'),
  // Two candidates in one term, before and after the winner's heartbeat.
  scene(3, 'hold, timeout s1, timeout s2, release, heartbeat, copy s2 s3'),
  scene(5, 'hold, timeout s1, timeout s2, timeout s3, release, heartbeat, copy s3 s2, copy s2 s3'),
  // Votes that are too few, doubled, or of an earlier term.
  scene(4, 'split s1 s2, timeout s1'),
  scene(5, 'split s1 s2, twice s2 s1, timeout s1, split s1 s3, timeout s1, copy s2 s1'),
  scene(3, 'hold, timeout s1, pass s1 s2, timeout s1, pass s2 s1'),
  // A leader learns of its successor by a reply, by a heartbeat, or by a request for its vote.
  scene(3, 'timeout s1, split s1, timeout s2, heal, heartbeat s1, wait 0.3, copy s3 s1'),
  scene(3, 'timeout s1, split s1, timeout s2, heal, heartbeat s2, copy s1 s2, copy s1 s3'),
  scene(3, `${LED}, timeout s2, timeout s3, timeout s1, copy s1 s2, wait 0.3`),
  // An old request finds a server that has not voted in its term.
  scene(3, 'split s3, timeout s1, timeout s2, heal, heartbeat, copy s1 s3'),
  scene(3, 'split s3, timeout s3, timeout s3, split s2, timeout s1'),
  // A vote of an earlier term arrives, as above. These steps are for servers that hold a pre-vote first.
  scene(
    3,
    `split s3, hold, timeout s1, pass s1 s2, pass s2 s1, pass s1 s2, split s2, timeout s1,
    pass s1 s3, pass s3 s1, copy s2 s1`,
  ),
];

export const FAULTS = [
  scene(3, `${LED}, stop s1`, 'leader'),
  scene(5, `${LED}, stop s1, stop s2`, 'leader'),
  scene(4, 'split s1 s2, wait 3, stop s4', 'leader'),
  // A deposed leader whose election timer has long run out, and one that is elected again.
  scene(3, 'timeout s1, wait 1.1, split s1, timeout s2, heal, heartbeat s1, split s1, wait 1.1'),
  scene(3, 'timeout s1, timeout s2, wait 0.3, timeout s1, split s1, wait 1.1', 'lasting leader'),
  // A server gets only what it refuses: a rival's RequestVote, an old one, an old AppendEntries.
  ...['split s1, timeout s1', 'split s1, timeout s1, timeout s3', LED].map((steps) =>
    scene(3, `${steps}, timeout s2, stop s1, stop s2, ${times(8, 'wait 0.4, copy s1 s3')}`),
  ),
  // A server gets only requests that it grants.
  scene(3, `hold, ${times(11, 'timeout s1, pass s1 s2, wait 0.1')}`),
];

export const RESTARTS = [
  scene(3, 'split s3, timeout s1, restart s2, split s1, timeout s3, restart s1', 'leader'),
  // A server must store a new term in which it has not voted, and a vote that does not change its term.
  scene(3, 'split s3, timeout s1, heal, heartbeat, restart s3, copy s1 s3, restart s3'),
  scene(3, 'timeout s1, split s1, timeout s2, heal, heartbeat s1, heartbeat s2, restart s1'),
];

/** The leader and followers of figure 7 of the paper. */
const FIGURE_7 = [
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
  [1, 1, 1, 4],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
  [1, 1, 1, 4, 4, 4, 4],
  [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

export const REPAIRS = [
  scene(3, 'timeout s1, propose s1, propose s2', 'logs'),
  scene(3, `${LED}, split s3, ${ENTRY}`, 'logs'),
  scene(3, `${LED}, split s3, ${ENTRY}, timeout s2`, 'logs'),
  scene([[2], [2], [1]], 'timeout s1', 'logs'),
  scene(
    [
      [1, 2],
      [1, 2],
      [1, 1, 1, 1],
    ],
    'timeout s1',
    'logs',
  ),
  scene([[1], [1], [1, 1, 1]], 'timeout s1', 'logs'),
  scene(FIGURE_7, 'timeout s1', 'logs'),
  scene([ofTerm(1, 35), ofTerm(1, 35), []], 'timeout s1', 'logs'),
  scene(3, 'split s1, timeout s1, propose s1'),
  // A server must recognise its leader even if it refuses the leader's requests, or if all of them carry entries.
  scene([[1], [1], []], 'hold, timeout s1, timeout s3, release, heartbeat'),
  scene([[1], [], [1]], `split s2, ${LED}, heal, hold, ${times(11, 'wait 0.1, pass s1 s2')}`),
  scene(3, `${LED}, hold, propose s1, ${times(11, 'wait 0.1, pass s1 s2')}`),
  // After a first match, a leader that does not wait for replies sends a `prevLogIndex` that lies in the follower's
  // wrong tail (extra entries that the leader never had).
  scene([[1], [1, 1, 1], [1]], 'timeout s1, lose s1 s2, propose s1, propose s1'),
  scene([[1], [1, 1, 1], [1]], `timeout s1, lose s1 s2, ${ENTRY}, ${ENTRY}`),
];

/**
 * In term 1, s1 replicated five entries to s2. The next leader, s3, overwrote them at s1, and s1 leads again. Only s2
 * has missed this. Voters restart first, because they may ignore candidates while they have a leader.
 */
const LEADS_AGAIN = `${LED}, split s1 s2, ${times(5, ENTRY)}, restart s4, restart s5, timeout s3, propose s3, split s2,
  ${times(4, 'heartbeat s3')}, restart s4, restart s5, timeout s1, heartbeat`;

export const ECHOES = [
  scene(3, `${LED}, ${ENTRY}, ${ENTRY}, copy s1 s2, copy s2 s1`, 'logs'),
  scene(3, `${LED}, twice s1 s2, twice s3 s1, ${ENTRY}, restart s2`, 'logs'),
  scene(3, `${LED}, hold, ${times(3, ENTRY)}, lose s1 s2, release`, 'logs'),
  scene(
    [[2], [2], [1]],
    `timeout s1, ${SYNC}, restart s3, split s3, ${times(3, 'copy s3 s1')}`,
    'logs',
  ),
  scene(3, `${LED}, ${ENTRY}, timeout s2, ${ENTRY}, copy s3 s1, timeout s1, copy s1 s3`, 'logs'),
  scene(5, `${LEADS_AGAIN}, copy s2 s1`, 'logs'),
  // The refusal of an old request reaches its sender, which leads again.
  scene(
    [[2], [2], [1, 1, 1]],
    `split s3, ${LED}, restart s1, heal, hold, timeout s1, pass s1 s3, pass s1 s2, pass s2 s1, copy s1 s3`,
    'logs',
  ),
];

/** Late requests reach a follower whose entries are acknowledged but not committed. */
export const UNCOMMITTED_ECHOES = [scene(5, `${LED}, split s1 s2, ${times(3, ENTRY)}, copy s1 s2`)];

export const CANDIDATES = [
  scene(3, `${LED}, split s3, ${ENTRY}, heal, timeout s3`, 'leader'),
  ...[
    [[1], [1, 1], [1, 1]],
    [
      [1, 1, 1],
      [1, 2],
      [1, 2],
    ],
    [[1], [2], [2]],
  ].flatMap((logs) => [
    scene(logs, 'timeout s1, timeout s1, stop s3', 'leader'),
    scene(logs, 'timeout s2'),
  ]),
  // A server refuses a candidate, and then gets a second request in the same term: from another candidate, or a copy of
  // the first.
  scene([[], [1], [1]], 'hold, timeout s1, timeout s3, release'),
  scene([[1], [1, 1], [1, 1]], 'timeout s1, copy s1 s2'),
];

/** s3 cannot win, and asks for votes more often than the others time out. */
export const HOPELESS_CANDIDATE = scene([[1], [1], []], times(9, 'timeout s3, wait 0.4'));

/** The log of s3 ends in entries that conflict with the leader's, and s1 has committed beyond the first conflict. */
const wrongTail = (shared: number, steps = ''): Schedule => {
  const log = [...ofTerm(1, shared), 2];
  return scene(
    [log, log, ofTerm(1, shared + 3)],
    `split s3, timeout s1, ${ENTRY}, ${SYNC}, ${steps}`,
    'applied',
  );
};

export const SHORT_REQUEST = wrongTail(0, 'empty s1 s3');

export const COMMITS = [
  scene(3, 'timeout s1, propose s1, propose s1', 'applied'),
  scene(5, 'stop s4, stop s5, timeout s1', 'applied'),
  scene(3, `${LED}, split s1, ${ENTRY}, copy s2 s1, restart s1`),
  scene(4, `${LED}, split s1 s2, ${ENTRY}, heartbeat`),
  scene(5, `${LED}, split s1 s2, twice s2 s1, ${ENTRY}, heartbeat`),
  // A reply arrives when the log has grown.
  scene(3, `${LED}, hold, ${ENTRY}, pass s1 s2, ${ENTRY}, pass s2 s1, heartbeat`),
  scene(5, `${LEADS_AGAIN}, split s1 s3, ${ENTRY}, heartbeat, copy s2 s1, ${ENTRY}`),
  scene(3, `${LED}, ${ENTRY}, ${ENTRY}, heartbeat, copy s1 s2, restart s2, restart s1`, 'applied'),
  // An entry of an earlier term is committed together with a new one.
  scene([[1, 1], [1], []], 'timeout s1', 'applied'),
  scene(3, `${LED}, split s1, ${ENTRY}, timeout s2, propose s2, heartbeat s2`, 'applied'),
  wrongTail(0),
  wrongTail(35),
  // Copies of a refusal make the leader lower its `nextIndex` too far.
  wrongTail(3, `heal, hold, heartbeat, pass s1 s3, split s3, release, ${times(4, 'copy s3 s1')}`),
  // Indexes get two digits, and a follower that has applied entries becomes the leader.
  scene(3, `${LED}, split s3, ${times(11, ENTRY)}, heartbeat, timeout s2`, 'applied'),
  // A request ends before the follower's commitIndex, and has a higher leaderCommit.
  scene(
    3,
    `${LED}, ${times(3, ENTRY)}, split s3, ${ENTRY}, timeout s2, heal, hold, heartbeat, pass s2 s3, split s3, release,
    ${times(3, 'copy s3 s2')}`,
    'applied',
  ),
];

export const FIGURE_8 = [
  scene(
    3,
    `timeout s1, split s1, propose s1, timeout s3, split s3, propose s3,
    heartbeat s1, timeout s1, ${SYNC}, split s1, heartbeat s3, timeout s3`,
    'applied',
  ),
  // The next scene begins as in part (b) of figure 8. The two after it have long logs for a leader that appends a
  // no-op: it sends an old entry without the no-op only if both do not fit into one message.
  scene(
    [[1, 2], [1, 2], [1], [1], [1, 3]],
    `stop s5, timeout s1, ${SYNC}, stop s1, restart s5, timeout s5, timeout s5`,
    'applied',
  ),
  scene([ofTerm(1, 35), [], [2]], 'stop s3, timeout s1, propose s1', 'applied'),
  scene([ofTerm(1, 130), [], [2]], `stop s3, timeout s1, propose s1, ${SYNC}`),
];

/**
 * A reply acknowledges only an entry of an earlier term, and the leader has appended an entry of its own term since the
 * request.
 */
export const COMMAND_BEFORE_REPLY = [
  scene(
    [[1], [1], [2]],
    'split s3, hold, timeout s1, pass s1 s2, pass s2 s1, propose s1, pass s1 s2, pass s2 s1',
  ),
  // This is the same case for servers that hold a pre-vote first.
  scene(
    [[1], [1], [2]],
    `split s3, hold, timeout s1, ${times(2, 'pass s1 s2, pass s2 s1')}, propose s1, pass s1 s2, pass s2 s1`,
  ),
];

/** A candidate that lacks a committed entry asks twice. */
export const REPEATED_CANDIDATE = scene(
  3,
  `${LED}, split s3, ${ENTRY}, heal, twice s3 s2, timeout s3`,
);

export const RETRIES = [
  'timeout s1, pay ann ben 3 at s1, pay ann ben 3 at s1, pay ben cleo 2 at s2',
  'timeout s1, lose s1 ann, pay ann ben 3 at s1, pay ben ann 1 at s1, retry ann at s1',
  'timeout s1, hold, pay ann ben 3 at s1, retry ann at s1',
  'timeout s1, lose s1 ann, pay ann ben 3 at s1, restart s1, timeout s2, retry ann at s2',
  'timeout s1, pay ann ben 3 at s1, pay ann ben 4 at s1, read ann at s1, copy ann s1, copy ann s1',
  // A late request reaches a new leader that has applied nothing.
  'timeout s1, pay ann ben 3 at s1, pay ann ben 4 at s1, restart s1, timeout s1, copy ann s1',
  // A refused payment stays refused, although the money has come.
  'timeout s1, pay ann ben 12 at s1, pay ben ann 5 at s1, copy ann s1',
  // The entry of a retried payment is in the leader's log, but it is of an earlier term.
  'timeout s1, split s1, pay ann ben 3 at s1, restart s1, heal, timeout s1',
  // The entry is overwritten, and the retry comes to the same server.
  'timeout s1, split s1, pay ann ben 3 at s1, timeout s2, pay ben cleo 1 at s2, heal, heartbeat s2, timeout s1',
  // A client's session must also record refusals and reads.
  'timeout s1, lose s1 ann, pay ann ben 12 at s1, retry ann at s1',
  'timeout s1, read ann at s1, pay ann ben 3 at s1, copy ann s1',
  // An old command is applied while the client waits for the answer to its next one.
  'timeout s1, pay ann ben 3 at s1, hold, copy ann s1, pay ann ben 4 at s1, pass ann s1, release',
].map((steps) => scene(3, steps.replaceAll(/ at s\d/g, '$&, heartbeat'), 'answers'));

export const READS = [
  scene(
    3,
    `${LED}, pay cleo ben 1 at s1, ${SYNC}, split s1, restart s3, timeout s2, pay ann ben 5 at s2, ${SYNC}, read ben at s1`,
    'answers',
  ),
  scene(3, `${LED}, split s3, pay ann ben 5 at s1, ${SYNC}, read ben at s3`, 'answers'),
  scene(
    3,
    `${LED}, pay ann ben 5 at s1, ${SYNC}, restart s1, timeout s1, read ben at s1`,
    'answers',
  ),
  // The old leader does not know that ann can afford this.
  scene(
    3,
    `${LED}, split s1, timeout s2, pay ben ann 5 at s2, ${SYNC}, pay ann cleo 12 at s1`,
    'answers',
  ),
  // A late reply lets the old leader commit an entry from before the read.
  scene(
    3,
    `${LED}, hold, pay cleo ben 1 at s1, pass cleo s1, heartbeat, pass s1 s2, lose s2 s1, split s1, release,
    restart s3, timeout s2, pay ann ben 5 at s2, ${SYNC}, read ben at s1, copy s2 s1`,
    'answers',
  ),
];

export const UNCONFIRMED_READS = [
  // The new leader has the payment, and does not know that it is committed.
  scene(
    3,
    `timeout s1, split s3, pay ann ben 5 at s1, split s1, hold, timeout s2, pass s2 s3, pass s3 s2,
    read ben at s2, pass ben s2, release`,
    'answers',
  ),
  // The old leader still has one follower.
  scene(5, 'timeout s1, split s1 s2, timeout s3, pay ann ben 5 at s3, read ben at s1', 'answers'),
  // The old leader has committed in its term, and gets duplicated and old replies.
  scene(
    5,
    `${LED}, pay cleo ben 1 at s1, split s1 s2, timeout s3, pay ann ben 5 at s3, twice s2 s1, read ben at s1,
    copy s4 s1`,
  ),
  // After a new read, the old leader gets a late copy of an earlier read, and then copies of the replies that confirmed
  // the earlier read.
  scene(
    3,
    `${LED}, pay ann ben 1 at s1, read cleo at s1, split s1, timeout s2, pay ann ben 5 at s2, read ben at s1,
    copy cleo s1, copy s3 s1`,
  ),
];
