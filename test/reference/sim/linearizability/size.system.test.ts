/** Long histories fit into the default budget and the stack. */
import { expect, it } from 'vitest';
import { checkLinearizability, register } from '#reference/library/linearizability.ts';
import { createRandom } from '#reference/sim/random.ts';
import { registerHistory } from '#test/support/register-history.ts';

it.each([1, 3])('decides 100 000 operations, %i at a time, both ways', (clients) => {
  const history = registerHistory(createRandom('size'), 100_000, clients);
  expect(checkLinearizability(register, history).verdict).toBe('linearizable');
  const late = history.at(-5)!;
  late.response!.output = 7;
  const result = checkLinearizability(register, history);
  expect('culprit' in result ? result.culprit : result.verdict).toBe(late);
});
