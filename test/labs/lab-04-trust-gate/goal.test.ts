/** The goal of 04.7 tells a limiter that serves newcomers during an attack from one that shuts them out. */
import { expect, it } from 'vitest';
import type { CreateLimiter } from '#given/lab-04-trust-gate';
import { crowdCheck } from '#labs/lab-04-trust-gate/checks/crowd.ts';
import { createRandom } from '#reference/sim/random.ts';
import { createLimiter as solution } from '#solutions/lab-04-trust-gate/trust.ts';
import { createLimiter as lazy } from '#solutions/lab-04-trust-gate/wheats/two-maps/trust.ts';

const random = createRandom('goal');
const flood = crowdCheck
  .inputs({ random, own: random })
  .find((input) => (input as { readonly kind: string }).kind === 'flood');

it.each<[string, boolean, CreateLimiter]>([
  ['inherits a bucket', true, solution],
  ['begins with nothing', false, lazy],
])('if a new stranger %s, the goal is met: %s', (_, isMet, createLimiter) => {
  const seen = crowdCheck.observe({ trust: { createLimiter } }, flood);
  expect(crowdCheck.goal!([seen], [flood]).isMet).toBe(isMet);
});
