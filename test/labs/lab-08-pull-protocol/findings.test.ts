/** The findings of lab 08 show what the code has made, and give a reason that fits it. */
import { expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { checkpoint } from '#labs/lab-08-pull-protocol/checkpoint.ts';

/** The finding for the first input of a check, after the observation has travelled as JSON. */
const findingOf = (id: string, parts) => {
  const check = checkpoint.checks.find((each) => each.id === id)!;
  const [input] = check.inputs(drawFor(check, { seed: '1', ownSeed: '1' }));
  return check.judge(input, JSON.parse(JSON.stringify(check.observe(parts, input))));
};

it.each([
  [Number.NaN, 'NaN'],
  [-0, '-0'],
])('shows a number that JSON would change: %s', (odd, text) => {
  expect(findingOf('08.2', { filter: { shape: () => ({ bits: 64, hashes: odd }) } })).toMatchObject(
    {
      headline: `Peers refuse a filter with ${text} hashes`,
      saw: `64 bits, ${text} hashes`,
    },
  );
  const lacking = () => [{ author: 'ann', from: odd, to: 7 }];
  expect(() => findingOf('08.1', { clocks: { lacking } })).toThrow(`"from":${text},`);
});

it('does not blame the counters for a range whose ends are exchanged', () => {
  const lacking = () => [{ author: 'ann', from: 7, to: 5 }];
  expect(findingOf('08.1', { clocks: { lacking } })!.because).toMatch(/^a range goes from/);
});

it('does not speak of a gap if an entry of the answer is changed', () => {
  const portion = (entries) => entries.slice(0, 2).map(({ id }) => ({ id }));
  expect(findingOf('08.7', { pull: { portion } })!.diagnosis).toBe('sends-something-else');
});

it('explains the form of an answer that has an unknown name', () => {
  const answers = { explain: { has: ['zoe'], lacks: 'ann' } };
  expect(findingOf('08.10', { answers })!.because).toMatch(/^has is a list/);
});
