/**
 * Measures the figure of lab 07 (gossip sync), which a learner can try to improve: the number of messages in one fixed
 * run. The delay of entries is shown beside it, as the other side of the trade-off.
 */
import type { Check } from '#checkpoint';
import { remembering } from '#labs/harness/checks/remembering.ts';
import { costsOf } from '#labs/harness/gossip-world/costs.ts';
import { pairsOf, wholePlay, type Schedule } from '#labs/harness/gossip-world/draw.ts';
import type { WorldRun } from '#labs/harness/gossip-world/run.ts';
import { NAMES, type Name, type Step } from '#labs/harness/gossip-world/step.ts';
import { play } from '#labs/harness/gossip-world/world.ts';

/** A node writes twice. All pushes of its second entry are lost, and no node notices. */
const turnOf = (writer: Name): readonly Step[] => {
  const toOthers = (verb: 'cut' | 'mend'): readonly Step[] =>
    NAMES.filter((name) => name !== writer).map((name): Step => `${verb} ${writer} ${name}`);
  const write: readonly Step[] = [`write ${writer}`, 'wait 2'];
  return [...write, ...toOthers('cut'), ...write, ...toOthers('mend'), 'wait 60'];
};

/** New connections at the end let even the slowest correct gossip converge. */
const SCHEDULE: Schedule = {
  names: NAMES,
  steps: NAMES.flatMap(turnOf),
  ending: [
    ...pairsOf(NAMES).flatMap(([left, right]): Step[] => [
      `part ${left} ${right}`,
      `meet ${left} ${right}`,
    ]),
    'wait 30',
  ],
  seed: 'figure',
};

/** The mean time from the writing of an entry until the last node delivers it. */
const delayText = ({ events }: WorldRun): string => {
  const writes = events.flatMap((event) => (event.on === 'write' ? [event] : []));
  const deliveries = events.flatMap((event) => (event.on === 'deliver' ? [event] : []));
  const totalMs = writes.reduce(
    (sum, { entry, atMs }) =>
      sum + (deliveries.findLast((each) => each.entry === entry)?.atMs ?? atMs) - atMs,
    0,
  );
  return `${Math.round(totalMs / writes.length / 1_000)} s`;
};

const playReference = remembering((schedule: Schedule) => play(wholePlay(schedule)));

/** The same check, which also measures the figure. */
export const withFigure = (check: Check): Check => ({
  ...check,
  figureInputs: () => [SCHEDULE],
  figure([observed]) {
    const [run, reference] = [observed as WorldRun, playReference(SCHEDULE)];
    return {
      value: costsOf(run).messages,
      reference: costsOf(reference).messages,
      unit: 'messages',
      better: 'less',
      price: `an entry takes ${delayText(run)} to reach all nodes; in the reference ${delayText(reference)}`,
    };
  },
});
