/** The rules of the scripts are fair: correct programs keep them in many more scripts than the grader plays. */
import { expect, it } from 'vitest';
import { liarChecks } from '#labs/lab-07-gossip-sync/checks/liars.ts';
import { withScenes } from '#labs/lab-07-gossip-sync/checks/scenes/scene.ts';
import { drawScripts } from '#labs/lab-07-gossip-sync/checks/scripts/scripts.ts';
import * as solution from '#solutions/lab-07-gossip-sync/gossip.ts';
import * as classes from '#solutions/lab-07-gossip-sync/wheats/classes/gossip.ts';
import * as patient from '#solutions/lab-07-gossip-sync/wheats/one-pull-at-a-time/gossip.ts';
import * as slow from '#solutions/lab-07-gossip-sync/wheats/slow/gossip.ts';

const scripts = drawScripts('nightly', 500);
const check = withScenes(liarChecks[0]!, scripts);

it.each([
  ['the solution', solution],
  ['classes', classes],
  ['one-pull-at-a-time', patient],
  ['slow', slow],
])('%s keeps every rule in 500 scripts', (_, gossip) => {
  for (const scene of scripts.keys()) {
    const run = check.observe({ gossip: { ...gossip } }, { scene });
    expect(check.judge({ scene }, run)).toBeUndefined();
  }
});
