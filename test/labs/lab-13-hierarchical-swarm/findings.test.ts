/** The findings of lab 13 show what the code has made, and claim no more than the run shows. */
import { expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { checkpoint } from '#labs/lab-13-hierarchical-swarm/checkpoint.ts';
import * as overlay from '#solutions/lab-13-hierarchical-swarm/overlay.ts';

/** The finding for an input, by default the first, after the observation has travelled as JSON. */
const findingOf = (id: string, parts, given?: unknown) => {
  const check = checkpoint.checks.find((each) => each.id === id)!;
  const input = given ?? check.inputs(drawFor(check, { seed: '1', ownSeed: '1' }))[0];
  return check.judge(input, JSON.parse(JSON.stringify(check.observe(parts, input))))!;
};

it('shows what ambassadors has written into its group', () => {
  const ambassadors = (group) => [group.splice(0, 2, undefined, Number.NaN)[0]];
  const { saw } = findingOf('13.2', { overlay: { ambassadors } });
  expect(saw).toBe('after the call, the group is undefined, NaN, 2, 3');
});

it('shows a group as a range only if it is one', () => {
  const changes = {
    design: () => ({ size: 100, ambassadors: 1 }),
    levels: (...given) =>
      overlay.levels(...given).map((level) => level.map((group) => group.toReversed())),
  };
  const { trace } = findingOf('13.5', { overlay: { ...overlay, ...changes } });
  expect(trace![0]!.text).toMatch(/^agents \d*99, \d*98, .* are cut off/);
});

it('does not round contacts that are too many to the limit', () => {
  const design = () => ({ size: 20, ambassadors: 10 });
  const { headline } = findingOf('13.6', { overlay: { ...overlay, design } });
  expect(headline).toBe('An agent makes 3.002 cross-site contacts; the limit is 3');
});

it('gives levels a design without other fields in versus', () => {
  const designs: unknown[] = [];
  const levels = (agents, design, rank) => {
    designs.push(design);
    return overlay.levels(agents, design, rank);
  };
  const asked = { agents: 8, size: 4, ambassadors: 2, seed: 1 };
  checkpoint.versus!.observe({ overlay: { ...overlay, levels } }, asked);
  expect(designs).toEqual([{ size: 4, ambassadors: 2 }]);
});
