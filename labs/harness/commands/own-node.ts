/**
 * `npm run node start with mine`: starts a real node on a real data directory, with the layers that the learner wrote.
 */
import { Fault } from '#contracts/faults.ts';
import { LABS, type Lab } from '#labs/catalog.ts';
import { runNode } from '#reference/commands/node/daemon/commands.ts';
import { dataWords, type Home } from '#reference/daemon/home/home.ts';
import { acknowledgedCount } from '#reference/daemon/home/lost-key.ts';
import { advisingWith } from '#reference/terminal/commands-here.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { listed as itemsOf, type ParsedArgs } from '#reference/terminal/words.ts';
import type { CommandContext } from '../context/context.ts';
import { listed } from '../context/layout.ts';
import { openContext } from '../context/open.ts';
import { stop as stopBundler } from '../grading/node/bundler.ts';
import { objectionTo } from '../graft/layer-labs.ts';
import type { Grafted } from '../graft/trouble.ts';
import { bundleMine } from '../own-node/bundling.ts';
import { loadLayers } from '../own-node/loading.ts';
import { progressOf, statusOf } from '../learner/progress.ts';
import { labOf } from '../context/lab-name.ts';

interface Choice {
  /** The labs whose layers the node runs, in the order of the course. */
  readonly labs: readonly Lab[];
  /** A warning about labs that have not passed. */
  readonly remark: string | undefined;
}

const notPassed = (labs: readonly Lab[], consequence: string): string | undefined => {
  const names = labs.map(({ layer, number }) => `${layer} (lab ${number})`);
  return labs.length === 0 ? undefined : `Not passed yet, ${consequence}: ${listed(names)}.`;
};

/** Throws Fault `usage` if a named lab cannot run in a node. */
const choose = (names: string, context: CommandContext): Choice => {
  const status = (lab: Lab): string => statusOf(progressOf(lab, context));
  const possible = LABS.filter((lab) => objectionTo(lab) === undefined);
  if (names === 'mine') {
    const begun = possible.filter((lab) => status(lab) === 'begun');
    const labs = possible.filter((lab) => status(lab) === 'yours');
    return { labs, remark: notPassed(begun, 'so the node uses the reference for') };
  }
  const named = itemsOf(names).map((name) => {
    const lab = labOf(name);
    if (lab && possible.includes(lab)) return lab;
    if (lab) throw new Fault('usage', `with: ${lab.layer} ${objectionTo(lab)}: leave it out`);
    const layers = possible.map(({ layer }) => layer).join(',');
    throw new Fault(
      'usage',
      `with: "${name}" is no layer; type "with mine", or name some of ${layers}`,
    );
  });
  const labs = possible.filter((lab) => named.includes(lab));
  const unproven = labs.filter((lab) => status(lab) !== 'yours');
  return { labs, remark: notPassed(unproven, 'but the node runs your code for') };
};

const run = async (home: Home, args: ParsedArgs): Promise<number> => {
  const context = openContext(true);
  const { labs, remark } = choose(args.values.get('with')!.toLowerCase(), context);
  if (labs.length === 0) {
    throw new Fault(
      'layer_unfinished',
      'none of the labs that build a layer of a node is passed in this folder: "npm run lab" shows the next one',
    );
  }
  const grafts: Grafted[] = [];
  for (const lab of labs) grafts.push(await bundleMine(lab, context.places));
  await stopBundler();
  if (remark !== undefined) printWarning(remark);
  const own = await loadLayers(grafts, args.values.has('json'), await acknowledgedCount(home));
  return runNode(home, args, own);
};

/** Gives the exit code. It reports its own Faults, because its caller is another bundle with another class `Fault`. */
export const start = (home: Home, args: ParsedArgs): Promise<number> =>
  advisingWith(dataWords(home), () => run(home, args), args.values.get('with')).catch(
    (error: unknown) => reportFailure(error, args.values.has('json')),
  );
