/** The pictures of lab 05 (mini-ledger): causal histories, verdicts, and orders of arrival. */
import type { Finding } from '#checkpoint';
import { entryGraph, expectedBy, truncated } from '#labs/harness/checks/entry-graph.ts';
import type { Located } from '#labs/harness/checks/located.ts';
import type { Picture, Pictures } from '#labs/pictures.ts';
import type { Drawing } from '#reference/picture/drawing.ts';
import { judgesOnArrival } from '../checks/faults.ts';
import { entryText, lineText, pays } from '../checks/history.ts';
import { play, type Step } from '../checks/play.ts';
import { inOrder, read, type Asked } from '../checks/questions.ts';
import { judgeSteps, type Node, type Observed as NodeObserved } from '../checks/same.ts';
import {
  amountOf,
  entriesIn,
  isSample,
  rowOf,
  type Sample,
  type Observed as SampleObserved,
} from '../checks/samples.ts';
import { judgeVerdicts, type History, type Observed } from '../checks/verdicts.ts';
import { diamondAt, judgeArrivals, type Arrivals } from '../checks/waiting.ts';
import { arrivalTimeline, verdictGraph } from './ledger.ts';
import { pastPicture } from './past.ts';
import { createPast } from '../reference/past.ts';

/**
 * The example of the lab's page. ann has seen her income here, because otherwise the picture would give away the answer
 * to 05.10.
 */
const EXAMPLE = [
  pays('ann', 'cleo', 10),
  pays('ben', 'ann', 5),
  pays('ann', 'cleo', 5, [1]),
  pays('ann', 'cleo', 1),
];

const drawRun = (
  node: Node,
  steps: readonly Step[],
  located: Located | undefined,
  finding: Finding | undefined,
): readonly Drawing[] => [
  verdictGraph(node, steps, located, finding),
  ...(steps.length > 0 ? [arrivalTimeline(node.moves, steps, located)] : []),
];

const drawSample = (
  sample: Sample,
  { saw }: SampleObserved,
  finding: Finding | undefined,
): Drawing => {
  const entries = entriesIn({ ...sample, account: 'ben' });
  const [name] = rowOf(sample);
  const limit = name === 'verdictOf' || name === 'add' ? ` The limit is ${amountOf(sample)}.` : '';
  const account = sample.account === undefined ? '' : ` The account of ben is "${sample.account}".`;
  return entryGraph({
    title: `The result of ${name}`,
    caption:
      saw === undefined
        ? 'The result is also wrong with small amounts and short names.'
        : `The result is right with small amounts and short names.${limit}${account}`,
    legend: { active: 'call' },
    boxes: [
      ...entries.map(({ id, links, lines }) => ({
        name: id,
        parents: links,
        lines: lines.map(lineText),
      })),
      {
        name,
        parents: [entries.at(-1)!.id],
        lines: saw === undefined ? [] : [truncated(`result: ${saw}`, 60)],
        tone: 'active',
        wrong: expectedBy(finding),
      },
    ],
  });
};

const verdicts: Picture<History, Observed> = {
  draw: (history, observed, finding) => [
    verdictGraph(history, observed.steps, finding && judgeVerdicts(history, observed), finding),
  ],
  example: () => ({ moves: EXAMPLE }),
};

const waiting: Picture<Arrivals, readonly Step[]> = {
  draw: ({ moves }, steps, finding) =>
    drawRun({ moves }, steps, finding && judgeArrivals(moves, steps), finding),
  example: () => ({ moves: inOrder(EXAMPLE, [1, 3, 2, 4]) }),
};

const same: Picture<Node | Sample, NodeObserved | SampleObserved> = {
  draw(input, observed, finding) {
    if (isSample(input)) return [drawSample(input, observed as SampleObserved, finding)];
    const { moves } = input;
    const { steps, plain } = observed as NodeObserved;
    // If the run also fails without its special conditions, the finding is about that plain run.
    const inPlain = finding && plain && judgeSteps(moves, plain);
    return inPlain
      ? drawRun({ moves }, plain, inPlain, finding)
      : drawRun(input, steps, finding && judgeSteps(moves, steps), finding);
  },
  example: () => ({ moves: diamondAt([[2], [1, 4], [5], [3]]) }),
};

const explain: Picture<Asked> = {
  draw(asked, answer, finding) {
    const found = read(asked, answer);
    if (!('witness' in found)) {
      return [
        entryGraph({
          title: 'Your answer',
          caption: 'The nodes cannot run this answer.',
          legend: {},
          boxes: [],
          finding,
        }),
      ];
    }
    const { moves } = found.witness;
    const entries = moves.map((_, place) => entryText(moves, place)).join('; ');
    return (['first', 'second'] as const).map((node) => {
      const steps = play(judgesOnArrival, createPast(), inOrder(moves, found.witness[node]));
      const end = node === 'second' ? finding && { ...finding, step: steps.length - 1 } : undefined;
      const timeline = arrivalTimeline(moves, steps, end);
      return { ...timeline, title: `The ${node} node`, caption: `${entries}. ${timeline.caption}` };
    });
  },
};

export const pictures: Pictures = {
  checks: {
    '05.4': pastPicture,
    '05.5': pastPicture,
    '05.6': verdicts,
    '05.7': waiting,
    '05.8': same,
    '05.10': explain,
  },
  showcase: '05.7',
};
