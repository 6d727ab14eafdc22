/** `explore`: its speed, which planted mistakes the search finds in a second, and whether correct protocols raise an alarm. */
import { Search } from '#reference/sim/protocol/search/search.ts';
import type { Protocol } from '#contracts/protocol.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import type { Sample } from '#test/support/protocols/sample.ts';
import { SAMPLES } from '#test/support/protocols/samples.ts';
import { measureSpeed, SPEED_METHOD } from './explore-speed.ts';
import { median } from './measure.ts';
import type { Bench, Figure } from './report.ts';

const SEEDS = ['1', '2', '3', '4', '5'];
const BUDGET_MS = 1_000;
/** The default of `explore`, on which the budget of shrinking depends. */
const RUNS = 2_000;

const processorMs = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
};

const searchFor = (protocols: readonly Protocol[], seed: string, budgetMs: number) => {
  const beganMs = processorMs();
  let [runs, failing]: [number, World | undefined] = [0, undefined];
  const searches = protocols.map(
    (protocol) => new Search({ protocol, call: (code) => code() }, seed),
  );
  for (; !failing && processorMs() - beganMs < budgetMs; runs++)
    failing = searches[runs % searches.length]!.tryRun(runs);
  return { runs, failing, searches, spentMs: processorMs() - beganMs };
};

const measureMistake = (sample: Sample, variant: string) => {
  const found = SEEDS.map((seed) => searchFor(sample.protocols(variant), seed, BUDGET_MS)).flatMap(
    ({ failing, runs, searches, spentMs }) => {
      if (!failing) return [];
      const beganMs = processorMs();
      // This throws unless the text of the shrunk run replays it.
      const steps = searches[(runs - 1) % searches.length]!.shortest(failing, runs - 1, RUNS).steps
        .length;
      return [{ spentMs, steps, shrinkMs: processorMs() - beganMs }];
    },
  );
  return { name: `${sample.name}/${variant}`, found };
};

const measureMistakes = (title: string, kind: 'mistakes' | 'laterMistakes'): Figure[] => {
  const all = SAMPLES.flatMap((sample) =>
    (sample[kind] ?? []).map((variant) => measureMistake(sample, variant)),
  );
  const missed = all.filter(({ found }) => found.length < SEEDS.length);
  const finds = all.flatMap(({ found }) => found);
  const uneven = all.filter(({ found }) => {
    const sizes = found.map(({ steps }) => steps);
    return sizes.length > 0 && Math.max(...sizes) >= 1.5 * Math.min(...sizes);
  });
  const spread = (name: string, field: keyof (typeof finds)[number], unit: Figure['unit']) => {
    const values = finds.map((each) => each[field]);
    return [
      { name: `  ${name}, median`, value: median(values), unit },
      { name: `  ${name}, worst`, value: Math.max(...values), unit },
    ];
  };
  return [
    { name: `found of ${all.length} ${title}`, value: all.length - missed.length, unit: '' },
    ...missed.map(({ name, found }): Figure => ({
      name: `  seeds that find ${name}`,
      value: found.length,
      unit: '',
    })),
    ...spread('search', 'spentMs', 'ms'),
    ...spread('shrinking', 'shrinkMs', 'ms'),
    ...spread('steps of a shrunk run', 'steps', ''),
    { name: '  mistakes whose seeds differ by half', value: uneven.length, unit: '' },
  ];
};

const measureCorrect = (budgetMs: number): Figure[] => {
  const all = SAMPLES.flatMap((sample) =>
    sample.correct.map((variant) => searchFor(sample.protocols(variant), '1', budgetMs)),
  );
  const alarms = all.filter(
    ({ failing, searches }) =>
      failing ?? searches.some((search) => search.examineWidest() ?? search.doubt()),
  ).length;
  return [
    { name: `alarms of ${all.length} correct programs`, value: alarms, unit: '', valueMax: 0 },
    { name: '  runs', value: all.reduce((sum, { runs }) => sum + runs, 0), unit: '' },
  ];
};

export const explore: Bench = {
  summary:
    'runs a second; find planted mistakes in eight protocols, and none in their correct variants',
  run: async ({ full }) => ({
    name: 'explore',
    about: [
      `a mistake is found if each of ${SEEDS.length} seeds finds it within ${BUDGET_MS} ms of processor time`,
      `each correct program is searched for ${full ? 'a minute' : 'a second'}; the protocols are in test/support/protocols/`,
      SPEED_METHOD,
    ],
    figures: [
      ...(await measureSpeed()),
      ...measureCorrect(full ? 60_000 : 1_000),
      ...measureMistakes('mistakes', 'mistakes'),
      ...measureMistakes('mistakes that were written after the tuning', 'laterMistakes'),
    ],
  }),
};
