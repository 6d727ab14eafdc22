/** The village of the playground, in virtual time and without a browser. */
import { describe, expect, it } from 'vitest';
import type { Act } from '#reference/picture/live/scene.ts';
import { headlineOf } from '#reference/picture/live/sides.ts';
import { turns } from '#test/support/clusters.ts';
import { createVillage } from '../../../.docs/playground/village/village.ts';

const FOUNDED_MS = Date.UTC(2031, 4, 5);
const CUT: Act = { act: 'cut', side: ['dora', 'eli'] };

const visit = async () => {
  const village = await createVillage(FOUNDED_MS);
  let nowMs = FOUNDED_MS;
  const wait = async (durationMs: number) => {
    for (let waitedMs = 0; waitedMs < durationMs; waitedMs += 100) {
      village.pass(100, (nowMs += 100));
      await turns();
    }
  };
  const act = async (asked: Act) => (await Promise.all([village.act(asked), wait(200)]))[0];
  await wait(5_000);
  return { village, wait, act, title: () => headlineOf(village.scene().nodes).title };
};

describe('the village', () => {
  it('begins with three payments, dated by the time of the visitor', async () => {
    const { village, title } = await visit();
    expect(title()).toBe('All 5 nodes agree');
    const times = village.scene().nodes[4]!.payments.items.map(({ atMs }) => atMs - FOUNDED_MS);
    expect(times.map((ms) => Math.floor(ms / 1_000))).toEqual([3, 1, 0]);
  });

  it.each([200, 1_000, 60_000])('agrees soon after each of many cuts of %i ms', async (cutMs) => {
    const { wait, act, title } = await visit();
    for (let round = 0; round < (cutMs > 1_000 ? 2 : 12); round++) {
      await act(CUT);
      await act({ act: 'pay', from: 'eli', to: 'ann', amount: '1' });
      await wait(cutMs);
      expect(title()).toBe('The network is cut in two');
      await act({ act: 'heal' });
      expect(title()).toBe('The nodes dial each other');
      await wait(6_000);
      expect(title(), `round ${round}`).toBe('All 5 nodes agree');
    }
  });

  it('refuses a wrong amount, and a payment above the limit', async () => {
    const { act } = await visit();
    const pay = (amount: string) => act({ act: 'pay', from: 'ben', to: 'ann', amount });
    expect(await pay('-1')).toMatchObject({
      ok: false,
      reason: expect.stringMatching(/^expected an amount/),
    });
    expect(await pay('95')).toEqual({ ok: false, reason: 'ben may owe at most 100.00 hours' });
    expect(await pay('94')).toMatchObject({ ok: true });
  });
});
