/**
 * What a design costs: the computed share of agents that are cut off is what runs show, and the picture fits into 40
 * columns.
 */
import { expect, it } from 'vitest';
import { farCheck } from '#labs/lab-13-hierarchical-swarm/checks/far.ts';
import {
  build,
  curveLines,
  curveThrough,
  designsAround,
  rowOf,
} from '#labs/lab-13-hierarchical-swarm/curve.ts';
import { rankBy } from '#labs/lab-13-hierarchical-swarm/given.ts';
import {
  cutOffShare,
  overlayOf,
  SILENT_SHARE,
  spread,
} from '#labs/lab-13-hierarchical-swarm/swarm.ts';
import { chosenAgents } from '#reference/swarm/engines/draws.ts';
import * as solution from '#solutions/lab-13-hierarchical-swarm/overlay.ts';
import * as byHints from '#solutions/lab-13-hierarchical-swarm/wheats/by-hints/overlay.ts';
import * as evenGroups from '#solutions/lab-13-hierarchical-swarm/wheats/even-groups/overlay.ts';

it('computes how many agents are cut off as often as it happens', () => {
  const agents = 1_000;
  const levels = solution.levels(agents, { size: 20, ambassadors: 2 }, rankBy(1));
  const overlay = overlayOf(agents, levels);
  // The source is an agent of the highest level, so its own group is never cut off.
  const source = levels.at(-1)![0]![0]!;
  const runs = 200;
  let [missed, correct] = [0, 0];
  for (let seed = 1; seed <= runs; seed++) {
    const silent = chosenAgents(agents, SILENT_SHARE * agents, seed, source);
    const run = spread(overlay, { source, silent, seed, roundsMax: 100 });
    correct += run.correct;
    missed += run.correct - [...run.rounds()].at(-1)!.informed;
  }
  const expected = cutOffShare(levels);
  expect(expected).toBeGreaterThan(0.01);
  expect(missed / correct / expected).toBeGreaterThan(0.75);
  expect(missed / correct / expected).toBeLessThan(1.25);
});

it('draws the own design on both lines, in the 33 columns that a narrow terminal leaves', () => {
  const own = rowOf(build(solution, { size: 40, ambassadors: 7 }));
  const others = designsAround(own).map((design) => build(solution, design));
  const lines = curveLines(curveThrough(own, others), own);
  const rows = lines.filter((line) => /^[ @] *\d/.test(line));
  expect(rows.filter((row) => row.includes('@')).map((row) => row.split(/ +/)[1])).toEqual([
    '7',
    '40',
  ]);
  expect(rows.every((row) => row.length <= 33 && /[ox]/.test(row))).toBe(true);
  expect(rows).toHaveLength(6 + 7);
  const headings = lines.filter((line) => line.includes(' rounds '));
  expect(headings.map(({ length }) => length)).toEqual([33, 33]);
});

it('shows that the own design cuts off too many agents', () => {
  const own = rowOf(build(solution, { size: 100, ambassadors: 2 }));
  const lines = curveLines({ byAmbassadors: [own], bySize: [] }, own);
  expect(lines).toContainEqual(expect.stringMatching(/^@ +2 .*x/));
});

it('has a goal that small groups inside a site meet, and the first design that passes does not', () => {
  const isMet = [evenGroups, byHints].map((overlay) => {
    const own = build(overlay, overlay.design());
    return farCheck.goal!([{ own }], [null]).isMet;
  });
  expect(isMet).toEqual([true, false]);
});

it('shows that ambassadors cost far contacts and save rounds', () => {
  const [few, many] = [4, 20].map((ambassadors) =>
    rowOf(build(solution, { size: 100, ambassadors })),
  );
  expect(many!.far).toBeGreaterThan(few!.far);
  expect(many!.rounds!).toBeLessThan(few!.rounds!);
});
