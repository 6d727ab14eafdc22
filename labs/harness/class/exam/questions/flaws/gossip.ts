/**
 * The exam question about flaws for lab 07 (gossip): other rules for causal delivery. The student finds an entry that a
 * node then stores too early.
 */
import { sum } from '#reference/layers/shared/sum.ts';
import { listed } from '#reference/picture/sentences.ts';
import type { Random } from '#reference/sim/random.ts';
import { table } from '../template.ts';
import type { Change, Flaws } from './question.ts';

const WRITERS = ['ann', 'ben', 'cleo'];
const [WRITTEN, SHOWN, LACKING_MAX] = [16, 6, 4];

/** A counter for each of the writers. */
type Vector = readonly number[];

interface Entry {
  /** An index into `WRITERS`. */
  readonly writer: number;
  readonly timestamp: Vector;
}

export interface State {
  readonly stored: Vector;
  readonly entries: readonly Entry[];
}

interface Delivery extends Change<State> {
  readonly stores: (entry: Entry, stored: Vector) => boolean;
}

const merged = (a: Vector, b: Vector): Vector => a.map((count, at) => Math.max(count, b[at]!));

/** Returns by how much each counter of the entry's timestamp exceeds the node's counter. */
const leadsOf = ({ timestamp }: Entry, stored: Vector): Vector =>
  timestamp.map((count, at) => Math.max(0, count - stored[at]!));

const isNext = (entry: Entry, stored: Vector): boolean =>
  leadsOf(entry, stored)[entry.writer] === 1;

const countersAhead = (entry: Entry, stored: Vector): number =>
  leadsOf(entry, stored).filter((lead) => lead > 0).length;

const CHANGES: Readonly<Record<string, Delivery>> = {
  fifo: {
    rule: 'The writer’s own counter in T is exactly 1 larger than in V.',
    inGeneral: 'Yes. The next entry of a writer can depend on a missing entry of another writer.',
    stores: isNext,
  },
  gaps: {
    rule: 'Only the writer’s own counter is larger in T than in V, by any amount.',
    inGeneral: 'Yes. An entry can overtake an earlier entry of its own writer.',
    stores: (entry, stored) => countersAhead(entry, stored) === 1,
  },
  offByOne: {
    rule: 'No counter of T is more than 1 larger than the same counter of V.',
    inGeneral: 'Yes. If another writer’s counter is 1 ahead, an entry of that writer is missing.',
    stores: (entry, stored) => Math.max(...leadsOf(entry, stored)) === 1,
  },
  sum: {
    rule: 'The sum of T is at most 1 larger than the sum of V.',
    inGeneral: 'Yes. In the sum, concurrent entries that the node stores make up for missing ones.',
    stores: ({ timestamp }, stored) => sum(timestamp) <= sum(stored) + 1,
  },
  largest: {
    rule: 'No counter of T is larger than the largest counter of V.',
    inGeneral: 'Yes. A large counter of one writer says nothing about the entries of another.',
    stores: ({ timestamp }, stored) => Math.max(...timestamp) <= Math.max(...stored),
  },
  anyCounter: {
    rule: 'Exactly one counter, whichever it is, is larger in T than in V, and only by 1.',
    inGeneral:
      'No. For a new entry, that counter is its writer’s, so the entry itself is all that the node lacks.',
    stores: (entry, stored) => sum(leadsOf(entry, stored)) === 1,
  },
};

const nameOf = ({ writer, timestamp }: Entry): string => `${WRITERS[writer]}#${timestamp[writer]}`;
const vectorText = (vector: Vector): string => `(${vector.join(', ')})`;

/** The entries on which this one depends, and which the node does not store. */
const lackingFor = (entry: Entry, stored: Vector): readonly string[] =>
  leadsOf(entry, stored)
    .flatMap((lead, at) =>
      Array.from({ length: lead }, (_, more) => `${WRITERS[at]}#${stored[at]! + more + 1}`),
    )
    .filter((name) => name !== nameOf(entry));

/** Generates random entries. Before it writes, a writer often learns all entries that another writer stores. */
const drawEntries = (random: Random): readonly Entry[] => {
  const vectors: Vector[] = WRITERS.map(() => WRITERS.map(() => 0));
  return Array.from({ length: WRITTEN }, () => {
    const writer = random.integer(WRITERS.length);
    const known = merged(vectors[writer]!, random.pick(vectors));
    const timestamp = (vectors[writer] = known.with(writer, known[writer]! + 1));
    return { writer, timestamp };
  });
};

export const gossipFlaws: Flaws<State, Delivery> = {
  title: 'Other rules for causal delivery',
  minutes: 10,
  changes: CHANGES,
  draw(random) {
    const written = drawEntries(random);
    const received = random.shuffle(written.slice(0, WRITTEN - SHOWN)).slice(0, 3);
    const stored = received.map(({ timestamp }) => timestamp).reduce(merged);
    const near = written.filter(
      (entry) =>
        leadsOf(entry, stored)[entry.writer]! > 0 &&
        lackingFor(entry, stored).length <= LACKING_MAX,
    );
    const entries = random.shuffle(near).slice(0, SHOWN);
    const ready = entries.filter((entry) => lackingFor(entry, stored).length === 0);
    return entries.length === SHOWN && ready.length > 0 ? { stored, entries } : undefined;
  },
  show: ({ stored, entries }) => ({
    paragraphs: [
      `dan writes nothing. His version vector is V = ${vectorText(stored)}: it counts the entries of ann, ben and cleo that he stores. The six entries of the table are on their way to him, and so are others. An entry *depends* on all other entries that its timestamp T counts.`,
      'A correct node stores an arriving entry only if it already stores all entries on which that one depends. Each change, alone, replaces this test. dan then stores an entry if:',
    ],
    figure: table(
      ['entry', 'timestamp T'],
      entries.map((entry) => [nameOf(entry), vectorText(entry.timestamp)]),
    ),
  }),
  ask: 'find *an entry of the table that dan stores too early if it is the first to arrive.* List all entries on which it depends, and which he lacks.',
  boxes: ['entry', 'what he lacks for it'],
  elsewhere: 'with another V and other entries',
  harms: ({ stored, entries }, { stores }) =>
    entries
      .filter((entry) => stores(entry, stored) && lackingFor(entry, stored).length > 0)
      .map((entry) => ({
        answer: [nameOf(entry), lackingFor(entry, stored).join(', ')],
        effect: `T = ${vectorText(entry.timestamp)} passes the test against V = ${vectorText(stored)}.`,
      })),
  whyHarmless({ stored, entries }, { stores }) {
    const passing = entries.filter((entry) => stores(entry, stored)).map(nameOf);
    return passing.length === 0
      ? 'No entry of the table passes this test, so each has to wait.'
      : `The test lets only ${listed(passing)} pass, for which dan lacks nothing. All others wait.`;
  },
};
