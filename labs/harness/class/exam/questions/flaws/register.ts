/**
 * The exam question about flaws for lab 16 (a replicated register): other ways to read from a quorum. The simulator of
 * `labs/harness/protocol-world/` runs them, and the linearizability checker judges the history.
 */
import type { ProtocolNode } from '#contracts/protocol.ts';
import { playQuietly } from '#labs/harness/protocol-world/run.ts';
import { subjectOf } from '#labs/harness/protocol-world/subject.ts';
import { CLUSTERS, REPLICAS } from '#labs/lab-16-register/checks/clusters.ts';
import type { Client, Version } from '#labs/lab-16-register/given.ts';
import { client, compare, replica } from '#labs/lab-16-register/reference.ts';
import { listed } from '#reference/picture/sentences.ts';
import { subsetsOf, table } from '../template.ts';
import { cachedBy } from './cached.ts';
import type { Change, Flaws } from './question.ts';

const cluster = CLUSTERS.at(-1)!;
const MAJORITY = 3;

export interface State {
  /** The three writes of ann, with the replicas that each has reached. The last one has not finished. */
  readonly writes: readonly { readonly value: number; readonly reached: readonly string[] }[];
  /** The replicas that ben reaches. */
  readonly first: readonly string[];
  /** The replica that cleo does not reach. */
  readonly hidden: string;
}

interface Reply extends Version {
  readonly from: string;
}

interface Reading {
  readonly repliesMin: number;
  /** Chooses the version to return. The replies are sorted from the oldest version to the newest. */
  readonly choose: (replies: readonly Reply[]) => Reply;
  /** Chooses the replicas that get this version in the second round. */
  readonly repaired: (replies: readonly Reply[], chosen: Reply) => readonly Reply[];
}

const CORRECT: Reading = {
  repliesMin: MAJORITY,
  choose: (replies) => replies.at(-1)!,
  repaired: (replies) => replies,
};

const behind: Reading['repaired'] = (replies, chosen) =>
  replies.filter((reply) => compare(reply, chosen) < 0);

const GOES_BACK =
  'Yes. A read can return an unfinished write and leave it on a minority, which the next read misses.';

type Variant = Reading & Change<State>;

const CHANGES: Readonly<Record<string, Variant>> = {
  noRepair: {
    ...CORRECT,
    rule: 'A read has no second round.',
    inGeneral: GOES_BACK,
    repaired: () => [],
  },
  twoReplies: {
    ...CORRECT,
    rule: ({ first }) =>
      `A read uses only two replicas, in both rounds. Those of ben are ${listed(first.slice(0, 2))}.`,
    inGeneral: 'Yes. R + W is not more than N, so a read can miss even a finished write.',
    repliesMin: 2,
  },
  votes: {
    ...CORRECT,
    rule: 'If two of the three replies are equal, a read chooses that reply. Otherwise it chooses as before.',
    inGeneral:
      'Yes. A read may share only one replica with a finished write, and two older replies outvote it.',
    choose: (replies) => (compare(replies[0]!, replies[1]!) === 0 ? replies[0]! : replies[2]!),
  },
  largestValue: {
    ...CORRECT,
    rule: 'A read chooses the reply with the largest value, whatever its timestamp.',
    inGeneral: 'Yes. A replica can still have an older value that is larger than a finished write.',
    choose: (replies) => replies.toSorted((a, b) => a.value - b.value).at(-1)!,
  },
  skipsEarly: {
    ...CORRECT,
    rule: 'A read skips its second round if at least two replies have the chosen timestamp.',
    inGeneral: GOES_BACK,
    repaired: (replies, chosen) => (behind(replies, chosen).length > 1 ? replies : []),
  },
  skipsUnlessOld: {
    ...CORRECT,
    rule: 'A read has a second round only if a reply is at least two timestamps behind the chosen one.',
    inGeneral: GOES_BACK,
    repaired: (replies, { count }) => (count - replies[0]!.count > 1 ? replies : []),
  },
  repairsStale: {
    ...CORRECT,
    rule: 'The second round goes only to those of the three replicas whose reply was older, if there are any.',
    inGeneral:
      'No. The others have the value already, so it is on a majority when the read returns.',
    repaired: behind,
  },
};

type Message = { type: 'get' | 'set' | 'have'; id: 'get' | 'set'; version?: Version };

/** A client for one read, with the messages of the reference's replica. */
const readerOf =
  ({ repliesMin, choose, repaired }: Reading): Client<Message, never> =>
  (host) => {
    const replies: Reply[] = [];
    let acknowledgementsLeft = 0;
    let answer: (value: number) => void;
    return {
      request(_, respond) {
        answer = respond;
        for (const to of REPLICAS) host.send(to, { type: 'get', id: 'get' });
      },
      receive(from, { id, version }) {
        if (id === 'set') acknowledgementsLeft--;
        else replies.push({ ...version!, from });
        if (replies.length < repliesMin) return;
        const chosen = choose(replies.sort(compare));
        if (id === 'get') {
          for (const { from: to } of repaired(replies, chosen)) {
            host.send(to, { type: 'set', id: 'set', version: chosen });
            acknowledgementsLeft++;
          }
        }
        if (acknowledgementsLeft === 0) answer(chosen.value);
      },
    };
  };

/** The steps in which ann writes. She crashes before her last write has a majority. */
const openingOf = ({ writes }: State): readonly string[] => [
  ...writes.flatMap(({ value, reached }) => [
    `ask ann write ${value}`,
    `round ann ${REPLICAS.join(' ')}`,
    ...reached.flatMap((name) => [`pass ann ${name}`, `pass ${name} ann`]),
    'drop ann',
  ]),
  'stop ann',
];

interface Run {
  /** The writes whose values ben and cleo read, in this order, as indexes into `writes`. */
  readonly seen: readonly number[];
  readonly isLinearizable: boolean;
}

const play = (state: State, reading: Reading, second: readonly string[]): Run => {
  const anyClient: ProtocolNode = (host) =>
    ((host.self === 'ann' ? client : readerOf(reading)) as ProtocolNode)(host);
  const subject = subjectOf(cluster, (role) =>
    role === 'client' ? anyClient : (replica as ProtocolNode),
  );
  const read = (reader: string, replicas: readonly string[]): readonly string[] => [
    `ask ${reader} read`,
    `exchange ${reader} ${replicas.slice(0, reading.repliesMin).join(' ')}`,
  ];
  const steps = [...openingOf(state), ...read('ben', state.first), ...read('cleo', second)];
  const { nodes, broken } = playQuietly(cluster, subject, { cluster: '', steps, seed: 0 });
  const seen = nodes.history
    .slice(-2)
    .map(({ response }) => state.writes.findIndex(({ value }) => value === response!.output));
  return { seen, isLinearizable: !broken };
};

/** The index of the last write that has reached this replica. */
const writeAt = (writes: State['writes'], name: string): number =>
  writes.findLastIndex(({ reached }) => reached.includes(name));

/**
 * `play` with a cache. Two runs share a result if they differ only in the replicas' names, and in values that have the
 * same order.
 */
const runOf = cachedBy((state: State, reading: Variant, second: readonly string[]) => {
  const first = state.first.slice(0, reading.repliesMin);
  const roles = [...new Set([...first, ...second])].map(
    (name) => `${writeAt(state.writes, name)} ${first.includes(name)} ${second.includes(name)}`,
  );
  const ranks = state.writes.map(
    ({ value }) => state.writes.filter((each) => each.value < value).length,
  );
  return [Object.values(CHANGES).indexOf(reading), ranks, roles.sort()];
}, play);

/** What each replica has when ben has his answer. */
const afterBen = (
  { writes, first }: State,
  { repliesMin, choose, repaired }: Reading,
): readonly Reply[] => {
  const all = REPLICAS.map((from) => {
    const count = writeAt(writes, from);
    return { from, value: writes[count]!.value, count, writer: 'ann' };
  });
  const replies = all.filter(({ from }) => first.slice(0, repliesMin).includes(from)).sort(compare);
  const chosen = choose(replies);
  const raised = behind(repaired(replies, chosen), chosen);
  return all.map((each) => (raised.includes(each) ? { ...chosen, from: each.from } : each));
};

/** A run for each choice of cleo's replicas, with the values that ben and cleo read. */
const runsOf = (
  state: State,
  reading: Variant,
): readonly (Run & { second: readonly string[]; values: readonly number[] })[] =>
  subsetsOf(
    REPLICAS.filter((name) => name !== state.hidden),
    reading.repliesMin,
  ).map((second) => {
    const run = runOf(state, reading, second);
    return { ...run, second, values: run.seen.map((place) => state.writes[place]!.value) };
  });

export const registerFlaws: Flaws<State, Variant> = {
  title: 'Other ways to read from a quorum',
  minutes: 13,
  changes: CHANGES,
  draw(random) {
    const some = (count: number): readonly string[] =>
      random.shuffle(REPLICAS).slice(0, count).sort();
    const values = random.shuffle([4, 5, 6, 7, 8, 9]);
    const writes = [REPLICAS, some(MAJORITY), some(1 + random.integer(2))].map(
      (reached, place) => ({ value: values[place]!, reached }),
    );
    const first = some(MAJORITY);
    const seesLast = first.some((name) => writes.at(-1)!.reached.includes(name));
    return seesLast ? { writes, first, hidden: random.pick(REPLICAS) } : undefined;
  },
  show: ({ writes, first, hidden }) => ({
    paragraphs: [
      `A register has N = 5 replicas, and W = 3. ann wrote ${writes[0]!.value}, and then ${writes[1]!.value}. Both writes finished. She began to write ${writes[2]!.value}, and crashed. No message is still on its way.`,
      `Now ben reads, with the replicas ${listed(first)}. When he has his answer, cleo reads. She cannot reach ${hidden}, and you choose her replicas among the other four.`,
      'A correct read uses the same three replicas in both rounds. It chooses the reply with the largest timestamp, writes it back, and returns its value. A replica always keeps the value with the larger timestamp. Each change is made alone, for both readers.',
    ],
    figure: table(
      ['replica', 'value', 'timestamp'],
      REPLICAS.map((name) => {
        const place = writeAt(writes, name);
        return [name, `${writes[place]!.value}`, `${place + 1}`];
      }),
    ),
  }),
  ask: 'choose the replicas of cleo so that *the history is not linearizable.* Give the values that ben and cleo then read.',
  boxes: ['the replicas of cleo', 'ben reads …, cleo reads …'],
  elsewhere: 'with another table, and other replicas for the readers',
  harms: (state, change) =>
    runsOf(state, change)
      .filter(({ isLinearizable }) => !isLinearizable)
      .map(({ second, values }) => ({
        answer: [second.join(', '), `ben ${values[0]}, cleo ${values[1]}`],
        effect: values.includes(state.writes[0]!.value)
          ? `With ${listed(second)}, a read returns ${state.writes[0]!.value}, although the later write of ${state.writes[1]!.value} had finished.`
          : `ben has seen the write of ${values[0]}, and with ${listed(second)} cleo then reads the older ${values[1]}.`,
      })),
  whyHarmless(state, change) {
    const runs = runsOf(state, change);
    const [old, finished, unfinished] = state.writes.map(({ value }) => value);
    const later = [...new Set(runs.map(({ values }) => values[1]))].join(' or ');
    const reachable = afterBen(state, change).flatMap(({ from, value, count }) =>
      from === state.hidden ? [] : `${from} has ${value} (timestamp ${count + 1})`,
    );
    return `ben reads ${runs[0]!.values[0]}. After his read, ${listed(reachable)}. From any ${change.repliesMin} of these, the rule gives cleo ${later}. So nobody reads ${old}, and nobody reads ${finished} after ${unfinished}. The write of ${unfinished} may take effect at any time, or never.`;
  },
};
