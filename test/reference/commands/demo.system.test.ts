/** `npm run demo` with its words, and as far as Ctrl-C lets it: it leaves neither a process nor a file. */
import { describe, expect, it } from 'vitest';
import { sceneOf } from '#reference/daemon/serving/client.ts';
import { run, until, within } from '#test/support/command.ts';
import { DIRECT, expectNothingLeft, NPM, play } from './demo.ts';

const INTERRUPTS = [
  ['for all, as a terminal tells them,', NPM, /starting three nodes/, 'group'],
  ['for itself alone while bob comes back', DIRECT, /bob is killed/, 'self'],
] as const;

describe('npm run demo', () => {
  it('agrees over WebTransport too', async () => {
    const demo = play(NPM, 'webtransport');
    const ran = await within('the end of the demo', demo.ended);
    expect(ran).toMatchObject({ code: 0, err: '' });
    expect(ran.out).toContain('WebTransport');
    expect(ran.out.match(/all 3 agree/g)).toHaveLength(3);
    expect(ran.out).not.toContain('npm run lab');
    await expectNothingLeft(demo);
  });

  it.each(INTERRUPTS)(
    'ends with 130 on a SIGINT %s and leaves nothing behind',
    async (_when, program, moment, target) => {
      const demo = play(program);
      await demo.said(moment);
      if (target === 'group') demo.interrupt();
      else demo.child.kill('SIGINT');
      const ran = await within('the end of an interrupted demo', demo.ended);
      expect(ran.code).toBe(130);
      expect(ran.out).not.toMatch(/done:/);
      expect(ran.err).not.toMatch(/^\s+at |defect/m);
      await expectNothingLeft(demo);
    },
  );

  it('tidies up when nobody reads what it says', async () => {
    const demo = play(DIRECT);
    await demo.said(/starting three nodes/);
    demo.child.stdout?.destroy();
    const ran = await within('the end of a demo that nobody reads', demo.ended);
    expect(ran).toMatchObject({ code: 130, err: '' });
    await expectNothingLeft(demo);
  });

  it('stays when asked to, answers meanwhile, and ends with 0 on Ctrl-C', async () => {
    const demo = play(DIRECT, 'stay');
    const [, words = ''] = await demo.said(/npm run (node balances data \S+charlie)/);
    expect(demo.alive()).toBe(true);
    const answer = await run(words.split(' '));
    expect(answer).toMatchObject({ code: 0, err: '' });
    expect(answer.out).toMatch(/sum 0\.00 hours\n$/);
    const [, address, token] = await demo.said(/cut the network:\s+http:\/\/(\S+)\/#(\S+)\n/);
    const control = { address: address!, token: token!, pid: 0 };
    const names = await until('the page to show three nodes', async () => {
      const scene = await sceneOf(control, {}).catch(() => undefined);
      return scene?.nodes.length === 3 ? scene.nodes.map(({ name }) => name) : undefined;
    });
    expect(names).toEqual(['alice', 'bob', 'charlie']);
    demo.interrupt();
    const ran = await within('the end of a demo that stayed', demo.ended);
    expect(ran.code).toBe(0);
    await expectNothingLeft(demo);
  });

  it('wrong words start nothing', async () => {
    const demo = play(DIRECT, 'forever');
    const ran = await within('a refusal', demo.ended);
    expect(ran).toMatchObject({ code: 64, out: '' });
    expect(ran.err).toMatch(/^usage: unknown option "forever"/);
    await expectNothingLeft(demo);
  });
});
