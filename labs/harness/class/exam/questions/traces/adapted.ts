/**
 * Adapts the trace questions of version 1 of the paper exam for version 2. In a trace question, the student follows a
 * protocol by hand. Each has 6 points. Boxes whose answer was often the same are left out, get other data, or share
 * their points with another box.
 */
import type { Digest } from '#given/lab-08-pull-protocol';
import type { Payment } from '#given/lab-09-merge-quarantine';
import { THREE_NODES } from '#labs/harness/gossip-world/three-nodes.ts';
import type { SolvedPart, SolvedQuestion } from '../../content.ts';
import { drawerOf, type Drawer, type Solver, type Template } from '../template.ts';
import { forks } from '../version-1/forks.ts';
import { gossip } from '../version-1/gossip.ts';
import { ledger } from '../version-1/ledger.ts';
import { pull } from '../version-1/pull.ts';
import { quorums } from '../version-1/quorums.ts';
import { raft } from '../version-1/raft.ts';

const FOUR_COLUMNS = '1½ points for each correct column.';

/**
 * Generates the template's question, and replaces its parts with those from `revise`. If `revise` returns undefined, a
 * new question is generated.
 */
const revised =
  (
    template: Template,
    revise: (
      parts: SolvedQuestion['parts'],
      input: unknown,
      solve: Solver,
    ) => readonly SolvedPart[] | undefined,
  ): Drawer =>
  (random, solve) => {
    const drawn = drawerOf(template)(random, solve);
    const parts = drawn && revise(drawn.question.parts, drawn.input, solve);
    return parts && { ...drawn, question: { ...drawn.question, parts } };
  };

/**
 * The ledger's trace without the first two entries. They have little causal history, so the payer's balance in that
 * history (the "known balance") is mostly 0.
 */
export const ledgerTrace: Drawer = revised(ledger.trace, ([part]) => {
  const answer = part!.answer.map((row) => row.slice(2));
  if (answer[0]!.filter((balance) => balance === '0').length > 1) return undefined;
  const ask =
    'For these entries, give the payer’s known balance, and the verdict: accepted or refused.';
  return [{ ...part!, ask, columns: part!.columns!.slice(2), answer, marking: FOUR_COLUMNS }];
});

/** One node is cut off, and meets a second. Before or after that, the second loses its link to the third. */
export const gossipTrace: Drawer = (random, solve) => {
  const [one, two, three] = random.shuffle(THREE_NODES);
  const [early, late] = random.shuffle([`meet ${one} ${two}`, `part ${two} ${three}`]);
  const write = (): string => `write ${random.pick(THREE_NODES)}`;
  const steps = [
    write(),
    ...random.shuffle([two, three]).map((other) => `part ${one} ${other}`),
    ...random.shuffle([`write ${one}`, write()]),
    early,
    write(),
    late,
    ...random.shuffle([`write ${three}`, write()]),
  ];
  const writers = steps.flatMap((step) => /^write (\w+)/.exec(step!)?.[1] ?? []);
  const entries = writers.map(
    (name, place) =>
      `${name}#${writers.slice(0, place + 1).filter((each) => each === name).length}`,
  );
  const [left, right] = random.shuffle(entries.slice(1)) as [string, string];
  if (left.split('#')[0] === right.split('#')[0]) return undefined;
  const input = { steps, left, right };
  const question = solve(gossip.trace, input);
  const concurrent = question.parts[1]!.answer[0]!.at(-1)!.split(', ');
  return [2, 3].includes(concurrent.length) ? { input, question } : undefined;
};

export const pullTrace: Drawer = revised(pull.trace, ([sent], input, solve) => {
  const cases = Object.entries(input as Record<string, Digest>);
  const mirrored = cases.map(([letter, { held, claimed, fingerprints }]) => [
    letter,
    { held: claimed, claimed: held, fingerprints: fingerprints.toReversed() },
  ]);
  const answer = [sent!, ...solve(pull.trace, Object.fromEntries(mirrored)).parts].map(
    (part) => part.answer[0]!,
  );
  const place = cases.findIndex((_, column) => answer.every((row) => /\d/.test(row[column]!)));
  const { held, claimed } = cases[place]![1];
  const merged = Object.keys(held).map((name) => Math.max(held[name]!, claimed[name]!));
  return [
    {
      ...sent!,
      ask: 'Node and peer each get the other’s digest. What does each send? Write “nothing”, “filter”, or for a request the writer and the first and last number.',
      rows: ['the node', 'the peer'],
      answer,
      marking: '1 point for each correct column.',
    },
    {
      ask: 'In one case, both send a request. Which version vector do both have after the replies?',
      points: 1,
      columns: ['version vector'],
      answer: [[`(${merged.join(', ')})`]],
      marking: `This is case ${place + 1}. Only the vector is needed.`,
    },
  ];
});

/** On every sheet the two branches differ in their amount, and the later entry follows the one that counts. */
export const forkTrace: Drawer = revised(forks.trace, (parts, input) => {
  const [, one, other, later] = input as readonly [Payment, Payment, Payment, Payment];
  const winner = one.id < other.id ? one : other;
  return one.hours !== other.hours && later.previous === winner.id ? parts : undefined;
});

export const quorumTrace: Drawer = revised(quorums.trace, ([votes]) => {
  const counts = votes!.columns!.map((_, column) => votes!.answer.map((row) => row[column]).join());
  const marking = `${FOUR_COLUMNS} The letter of the decided proposal counts as “one”.`;
  return new Set(counts).size === counts.length ? [{ ...votes!, points: 6, marking }] : undefined;
});

export const raftTrace: Drawer = revised(raft.trace, ([votes, repair]) => [
  votes!,
  { ...repair!, points: 1, marking: '1 point if both boxes are right.' },
]);
