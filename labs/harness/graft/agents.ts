/**
 * The child process in which `npm run lab NN graft` runs a learner's code in a swarm of many agents. It runs the lab's
 * `swarmStory` (a scripted scenario), and prints that story's lines.
 */
import { readFileSync, writeSync } from 'node:fs';
import { Fault } from '#contracts/faults.ts';
import { findLab } from '#labs/catalog.ts';
import { createCounter } from './calls.ts';
import { failed, guardProcess, leave, partsOf, type Graft } from './guarding.ts';
import { SWARM } from './limits.ts';
import { report } from './trouble.ts';

const [STDIN, STDOUT] = [0, 1];

const run = async (): Promise<void> => {
  const guard = guardProcess(SWARM);
  const graft = JSON.parse(readFileSync(STDIN, 'utf8')) as Graft;
  const lab = findLab(graft.lab)!;
  const watch = createCounter().counting(lab.layer, guard);
  const story = await lab.swarmStory!();
  await story
    .tell(partsOf(graft, watch), (line) => void writeSync(STDOUT, `${line}\n`))
    .catch((error: unknown) => {
      if (!(error instanceof Fault)) throw error;
      report({ kind: 'refuted', reason: error.message });
    });
  leave();
  process.exit();
};

await run().catch(failed);
