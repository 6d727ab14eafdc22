/** The page of `npm run demo stay` in a real browser, with three real processes that link over QUIC. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { createActor, NODE_ALONE, type Actor } from '#reference/commands/node-process.ts';
import { startDemoPage, type Controls, type DemoPage } from '#reference/commands/demo-page.ts';
import { foundTogether, introduce } from '#reference/commands/local-cluster.ts';
import { pageOf, readControl, sceneOf } from '#reference/daemon/serving/client.ts';
import { browserMissing, openPage, type Page } from '#test/support/browser.ts';
import { cleanUp, temporary, until } from '#test/support/command.ts';
import { placeOf, playPartition, showing, slowMotionOn, textsOf } from '#test/support/live-page.ts';

describe.skipIf(browserMissing)('the page of the demo', () => {
  let actors: Actor[] = [];
  let controls: Controls;
  let server: DemoPage;
  let page: Page;

  beforeAll(async () => {
    const folder = temporary();
    actors = await Promise.all(
      ['alice', 'bob', 'charlie'].map((name) =>
        createActor({ name, directory: join(folder, name), program: NODE_ALONE, heard() {} }),
      ),
    );
    await foundTogether(actors, 'the corner cooperative');
    await Promise.all(actors.map((actor) => actor.start()));
    await introduce(actors);
    const named = actors.map(
      async ({ name, home }) => [name, (await readControl(home.controlPath))!] as const,
    );
    controls = new Map(await Promise.all(named));
    // On a busy machine, no node may vanish from the page.
    server = await startDemoPage(controls, 120_000);
    page = await openPage(pageOf(server));
    await showing(page, 'h1', 'All 3 nodes agree');
  });
  afterAll(async () => {
    await page?.close();
    await server?.close();
    await Promise.all(actors.map((actor) => actor.stop()));
    cleanUp();
  });

  it('shows both sides of a partition, and one ledger after it', async () => {
    expect(await playPartition(page, 'alice', 'charlie')).toEqual({
      during: ['alice −2.00 +5.00', 'bob 0.00 0.00', 'charlie +2.00 −5.00'],
      after: ['alice +3.00', 'bob 0.00', 'charlie −3.00'],
    });
    expect(page.complaints).toEqual([]);
  });

  it('shows why a node refuses a payment', async () => {
    await page.type('.controls input', '1,5');
    await page.press('Enter');
    await showing(page, '.controls [role=alert]', 'type 1.5');
    expect(await textsOf(page, '.payments li')).toHaveLength(2);
  });

  it('pays once for repeated presses, and again after a pause or a change', async () => {
    const other = await openPage(pageOf(server));
    onTestFinished(() => other.close());
    await showing(other, 'h1', 'All 3 nodes agree');
    const { press, pass, requestsTo } = await slowMotionOn(other);
    const pay = async (by: 'touch' | 'mouse') => press(by, await placeOf(other, 'Pay'));
    const answered = () => showing(other, '.controls [role=status]', 'alice paid charlie');

    await pay('mouse');
    await answered();
    for (const gapMs of [0, 550, 1_000]) {
      for (const repeat of [
        () => pay('mouse'),
        () => pay('touch'),
        () => other.press('Enter', 3),
        () => other.press(' '),
      ]) {
        await pass(gapMs);
        await repeat();
      }
    }
    expect(await requestsTo('/act')).toBe(1);

    // The answer to the second payment takes longer than the cooldown.
    await pass(1_200);
    await other.devtools('Fetch.enable', { patterns: [{ urlPattern: '*/act' }] });
    const paused = other.next('Fetch.requestPaused');
    await pay('touch');
    await paused;
    await pass(3_000);
    await pay('touch');
    expect(await requestsTo('/act')).toBe(2);
    await other.devtools('Fetch.disable');
    await answered();

    await other.type('.controls input', '3');
    await other.press('Enter', 3);
    await showing(page, '.payments li', 'alice paid charlie 3.00');
    expect(await requestsTo('/act')).toBe(3);
    expect(await textsOf(page, '.payments li')).toHaveLength(5);
  });

  it('does nothing without the token, or for a name that is not in the demo', async () => {
    const act = (token: string, from: string) =>
      fetch(`http://${server.address}/act`, {
        method: 'POST',
        headers: { authorization: `Bearer ${token}` },
        body: JSON.stringify({ act: 'pay', from, to: 'bob', amount: '1' }),
      });
    expect((await act('wrong', 'alice')).status).toBe(401);
    expect((await act(server.token, 'zoe')).status).toBe(400);
  });

  it('answers without a node that is suspended', async () => {
    const impatient = await startDemoPage(controls, 500);
    process.kill(actors[1]!.pid!, 'SIGSTOP');
    try {
      const names = await until('the two other nodes', async () => {
        const scene = await sceneOf({ ...impatient, pid: 0 }, {}).catch(() => undefined);
        return scene?.nodes.length === 2 ? scene.nodes.map(({ name }) => name) : undefined;
      });
      expect(names).toEqual(['alice', 'charlie']);
    } finally {
      process.kill(actors[1]!.pid!, 'SIGCONT');
      await impatient.close();
    }
  });

  it('goes on with two nodes if the third one stops', async () => {
    await actors[2]!.stop();
    await showing(page, 'h1', 'Both nodes agree');
    await showing(page, '.network', 'alice and charlie: lost');
    expect(await textsOf(page, '.card h3')).toEqual(['alice', 'bob', 'charlie']);
    await showing(page, '.controls button:not([aria-disabled])', 'Pay');
    await page.click('Pay');
    await showing(page, '.controls [role=alert]', 'The node of charlie does not answer.');
  });
});
