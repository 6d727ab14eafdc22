/** The goal of 06.7 tells a Hello with a second line of defence from one that only passes. */
import { expect, it } from 'vitest';
import { helloCheck } from '#labs/lab-06-signed-record/checks/hello.ts';
import { createRandom } from '#reference/sim/random.ts';
import * as allFacts from '#solutions/lab-06-signed-record/hello.ts';
import * as twoFacts from '#solutions/lab-06-signed-record/wheats/two-facts/hello.ts';

it.each([
  ['all facts', true, allFacts, /stops 5$/],
  ['two facts', false, twoFacts, /stops 0\. One that is left: if connections had no binding/],
])('a Hello with %s meets the goal: %s', (_, isMet, hello, words) => {
  const random = createRandom('goal');
  const inputs = helloCheck.inputs({ random, own: random });
  const seen = inputs.map((input) => helloCheck.observe({ hello: { ...hello } }, input));
  expect(helloCheck.goal!(seen, inputs)).toEqual({ isMet, text: expect.stringMatching(words) });
});
