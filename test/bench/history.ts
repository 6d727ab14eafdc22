/** `history`: how long the checker of linearizability takes to read and to check a long history. */
import {
  checkLinearizability,
  parseJepsenHistory,
  register,
} from '#reference/library/linearizability.ts';
import { createRandom } from '#reference/sim/random.ts';
import { eventsOf, FORMS } from '#test/support/jepsen-files.ts';
import { registerHistory } from '#test/support/register-history.ts';
import { median, timed } from './measure.ts';
import type { Bench, Figure } from './report.ts';

const RUNS = 3;

const measure = (length: number, clients: number): Figure => {
  const name = `${length} operations, ${clients} at a time`;
  const operations = registerHistory(createRandom('bench'), length, clients);
  const check = (): void => {
    const { verdict } = checkLinearizability(register, operations);
    if (verdict !== 'linearizable') throw new Error(`${name}: ${verdict}`);
  };
  return { name, value: median(Array.from({ length: RUNS }, () => timed(check))), unit: 'ms' };
};

const measureReading = (length: number): Figure[] => {
  const events = eventsOf(registerHistory(createRandom('bench'), length, 3));
  return (['history.edn', 'jepsen.log'] as const).map((form) => {
    const text = FORMS[form](events);
    const value = median(
      Array.from({ length: RUNS }, () => timed(() => void parseJepsenHistory(text))),
    );
    return { name: `reading ${length} operations from ${form}`, value, unit: 'ms' };
  });
};

export const history: Bench = {
  summary: 'check that a history of 100 000 operations is linearizable',
  run: async () => ({
    name: 'history',
    about: [
      `reads, writes and compare-and-sets of one register, all with a response; medians of ${RUNS} runs`,
    ],
    figures: [
      ...[1, 3, 5].flatMap((clients) => [measure(10_000, clients), measure(100_000, clients)]),
      ...[10_000, 100_000].flatMap(measureReading),
    ],
  }),
};
