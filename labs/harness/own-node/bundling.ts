/** Bundles the files that a learner has written for a lab into one script, for the learner's own node. */
import { existsSync } from 'node:fs';
import { Fault } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import { mineOf, type Places } from '../context/places.ts';
import { nodeHost } from '../grading/node/host.ts';
import { bundleOf, isBundled } from '../grading/others.ts';
import type { Grafted } from '../graft/trouble.ts';
import { placed } from '../naming.ts';

/** Throws Fault `layer_unfinished` if the lab is not begun, and `layer_failed` if its files cannot be loaded. */
export const bundleMine = async (lab: Lab, places: Places): Promise<Grafted> => {
  const subject = mineOf(places, lab);
  if (!existsSync(subject.folder)) {
    throw new Fault(
      'layer_unfinished',
      `lab ${lab.number} is not begun in this folder: type "npm run lab ${lab.number}"`,
    );
  }
  const bundled = await bundleOf(nodeHost, { lab, folder: subject.folder });
  if (isBundled(bundled)) return { ...bundled, pathOf: subject.pathOf };
  const problem = placed({ lab, subject }, bundled.problem.reason, bundled.problem.where);
  throw new Fault(
    'layer_failed',
    `Your ${lab.layer} layer cannot be loaded: ${problem}. Type "npm run lab ${lab.number}"`,
  );
};
