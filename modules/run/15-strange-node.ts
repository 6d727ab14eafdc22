/**
 * Capstone: the node of a stranger, with one faulty layer. `npx tsx modules/run/15-strange-node.ts 2` plays the second
 * bug of eight. The word `answer` after it names the layer.
 */
import { referenceLayers } from '#reference/layers/layers.ts';
import { canaries } from '#reference/sim/canary/canary.ts';
import { planWith } from '#reference/sim/nemesis/draw.ts';
import { simulate } from '#reference/sim/simulation.ts';

const BUGS = ['unsigned', 'hoard', 'mint', 'holes', 'first-come', 'disorder', 'stale', 'forged-id'];
const LAYERS = ['gossip', 'ledger', 'records'] as const;

const [number = '1', answer] = process.argv.slice(2);
const { plant, nemeses, summary } = canaries[BUGS[Number(number) - 1] ?? 'unsigned']!;
const faulty = plant!(referenceLayers);
const layersOf = (node: number) => (node === 0 ? faulty : referenceLayers);

/** Hashes and DIDs, cut after a few letters. */
const short = (text: string): string =>
  text
    .replaceAll(/\b([0-9a-f]{8})[0-9a-f]{56}\b/g, '$1..')
    .replaceAll(/(did:key:\w{10})\w+/g, '$1..');

/** Plays one week after another, and stops at the first one that shows the bug. */
for (let week = 1; ; week++) {
  const faults = { loss: 0.2, duplicates: 0.1, reorder: true, partitions: 1, crashes: 0, nemeses };
  const plan = planWith({ seed: `week ${week}`, nodes: 4, entries: 30, ...faults });
  const { verdict, violations, acknowledged, records } = await simulate({ plan, layersOf });
  if (verdict === 'held') continue;
  console.log(
    `week ${week}: ${acknowledged} payments were confirmed, node 1 has ${records} entries`,
  );
  if (verdict === 'stalled') console.log('the nodes never agree, although all faults have ended');
  for (const { law: property, node, detail } of violations.slice(0, 3))
    console.log(`${property}: ${node}\n  ${short(detail)}`);
  break;
}
if (answer === 'answer') {
  const layer = LAYERS.find((name) => faulty[name] !== referenceLayers[name]);
  console.log(`the ${layer} of node 1: ${summary}`);
}
