/**
 * `npm run node start with mine`: a real node, in a real home, with the layers that a learner wrote.
 *
 *   choice.ts    which labs go into it
 *   layers.ts    their layers, each inside its guard
 *   guards/      what the reference checks, so that a mistake damages neither the home nor the account
 *   forks.ts     whether the learner's rule for forks is that of the reference
 *   reports.ts   names a layer that differs or fails
 */
import { Fault } from '#contracts/faults.ts';
import type { Rule } from '#given/lab-09-merge-quarantine';
import type { Lab } from '#labs/catalog.ts';
import { reportOn } from '#reference/layers/layers.ts';
import { runNode } from '#reference/operations/daemon/commands.ts';
import type { Home } from '#reference/operations/home/home.ts';
import { dataWords } from '#reference/operations/network/link-advice.ts';
import { advisingWith } from '#reference/terminal/commands-here.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { printWarning } from '#reference/terminal/print.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';
import { openContext } from '../context/open.ts';
import { mineOf, type Places } from '../context/places.ts';
import { stop as stopBundler } from '../grading/bundle.ts';
import { bundleOf, isBundled } from '../grading/others.ts';
import { watched, type Watch } from '../graft/guard.ts';
import { partsOf, startWatchdog } from '../graft/guarding.ts';
import { OWN_NODE } from '../graft/limits.ts';
import type { Grafted } from '../graft/trouble.ts';
import { placed } from '../naming.ts';
import { choose } from './choice.ts';
import { differenceAtForks } from './forks.ts';
import type { Culprit } from './guards/reporter.ts';
import { ownLayers, type LoadedLab } from './layers.ts';
import { createReports, type Reports } from './reports.ts';

const bundle = async (lab: Lab, places: Places): Promise<Grafted> => {
  const subject = mineOf(places, lab);
  const bundled = await bundleOf({ lab, folder: subject.folder });
  if (isBundled(bundled)) return { ...bundled, pathOf: subject.pathOf };
  const problem = placed({ lab, subject }, bundled.problem.reason, bundled.problem.where);
  throw new Fault(
    'layer_failed',
    `Your ${lab.layer} layer cannot be loaded: ${problem}. Type "npm run lab ${lab.number}"`,
  );
};

/** Runs the learner's scripts. From now on, a call that throws or hangs ends the node with its place. */
const load = async (grafts: readonly Grafted[], reports: Reports): Promise<LoadedLab[]> => {
  const calls: Culprit[] = [];
  const failed = (error: unknown): never => reports.threw(error, calls.at(-1));
  Error.stackTraceLimit = 50;
  process.on('uncaughtException', failed);
  const watchdog = await startWatchdog(OWN_NODE, (what) => reports.lastWords(calls.at(-1)!, what));
  return grafts.map(({ lab, bundle: { script, filename } }) => {
    const watch: Watch = {
      called(name) {
        calls.push([lab.layer, name]);
        watchdog.called(`${lab.layer} ${name}`);
      },
      returned() {
        calls.pop();
        watchdog.returned();
      },
      failed,
    };
    const parts = watched(watch, 'create', () =>
      partsOf({ lab: lab.number, script, filename }, watch),
    );
    return { lab, parts, watch };
  });
};

const playForks = ({ lab, parts, watch }: LoadedLab, reports: Reports): void => {
  const rule = parts['forks']?.['standing'] as Rule | undefined;
  const difference = rule && watched(watch, 'standing', () => differenceAtForks(rule));
  if (difference === undefined) return;
  reports.warn(
    [lab.layer, 'standing'],
    `has another rule for forks than the reference: ${difference}. After a fork, this node can show other balances than its peers`,
  );
};

const run = async (home: Home, args: ParsedArgs): Promise<number> => {
  const context = openContext(true);
  const { labs, remark } = choose(args.values.get('with')!, context);
  if (labs.length === 0) {
    throw new Fault(
      'layer_unfinished',
      'none of the labs that build a layer of a node is passed in this folder: "npm run lab" shows the next one',
    );
  }
  const grafts: Grafted[] = [];
  for (const lab of labs) grafts.push(await bundle(lab, context.places));
  await stopBundler();
  if (remark !== undefined) printWarning(remark);

  const reports = await createReports(grafts, args.values.has('json'));
  const loaded = await load(grafts, reports);
  for (const each of loaded) playForks(each, reports);
  const yours = labs.map(({ layer }) => layer);
  return runNode(home, args, {
    layers: await ownLayers(loaded, reports),
    layerReport: () => reportOn(yours, reports.warnings),
  });
};

/** Gives the exit code. It reports its own Faults, because its caller is another bundle with another class `Fault`. */
export const start = (home: Home, args: ParsedArgs): Promise<number> =>
  advisingWith(dataWords(home), () => run(home, args)).catch((error: unknown) =>
    reportFailure(error, args.values.has('json')),
  );
