/**
 * Tests pairs of layers for `npm run matrix`: correct code of two labs runs together in one simulated node, among three
 * reference nodes.
 *
 * A lab's check tests one layer between the layers of the reference. Two layers can pass there and still not work
 * together, if one of them relies on something that only the reference does.
 */
import { Script } from 'node:vm';
import type { LayerName, NodeLayers } from '#contracts/layers.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { planWith } from '#reference/sim/nemesis/draw.ts';
import { simulate, type SimulationReport } from '#reference/sim/simulation.ts';
import { nodeHost } from '../grading/node/host.ts';
import { LABS, type Lab } from '#labs/catalog.ts';
import type { Parts } from '#checkpoint';
import { bundleOf, isBundled } from '../grading/others.ts';
import { solutionOf, wheatsOf, withWheat } from './subjects.ts';

/** The layers that a simulated node uses. */
const SIMULATED: readonly LayerName[] = [
  'content',
  'frames',
  'trust',
  'ledger',
  'records',
  'gossip',
  'reconciliation',
  'quarantine',
  'swarm',
];

/** Two variants of correct code, and what is wrong with them together. */
export interface Pair {
  /** A name such as `content (solution) with ledger (classes)`. */
  readonly name: string;
  readonly problem: string | undefined;
}

/** Correct code of a lab: the solution, or a wheat (another correct program) by its name. */
interface Variant {
  readonly lab: Lab;
  readonly wheat: string | undefined;
}

const nameOf = ({ lab, wheat = 'solution' }: Variant): string => `${lab.layer} (${wheat})`;

const partsOf = async ({ lab, wheat }: Variant): Promise<Parts> => {
  const load = async (folder: string): Promise<Parts> => {
    const bundled = await bundleOf(nodeHost, { lab, folder });
    if (!isBundled(bundled)) throw new Error(bundled.problem.reason);
    const { script, filename } = bundled.bundle;
    return (new Script(script, { filename }).runInThisContext() as (_: undefined) => Parts)(
      undefined,
    );
  };
  return wheat === undefined ? load(solutionOf(lab)) : withWheat(lab, wheat, load);
};

/** Returns the layers of a node with both variants. The second one may complete the layer of the first. */
const layersWith = async (variants: readonly Variant[]): Promise<NodeLayers> => {
  let layers: NodeLayers = referenceLayers;
  for (const variant of variants) {
    const adapter = await variant.lab.adapter!();
    layers = { ...layers, ...adapter(await partsOf(variant), layers) };
  }
  return layers;
};

const problemOf = ({ verdict, violations: [violation] }: SimulationReport): string | undefined =>
  verdict === 'held' ? undefined : `${verdict}${violation ? `: ${violation.law}` : ''}`;

const play = async (variants: readonly Variant[], seed: string): Promise<string | undefined> => {
  const own = await layersWith(variants);
  const plan = planWith({
    seed,
    nodes: 4,
    entries: 24,
    loss: 0.1,
    duplicates: 0.1,
    reorder: true,
    partitions: 1,
    crashes: 1,
  });
  const layersOf = (index: number): NodeLayers => (index === 0 ? own : referenceLayers);
  return problemOf(await simulate({ plan, layersOf }));
};

/** Runs each pair of labs that includes one of `labs`, once. The variants of correct code are used in rotation. */
export async function* playPairs(
  labs: readonly Lab[],
  all: readonly Lab[] = LABS,
): AsyncGenerator<Pair> {
  const played = all.filter(
    ({ layer, adapter }) => adapter && SIMULATED.includes(layer as LayerName),
  );
  let turn = 0;
  for (const [place, first] of played.entries()) {
    for (const second of played.slice(place + 1)) {
      if (!labs.includes(first) && !labs.includes(second)) continue;
      const variants = [first, second].map((lab): Variant => {
        const wheats = [undefined, ...wheatsOf(lab)];
        return { lab, wheat: wheats[turn % wheats.length] };
      });
      turn += 1;
      yield {
        name: variants.map(nameOf).join(' with '),
        problem: await play(variants, `pair ${turn}`),
      };
    }
  }
}
