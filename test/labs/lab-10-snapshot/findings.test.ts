/** The checks of lab 10 keep the promises of its page, and their findings show what the code has made. */
import { expect, it, vi } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { checkpoint } from '#labs/lab-10-snapshot/checkpoint.ts';
import { mixedFaults, shorterThan } from '#labs/lab-10-snapshot/checks/histories.ts';
import { seal, unseal } from '#solutions/lab-10-snapshot/bytes.ts';
import { textOf } from '#test/support/text.ts';

const checkOf = (id: string) => checkpoint.checks.find((each) => each.id === id)!;

/** The finding for an input, by default the first, after the observation has travelled as JSON. */
const findingOf = (id: string, parts, given?: unknown) => {
  const check = checkOf(id);
  const input = given ?? check.inputs(drawFor(check, { seed: '1', ownSeed: '1' }))[0];
  return check.judge(input, JSON.parse(JSON.stringify(check.observe(parts, input))));
};

it('imports the functions that have stand-ins into the stub of the store', () => {
  const symbols = checkOf('10.3').uses![0]!.symbols.join(', ');
  expect(textOf('labs/lab-10-snapshot/stub/store.ts')).toContain(
    `{ ${symbols} } from './bytes.ts'`,
  );
});

it('gives unseal a plain Uint8Array, also if seal returns a Buffer', () => {
  const bytes = {
    seal: (text: string) => Buffer.from(seal(text)),
    unseal: vi.fn<typeof unseal>(unseal),
  };
  expect(findingOf('10.1', { bytes })).toBeUndefined();
  expect(checkOf('10.3').uses![0]!.hasTheIdea({ bytes })).toBe(true);
  expect(bytes.unseal.mock.calls.filter(([given]) => Buffer.isBuffer(given))).toEqual([]);
});

it('refuses no fsync right after SIGKILL, also in a smaller history', () => {
  const isOpen = ({ saves }) =>
    saves.some(
      ({ refusal }, index) =>
        refusal?.method === 'sync' && saves[index - 1]?.crash?.event === 'SIGKILL',
    );
  const smaller = mixedFaults().flatMap(shorterThan).flatMap(shorterThan);
  expect(smaller.filter(isOpen)).toHaveLength(0);
});

it.each([
  [Number.NaN, 'NaN'],
  [-0, '-0'],
  [[undefined], '[undefined]'],
])('shows that unseal gives %o', (odd, saw) => {
  expect(findingOf('10.1', { bytes: { seal, unseal: () => odd } })!.saw).toBe(saw);
});

it('blames an earlier call only if the string comes back without it', () => {
  const bytes = { seal: (text: string) => seal(text === 'ben' ? '' : text), unseal };
  expect(findingOf('10.1', { bytes }, { states: ['ann', 'ben'] })!.because).toMatch(/^the strings/);
});

it('names no step that the answer does not have', () => {
  const answers = { explain: { damaged: [], missing: [] } };
  expect(findingOf('10.8', { answers })!.because).toBe(
    'a program is a list with at least one step',
  );
});
