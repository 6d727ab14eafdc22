/** The three ledgers over many seeds. The assertions read the payments of a report, so they do not rely on its laws. */
import { describe, expect, it } from 'vitest';
import { gossipDesign, quorumDesign, raftDesign } from '#reference/sim/ledgers/designs.ts';
import { NAMES } from '#reference/sim/ledgers/ledger.ts';
import { runStory } from '#reference/sim/ledgers/run.ts';
import { drawStory } from '#reference/sim/ledgers/story.ts';

const play = async (design, options) => {
  const report = await runStory(design, options);
  const { cutAtMs, healAtMs } = drawStory(options);
  const hill = NAMES.slice(options.nodes - options.cut, options.nodes);
  const sideOf = ({ node }) => (hill.includes(node) ? hill.length : options.nodes - hill.length);
  const inCut = report.payments.filter(
    ({ askedAtMs }) => askedAtMs > cutAtMs && askedAtMs < healAtMs,
  );
  const honest = report.payments.filter(({ from }) => from !== 'mallory');
  const halves = report.payments
    .filter(({ from }) => from === 'mallory')
    .map(({ outcome }) => outcome);

  expect(report.violations).toEqual([]);
  expect(honest.filter(({ outcome }) => outcome !== 'confirmed')).toEqual([]);
  expect(new Set(Object.values(report.balances).map((each) => JSON.stringify(each))).size).toBe(1);
  const answeredSides = inCut
    .filter(({ answeredAtMs = Infinity }) => answeredAtMs < healAtMs)
    .map(sideOf);
  return { report, halves, answeredSides, sides: inCut.map(sideOf) };
};

/** The tests of these seeds. Twenty in a row have every cut of five nodes, with and without loss. */
export const describeSeeds = (first: number, last: number) => {
  const five = Array.from({ length: last - first + 1 }, (_, offset) => first - 1 + offset).map(
    (index) => ({
      seed: String(index + 1),
      nodes: 5,
      cut: 1 + (index % 4),
      seconds: 10,
      loss: index % 5 === 0 ? 0.2 : 0,
    }),
  );
  describe.each(five)('seed $seed, with $cut of five nodes cut off and loss $loss', (options) => {
    it('gossip answers every payment in the partition, and converges', async () => {
      const { report, halves, answeredSides, sides } = await play(gossipDesign(), options);
      expect(answeredSides).toEqual(sides);
      expect(halves.sort()).toEqual(['confirmed', 'taken back']);
      expect(report.history.verdict).toBe('not linearizable');
    });

    it('the other two confirm only with a quorum, and at most one half', async () => {
      for (const [design, quorum] of [
        [quorumDesign(), 4],
        [raftDesign(), 3],
      ] as const) {
        const { report, halves, answeredSides, sides } = await play(design, options);
        expect(answeredSides.filter((size) => size < quorum)).toEqual([]);
        if (options.loss === 0)
          expect(answeredSides).toEqual(sides.filter((size) => size >= quorum));
        expect(
          halves.filter((each) => each !== 'refused' && each !== 'unanswered').length,
        ).toBeLessThan(2);
        if (design.name === 'raft') expect(report.history.verdict).toBe('linearizable');
      }
    });
  });
};
