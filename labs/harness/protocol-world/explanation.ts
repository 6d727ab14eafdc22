/** Leads from a failing run of the learner's code to its cause: the short trace, the source lines, and the faults. */
import type { Finding } from '#checkpoint';
import type { World } from '#reference/sim/protocol/world.ts';
import { roleOf, type Cluster } from './cluster.ts';
import { disturbancesIn, type Disturbances } from './disturbances.ts';
import { gossipTraceOf } from './gossip-trace.ts';
import { linesOf, plainLines, type Line } from './lines.ts';
import { needsOf } from './needed.ts';
import { withRanks } from './short-trace.ts';
import { stacksOf, type PackedLine } from './stacks.ts';
import { traceOf } from './trace.ts';

/** A failing run, as the child sends it to the grader. */
export interface Explanation {
  readonly finding: Finding & { readonly trace: readonly PackedLine[] };
  readonly lines: readonly PackedLine[];
  /** The stack traces that the lines refer to. */
  readonly stacks: readonly string[];
  readonly disturbances: Disturbances;
}

/** The last event of the row of losses that begins at this event, or else this event. */
const lastLossFrom = ({ nodes: { events } }: World, at: number): number => {
  let last = at;
  while (events[last]!.what.on === 'lose' && events[last + 1]?.what.on === 'lose') last++;
  return last;
};

const causeOf = (cluster: Cluster, causeStack: string, node: string): Partial<Finding> => ({
  causeStack,
  place: { file: cluster.file, symbol: roleOf(cluster, node)!, isLineUnknown: true },
});

/**
 * The finding names a source line only if a crash has cut off one store, because that store usually comes too late. No
 * other event points to the mistake reliably: a wrong comparison or merge takes no action.
 *
 * @param drive takes the steps of the run again, in another world.
 */
export const explanationOf = (
  world: World,
  cluster: Cluster,
  finding: Finding,
  drive: (world: World) => void,
): Explanation => {
  const node = finding.about?.node;
  const needs = needsOf(world, finding, cluster.gossips);
  const keptAt = new Set(needs.events.flatMap(({ at }) => [at, lastLossFrom(world, at)]));
  const lines = withRanks(linesOf(world, node, keptAt), needs);
  const trace = (cluster.gossips ? gossipTraceOf : traceOf)(world, lines, node, needs);
  const { texts, lostStores, indexesOf } = stacksOf(world, drive, lines);
  const packed = (chosen: readonly Line[]): readonly PackedLine[] =>
    plainLines(world, chosen).map((line, at) => {
      const stackIndexes = indexesOf(chosen[at]!);
      return stackIndexes.length > 0 ? { ...line, stackIndexes } : line;
    });
  // A law that names a function knows better, and so does the stack trace of an error.
  const [lost, another] = finding.place?.isLineUnknown && !finding.stack ? lostStores : [];
  const cause = lost && !another && causeOf(cluster, ...lost);
  return {
    finding: { ...finding, ...cause, trace: packed(trace) },
    lines: packed(lines),
    stacks: texts,
    disturbances: disturbancesIn(world),
  };
};
