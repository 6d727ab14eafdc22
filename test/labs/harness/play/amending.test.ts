/** Another fate for a message of the past. The steps that come out are played again in the labs' world. */
import { expect, it } from 'vitest';
import { amendmentsOf } from '#labs/harness/play/amending.ts';
import type { Step } from '#labs/harness/gossip-world/step.ts';
import { playThreeNodes } from '#labs/harness/gossip-world/three-nodes.ts';

/** The steps that give another fate to the first message with this entry on its way, by decision. */
const amended = (entry: string, from: string, to: string, ...steps: readonly Step[]) => {
  const { events } = playThreeNodes(steps);
  const place = events.findIndex(
    (event) =>
      event.on === 'say' &&
      event.node === from &&
      event.to === to &&
      event.said.entries.includes(entry),
  );
  expect(place).toBeGreaterThan(0);
  return Object.fromEntries(
    amendmentsOf(events as Parameters<typeof amendmentsOf>[0], steps, place).map((each) => [
      each.decision,
      each.steps,
    ]),
  );
};

const holdersOf = (entry: string, steps: readonly string[]): readonly string[] => {
  const { end } = playThreeNodes(steps as readonly Step[]);
  return Object.keys(end).filter((name) => end[name]!.held.includes(entry));
};

it('a message that waited gets another decision in the same place', () => {
  const steps: Step[] = ['hold', 'write ann', 'pass ann ben', 'write cleo'];
  expect(amended('ann#1', 'ann', 'ben', ...steps)).toEqual({
    lose: ['hold', 'write ann', 'lose ann ben', 'write cleo'],
    twice: ['hold', 'write ann', 'twice ann ben', 'write cleo'],
    late: ['hold', 'write ann', 'late ann ben', 'write cleo'],
  });
});

it('a message that nobody held back is lost by a step before, and arrives without that step', () => {
  const steps: Step[] = ['cut ben cleo', 'write ann'];
  const { lose } = amended('ann#1', 'ann', 'ben', ...steps);
  expect(lose).toEqual(['cut ben cleo', 'lose ann ben', 'write ann']);
  expect(holdersOf('ann#1', steps)).toContain('ben');
  expect(holdersOf('ann#1', lose!)).not.toContain('ben');
  expect(amended('ann#1', 'ann', 'ben', ...(lose as Step[]))).toEqual({ pass: steps });
});

it('a message that a cut has lost stays lost, and one that waits is decided now', () => {
  expect(amended('ann#1', 'ann', 'ben', 'cut ann ben', 'write ann')).toEqual({});
  expect(amended('ann#1', 'ann', 'ben', 'hold', 'write ann')).toEqual({});
  expect(amended('ann#1', 'ann', 'ben', 'hold', 'write ann', 'release')).toEqual({});
});
