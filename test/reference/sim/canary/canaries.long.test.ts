/** Every canary, also those whose faults are rare. sim.test.ts plays the others. */
import { expect, it } from 'vitest';
import { canaries } from '#reference/sim/canary/canary.ts';
import { start } from '#test/support/command.ts';

it('sim many holds every law, and catches every canary', async () => {
  // With most seeds, the search for `wall-timers` alone takes half a minute.
  const { code, out } = await start('sim many 2 seed 109 json'.split(' ')).ended;
  const runs = out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(code).toBe(0);
  expect(runs).toHaveLength(2 + Object.keys(canaries).length);
});
