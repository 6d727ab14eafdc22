/** A finding shows a value as the code made it, and calls only a refusal a refusal. */
import { expect, it } from 'vitest';
import { checkpoint } from '#labs/lab-06-signed-record/checkpoint.ts';
import { checkOf, firstFinding, inputsOf } from '../lab-01-content-address/first-finding.ts';

const nan = (): number => Number.NaN;

it.each([
  ['06.1', 'The result is not a string that begins with did:key:z'],
  ['06.3', 'isSignedBy must return true or false'],
  ['06.6', 'open returns NaN for a record that is genuine and unchanged'],
])('shows a NaN in %s', (id, headline) => {
  const parts = { did: { didOf: nan }, record: { isSignedBy: nan, open: nan } };
  expect(firstFinding(checkpoint, id, parts)).toMatchObject({ headline, saw: 'NaN' });
});

it('shows a Hello that an answer leaves out as undefined', () => {
  const check = checkOf(checkpoint, '06.9');
  const answer = { 'no-binding': { toBen: { did: 'ann', nonce: 'x' } } };
  expect(check.judge(inputsOf(check)[0], answer)?.saw).toMatch(
    /^ann has signed \["ann",undefined,/,
  );
});
