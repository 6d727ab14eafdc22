/**
 * Question 16.6 of lab 16 (replicated register): three writes were left unfinished, and the learner must tell what two
 * reads return and which count a new write chooses.
 */
import type { Check } from '#checkpoint';
import { comparing, printed, type Part } from '#labs/harness/checks/answering.ts';
import type { Random } from '#reference/sim/random.ts';
import type { TraceQuestion, Version } from '../given.ts';
import { compare } from './choreography.ts';
import { REPLICAS } from './clusters.ts';

/** The write between the reads ends after its first round, so it changes nothing. */
const solve = ({ versions, quorums }: TraceQuestion): { [field: string]: number } => {
  const newestOf = (place: number, ...more: readonly Version[]): Version =>
    [...quorums[place]!.map((name) => versions[name]!), ...more].sort(compare).at(-1)!;
  // Any later majority has a replica to which the first read has written back.
  const first = newestOf(0);
  return {
    first: first.value,
    count: newestOf(1, first).count + 1,
    second: newestOf(2, first).value,
  };
};

/**
 * Generates a question in which the first read finds a tie, and the last read finds its answer only because of the
 * write-back.
 */
const drawTrace = (random: Random): TraceQuestion => {
  const [a, b, c, d, e] = random.shuffle(REPLICAS) as [string, string, string, string, string];
  const values = random.shuffle([2, 3, 4, 5, 6, 7, 8, 9]);
  const writers = random.shuffle(['ann', 'ben', 'cleo', 'dora']);
  const count = 1 + random.integer(6);
  const [old, tied, other, hidden] = [0, 1, 1, 2].map((more, place) => ({
    value: values[place]!,
    count: count + more,
    writer: writers[place]!,
  })) as [Version, Version, Version, Version];
  const [loser, winner] = [tied, other].sort(compare) as [Version, Version];
  return {
    versions: { [a]: winner, [b]: loser, [c]: old, [d]: old, [e]: hidden },
    quorums: [
      [a, b, c],
      [c, d, random.pick([b, e])],
      [b, c, d],
    ].map((quorum) => quorum.sort()),
  };
};

const versionLines = ({ versions }: TraceQuestion): readonly string[] =>
  REPLICAS.map((name) => {
    const { value, count, writer } = versions[name]!;
    return `${name} has ${value} with (${count}, ${writer})`;
  });

const PARTS = [
  ['first', 'the first read', 'a read takes the largest timestamp of its quorum'],
  ['count', 'the count of the write', 'a writer adds 1 to the largest count of its quorum'],
  ['second', 'the second read', 'the first read has had two rounds'],
] as const;

export const traceCheck: Check = comparing<TraceQuestion>({
  id: '16.6',
  verb: 'trace',
  law: 'You can say what reads return while writes are unfinished',
  points: 5,
  symbol: 'trace',
  form: { first: 'number', count: 'number', second: 'number' },
  draw: ({ own }) => [drawTrace(own)],
  argumentsOf: (question) => [question],
  inputText: (question) => versionLines(question).join(', '),
  partsOf: (question, answer) =>
    PARTS.map(([field, subject, because]): Part => ({
      isRight: answer[field] === solve(question)[field],
      diagnosis: 'trace-wrong',
      headline: `Your number for ${subject} is wrong`,
      saw: `${field}: ${printed(answer[field])}`,
      expected: 'the number that ABD gives',
      because,
    })),
  question(question) {
    const [first, second, third] = question.quorums.map((quorum) => quorum.join(', '));
    return {
      lines: [
        'Writers have crashed, and none of their messages is left. Of equal counts, the later name in the alphabet wins. Five replicas have these values and timestamps:',
        ...versionLines(question).map((line) => `  ${line}`),
        'Three operations follow, one after the other. Each reaches only the replicas named.',
        `first: a read has both of its rounds with ${first}. What does it return?`,
        `count: a write has its first round with ${second}. Which count does it choose? Its client then crashes, before it sends anything.`,
        `second: another read has both rounds with ${third}. What does it return?`,
      ],
    };
  },
  proves: 'two reads and a write, drawn for you',
});
