/** One village, one partition, three ledgers: what each design does. */
import { describe, expect, it } from 'vitest';
import { gossipDesign, quorumDesign, raftDesign } from '#reference/sim/ledgers/designs.ts';
import { runStory } from '#reference/sim/ledgers/run.ts';

const OPTIONS = { seed: '1', nodes: 5, cut: 2, seconds: 10, loss: 0 };

const halvesOf = ({ payments }) => payments.filter(({ from }) => from === 'mallory');
const outcomesOf = (report) => halvesOf(report).map(({ outcome }) => outcome);
const waitedAt = ({ payments }) =>
  [...new Set<string>(payments.filter(({ waited }) => waited).map(({ node }) => node))].sort();

describe('with three nodes on one side and two on the other', () => {
  it('gossip answers everybody, and takes one half back after the heal', async () => {
    const report = await runStory(gossipDesign(), OPTIONS);
    const [lost] = halvesOf(report).filter(({ outcome }) => outcome === 'taken back');
    expect(waitedAt(report)).toEqual([]);
    expect(outcomesOf(report).sort()).toEqual(['confirmed', 'taken back']);
    expect(lost.takenBackAtMs).toBeGreaterThan(15_000);
    expect(report).toMatchObject({ verdict: 'held', history: { verdict: 'not linearizable' } });
    expect(report.balances['ben']!['mallory']).toBe(-10);
  });

  it('the quorum ledger waits on both sides, and splits its votes on the double spend', async () => {
    const report = await runStory(quorumDesign(), OPTIONS);
    expect(waitedAt(report)).toEqual(['ann', 'ben', 'cleo', 'dora', 'eli']);
    expect(halvesOf(report)).toMatchObject([
      { outcome: 'unanswered', votes: 3 },
      { outcome: 'unanswered', votes: 2 },
    ]);
    expect(report).toMatchObject({ verdict: 'held', balances: { ben: { mallory: 0 } } });
  });

  it('Raft waits in the minority, and refuses its half', async () => {
    const report = await runStory(raftDesign(), OPTIONS);
    expect(waitedAt(report)).toEqual(['dora', 'eli']);
    expect(outcomesOf(report)).toEqual(['confirmed', 'refused']);
    expect(report).toMatchObject({ verdict: 'held', history: { verdict: 'linearizable' } });
  });
});

it('lets four of five nodes go on in the quorum ledger', async () => {
  const report = await runStory(quorumDesign(), { ...OPTIONS, cut: 1 });
  expect(waitedAt(report)).toEqual(['eli']);
  expect(outcomesOf(report)).toEqual(['confirmed', 'refused']);
});
