/** A node whose Hello covers other facts finds its place among nodes of the reference. */
import { expect, it } from 'vitest';
import { checkpoint } from '#labs/harness/gates/gate-1.ts';
import { adapter } from '#labs/lab-06-signed-record/adapter.ts';
import { createRandom } from '#reference/sim/random.ts';
import * as did from '#solutions/lab-06-signed-record/did.ts';
import * as record from '#solutions/lab-06-signed-record/record.ts';
import * as twoFacts from '#solutions/lab-06-signed-record/wheats/two-facts/hello.ts';

it('pays, loses power and agrees with two of them', async () => {
  const [scenario] = checkpoint.checks;
  const random = createRandom('company');
  const [input] = scenario!.inputs({ random, own: random });
  const layers = adapter({ did: { ...did }, record: { ...record }, hello: { ...twoFacts } });
  const outcomes = await scenario!.observe({}, input, layers);
  expect(scenario!.judge(input, outcomes)).toBeUndefined();
});
