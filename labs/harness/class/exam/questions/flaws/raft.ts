/**
 * The exam question about flaws for lab 15 (Raft): other tests in place of the election restriction. The student finds
 * a server that is then elected without a committed entry.
 */
import type { Name, Terms } from '#given/lab-15-replicated-log';
import { SERVERS } from '#labs/harness/raft-world/step.ts';
import { listed } from '#reference/picture/sentences.ts';
import type { Random } from '#reference/sim/random.ts';
import { table } from '../template.ts';
import type { Change, Flaws } from './question.ts';

const [MAJORITY, TERMS] = [3, 4];

type Logs = Readonly<Record<Name, Terms>>;

export interface State {
  readonly logs: Logs;
  /** The index and the term of a committed entry, which exactly three servers have. */
  readonly committed: readonly [index: number, term: number];
}

interface Restriction extends Change<State> {
  /**
   * Whether a server refuses its vote. The arguments are its last term and the length of its log, each minus the
   * candidate's.
   */
  readonly refuses: (termLead: number, lengthLead: number) => boolean;
}

const CHANGES: Readonly<Record<string, Restriction>> = {
  length: {
    rule: 'Its own log is longer.',
    inGeneral: 'Yes. A leader that was cut off can have a long log without the entry.',
    refuses: (_, lengthLead) => lengthLead > 0,
  },
  term: {
    rule: 'Its own log ends with a higher term.',
    inGeneral: 'Yes. A log can end with the same term, but before the committed entry.',
    refuses: (termLead) => termLead > 0,
  },
  termByOne: {
    rule: 'Its own log is longer, or ends with a term that is at least 2 higher.',
    inGeneral: 'Yes. A log without the entry can be as long, and end only one term earlier.',
    refuses: (termLead, lengthLead) => termLead > 1 || lengthLead > 0,
  },
  sum: {
    rule: 'The sum of last term and length is larger for its own log.',
    inGeneral: 'Yes. Uncommitted entries of an old term can make up for the lower last term.',
    refuses: (termLead, lengthLead) => termLead + lengthLead > 0,
  },
  offByOne: {
    rule: 'Its own log ends with a higher term, or has at least two entries more.',
    inGeneral: 'Yes. The committed entry can be the only one that the candidate lacks.',
    refuses: (termLead, lengthLead) => termLead > 0 || lengthLead > 1,
  },
  either: {
    rule: 'Its own log ends with a higher term, or is longer, whatever its last term.',
    inGeneral:
      'No. It refuses every vote that the correct rule refuses, so its winner would also win by that rule.',
    refuses: (termLead, lengthLead) => termLead > 0 || lengthLead > 0,
  },
};

const lastOf = (log: Terms): number => log.at(-1)!;

const lacking = ({ logs, committed: [index, term] }: State): readonly Name[] =>
  SERVERS.filter((name) => logs[name][index - 1] !== term);

const votersFor = (
  logs: Logs,
  { refuses }: Pick<Restriction, 'refuses'>,
  candidate: Name,
): readonly Name[] =>
  SERVERS.filter(
    (voter) =>
      !refuses(
        lastOf(logs[voter]) - lastOf(logs[candidate]),
        logs[voter].length - logs[candidate].length,
      ),
  );

const CORRECT: Pick<Restriction, 'refuses'> = {
  refuses: (termLead, lengthLead) => (termLead || lengthLead) > 0,
};

/**
 * Generates random logs. In each term, a server that could win a correct election appends entries, and a prefix of its
 * log reaches some followers.
 */
const drawLogs = (random: Random): Logs => {
  const logs: Record<Name, Terms> = { s1: [1], s2: [1], s3: [1], s4: [1], s5: [1] };
  for (let term = 1; term <= TERMS; term++) {
    const leader = random.pick(
      SERVERS.filter((name) => votersFor(logs, CORRECT, name).length >= MAJORITY),
    );
    logs[leader] = [...logs[leader], ...Array<number>(random.integer(4)).fill(term)];
    for (const follower of random.shuffle(SERVERS).slice(0, random.integer(5))) {
      const sent = logs[leader].slice(0, random.pick([undefined, undefined, -1, -2]));
      if (sent.some((each, place) => each !== logs[follower][place])) logs[follower] = sent;
    }
  }
  return logs;
};

/**
 * Whether exactly three servers have the entry, and no log without it ends with a later term than the entry's. Then no
 * correct majority elects a server that lacks the entry.
 */
const isCommitted = (state: State): boolean =>
  lacking(state).length === SERVERS.length - MAJORITY &&
  lacking(state).every((name) => lastOf(state.logs[name]) <= state.committed[1]);

export const raftFlaws: Flaws<State, Restriction> = {
  title: 'Raft with another election restriction',
  minutes: 10,
  changes: CHANGES,
  draw(random) {
    const logs = drawLogs(random);
    return logs[random.pick(SERVERS)]
      .map((term, place): State => ({ logs, committed: [place + 1, term] }))
      .findLast(isCommitted);
  },
  show: ({ logs, committed: [index, ofEntry] }) => ({
    paragraphs: [
      `Five other Raft servers are followers in term ${TERMS}, with the logs of this table. The entry of term ${ofEntry} at index ${index} is committed. Indexes are counted from 1.`,
      'Now one server times out, and asks all others for their votes. Every message arrives. Each change, alone, replaces the comparison of logs on all servers. A server then refuses its vote exactly if:',
    ],
    figure: table(
      ['server', 'log'],
      SERVERS.map((name) => [name, `[${logs[name].join(' ')}]`]),
    ),
  }),
  ask: 'find *a server that is elected without the committed entry.* List all servers that vote for it, including itself.',
  boxes: ['the new leader', 'its voters'],
  elsewhere: 'with other logs',
  harms: (state, change) =>
    lacking(state).flatMap((candidate) => {
      const voters = votersFor(state.logs, change, candidate);
      const holders = voters.filter((name) => !lacking(state).includes(name));
      if (voters.length < MAJORITY) return [];
      return {
        answer: [candidate, voters.join(', ')],
        effect: `${candidate} gets ${voters.length} votes. A correct ${listed(holders)} would refuse.`,
      };
    }),
  whyHarmless(state, change) {
    const votes = lacking(state).map(
      (name) => `${name} gets only the votes of ${listed(votersFor(state.logs, change, name))}`,
    );
    return `Only ${listed(lacking(state))} lack the entry, and by this rule neither gets a majority: ${votes.join('; ')}. Last terms and lengths are ${listed(SERVERS.map((name) => `(${lastOf(state.logs[name])}, ${state.logs[name].length})`))}.`;
  },
};
