/**
 * The live page of one node in a real browser. The nodes are the reference, in the simulator, so the test decides when
 * time passes for them.
 */
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { asJson } from '#contracts/records.ts';
import { startControl, type ControlServer } from '#reference/daemon/serving/control.ts';
import { reportOn } from '#reference/layers/layers.ts';
import { CURRENCY, TOPIC } from '#reference/sim/cluster.ts';
import { village } from '#test/reference/operations/overview/overview-village.ts';
import { browserMissing, openPage, type Page } from '#test/support/browser.ts';
import { answerOf, nodeOf, run, runUntil, startCluster } from '#test/support/clusters.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { foundCooperative, signEntries } from '#test/support/cooperative.ts';
import {
  balancesOn,
  overflowPx,
  showing,
  signOn,
  textsOf,
  travelsOn,
} from '#test/support/live-page.ts';
import { openNode } from '#test/support/rig.ts';

const TOKEN = 't'.repeat(43);

/** What people type into fields to see what happens; several as in the Big List of Naughty Strings. */
const NAUGHTY = [
  '<img src=x onerror="window.hacked=1">',
  '<script>window.hacked=1</script>',
  '"><script>window.hacked=1</script>',
  '<svg/onload=window.hacked=1>',
  '<iframe src="javascript:window.hacked=1">',
  'javascript:window.hacked=1',
  "';window.hacked=1//",
  '</script><script>window.hacked=1</script>',
  '<!-- style -->',
  '${window.hacked=1}',
  '{{window.hacked=1}}',
  '&lt;b&gt;&amp;',
  '\u202etest\u202c',
  '\u0000\u0007\u001b[31m',
  'Z\u0323\u0323\u0323\u0323\u0323\u0323\u0323\u0323',
  '\u{1f469}\u200d\u{1f52c}',
  '\ufeff',
  'undefined',
  '__proto__',
  'x'.repeat(250),
];

const pages: Page[] = [];
const servers: ControlServer[] = [];

afterEach(async () => {
  await Promise.all(pages.splice(0).map((page) => page.close()));
  await Promise.all(servers.splice(0).map((server) => server.close()));
});
afterAll(cleanUp);

const serve = async (node: Node, token = TOKEN, port = 0) => {
  const server = await startControl(node, token, { port, dataWords: ' data ./ann' });
  servers.push(server);
  return server;
};

const open = async (node: Node, fragment = `#${TOKEN}`) => {
  const server = await serve(node);
  const page = await openPage(`http://${server.address}/${fragment}`, { timeZone: 'Asia/Tokyo' });
  pages.push(page);
  return { server, page };
};

/** Three linked nodes, and the page of ann. */
const three = async (fragment?: string) => {
  const cluster = await startCluster('page', 3, { names: ['ann', 'ben', 'cleo'] });
  await run(cluster, 1_000);
  const [ann, ben, cleo] = cluster.places.map(nodeOf) as [Node, Node, Node];
  const pay = async (from: Node, to: Node, amount: bigint, memo = '') => {
    const payment = { currency: CURRENCY, to: to.did, amount, ...(memo && { memo }) };
    expect(await answerOf(cluster, from.pay(payment))).toMatchObject({ ok: true });
    await run(cluster, 200);
  };
  return { cluster, ann, ben, cleo, pay, ...(await open(ann, fragment)) };
};

describe.skipIf(browserMissing)('the page of a node', () => {
  it('shows people, payments in words and in the time of the reader, and entries that travel', async () => {
    const { page, server, ann, ben, pay } = await three();
    await showing(page, 'header', 'The node of ann is linked with ben and cleo.');
    await showing(page, '.payments', 'There is no payment in hours.');
    expect(await page.evaluate('location.href')).toBe(`http://${server.address}/`);
    await page.prefer({ 'prefers-reduced-motion': 'reduce' });
    const travels = await travelsOn(page);

    await pay(ben, ann, 1_000n, 'roof repair');
    await showing(page, '.payments', 'ben paid ann 10.00 hours roof repair');
    expect(await balancesOn(page)).toEqual(['ann +10.00', 'ben −10.00', 'cleo 0.00']);
    // The simulator begins at midnight, UTC.
    expect(await textsOf(page, '.payments time')).toEqual([expect.stringMatching(/2026.*9:00/)]);
    await travels('ben#1');
    expect(await textsOf(page, '.network > .entries')).toEqual(['This node holds\u00a0b 1']);

    const [annsBar, bensBar] = await page.evaluate<[number, number][]>(`
      [...document.querySelectorAll('.fill')].map((fill) => {
        const [bar, track] = [fill, fill.parentNode].map((each) => each.getBoundingClientRect());
        return [bar.left, bar.right].map((x) => Math.round((100 * (x - track.left)) / track.width));
      })`);
    expect([annsBar, bensBar]).toEqual([
      [50, 100],
      [0, 50],
    ]);

    const shown = () => page.evaluate<string>('document.body.innerText');
    expect(await shown()).not.toMatch(/did:key|fingerprint/);
    await page.click('ben');
    await showing(page, '.opened', ben.did);
    await page.click('Details');
    await showing(page, '.details', 'ben paid you 10.00 hours');
    await showing(page, '.details', '10.0.0.2');
    expect(await shown()).not.toMatch(/hasIssues|\d{13}\s|[{}]/);
    expect(await textsOf(page, '.layers')).toEqual([]);
    // Only the demo has buttons that cut and heal.
    expect(await textsOf(page, '.controls')).toEqual([]);
    expect(page.complaints).toEqual([]);
  });

  it('shows a cut with the command that heals it, and the entry that comes afterwards', async () => {
    const { page, cluster, ann, ben, cleo, pay } = await three();
    await showing(page, '.network', 'ann and ben: linked');
    const travels = await travelsOn(page);
    ann.cut([ben.did, cleo.did]);
    await pay(ben, cleo, 300n);
    await showing(page, '.attention', 'npm run node fault heal data ./ann');
    expect(await textsOf(page, '.break')).toEqual(['×cut', '×cut']);
    expect(await balancesOn(page)).toEqual(['ann 0.00', 'ben 0.00', 'cleo 0.00']);

    ann.heal();
    await runUntil(cluster, () => ann.balances(TOPIC).size > 0 && ann.peers().length === 2);
    await showing(page, '.payments', 'ben paid cleo 3.00 hours');
    await travels('ben#1');
    expect(await textsOf(page, '.break, .attention')).toEqual([]);
  });

  it('keeps the focus on a payment while newer ones come, and one zero line for long amounts', async () => {
    const { page, ann, ben, cleo, pay } = await three();
    await pay(ben, ann, 9_000n, 'first');
    await showing(page, '.payments', 'first');
    await page.click('.payments summary');
    for (let count = 1; count <= 9; count++) await pay(cleo, ann, 200n, `later ${count}`);
    await showing(page, '.payments', 'later 9');
    expect(await page.evaluate('document.activeElement.textContent')).toMatch(/^ben paid ann/);
    const widths = await page.evaluate<number[]>(
      `[...document.querySelectorAll('.axis, .track')].map((each) => each.offsetWidth)`,
    );
    expect(new Set(widths).size).toBe(1);
  });

  it('signs no refund before it has shown a warning that came after the review', async () => {
    const { nodes, pay, fork } = await village();
    const [ann, ben] = nodes;
    await pay(ben, ann);
    const { page } = await open(ann);
    await showing(page, '.own-payments', 'Refund');
    await page.click('Refund');
    await showing(page, '#step', 'Check before you sign');
    await fork(1, false);
    await signOn(page);
    await showing(page, '.warning', 'you lose it and your refund too');
    expect(await textsOf(page, '#step')).toEqual(['Nothing is paid yet']);
    expect(ann.balances(TOPIC).get(ann.did)).toBe(10n);
  });

  it('lists the links of a node that has many', async () => {
    const names = ['ann', 'ben', 'cleo', 'dora', 'eli', 'finn', 'gus', 'hana'];
    const cluster = await startCluster('many', names.length, { names });
    await run(cluster, 1_000);
    const [ann, ben, cleo] = cluster.places.map(nodeOf) as [Node, Node, Node];
    ann.cut([cleo.did]);
    await answerOf(cluster, ben.pay({ currency: CURRENCY, to: ann.did, amount: 1n }));
    await run(cluster, 1_000);
    const { page } = await open(ann);
    await showing(page, 'header', 'is linked with 6 other nodes');
    const rows = await textsOf(page, '.peers li');
    expect(rows).toHaveLength(7);
    expect(rows).toContain('cleo cut ');
    expect(rows).toContainEqual(expect.stringMatching(/ linked ben#1$/));
  });

  it('asks for the token if it has none, and again if it is wrong', async () => {
    const { page } = await three('');
    await showing(page, 'h1', 'needs the token');
    expect(await textsOf(page, '.command code')).toEqual(['npm run node page']);
    await page.type('#token', 'wrong €');
    await page.press('Enter');
    await showing(page, '[role=alert]', 'The token was refused.');
    expect(await balancesOn(page)).toEqual([]);
    await page.type('#token', ` ${TOKEN} `);
    await page.press('Enter');
    await showing(page, 'header', 'The node of ann');
    await page.evaluate('document.body.replaceChildren(), location.reload()');
    await showing(page, 'header', 'The node of ann');
  });

  it('keeps the last state while the node does not answer, and reconnects', async () => {
    const { page, server, ann, ben, pay } = await three();
    const port = Number(server.address.split(':')[1]);
    await showing(page, 'header', 'The node of ann');
    await servers.pop()!.close();
    await showing(page, '[role=alert]', 'There is no answer since');
    expect(await balancesOn(page)).toHaveLength(3);
    await pay(ben, ann, 100n);
    await serve(ann, TOKEN, port);
    await showing(page, '.payments', 'ben paid ann 1.00 hours');
    expect(await textsOf(page, '[role=alert]')).toEqual(['']);

    // A node that starts again has a new token. Its address differs only after the #.
    await servers.pop()!.close();
    await serve(ann, 'u'.repeat(43), port);
    await showing(page, '[role=alert]', 'new one at each start');
    await page.evaluate(`location.hash = '${'u'.repeat(43)}'`);
    await showing(page, 'header', 'The node of ann');
    expect(await page.evaluate('location.hash')).toBe('');
  });

  it('makes text of whatever strangers write, and fits it on a phone', async () => {
    const { page, cluster, ann, ben, pay } = await three();
    await page.resize(320, 700);
    for (const text of NAUGHTY) await pay(ben, ann, 1n, text);
    const [{ record }] = ann.history(TOPIC, ann.did) as [ReturnType<Node['history']>[number]];
    await answerOf(cluster, ben.dispute(TOPIC, record.id, NAUGHTY[1]!));
    await run(cluster, 200);
    await showing(page, '.attention', 'dispute');
    await page.click(`Show ${NAUGHTY.length - 8} more`);
    await page.click(`Show ${NAUGHTY.length - 5} more`);
    await page.click('Details');
    await showing(page, '.details', NAUGHTY[1]!);
    const memos = await textsOf(page, '.payments q');
    expect(memos).toEqual(expect.arrayContaining(NAUGHTY.filter((text) => /^[ -~]+$/.test(text))));
    expect(await textsOf(page, '.own-payments q')).toEqual(memos);
    expect(memos.join('')).not.toContain('\u202e');
    expect(await page.evaluate('window.hacked ?? null')).toBeNull();
    expect(await textsOf(page, 'main :is(img, script, iframe, svg svg), q *')).toEqual([]);
    expect(await overflowPx(page)).toBe(0);
    expect(page.complaints).toEqual([]);
  });

  it('shows so many rows of a hundred thousand, and so many events', async () => {
    const ann = nodeOf((await startCluster('rows', 1)).places[0]);
    // No node can have so many links.
    const many = Array.from({ length: 100_000 }, (_, index) => ({
      did: `did:key:${index}` as Did,
      address: `127.0.0.1:${index}`,
      side: 'dialler' as const,
      roundTripMs: index,
    }));
    const { page } = await open(Object.assign(Object.create(ann) as Node, { peers: () => many }));
    await showing(page, '.network', 'These are 128 of 100000 links.');
    for (let index = 0; index < 1_000; index++)
      ann.searching({ places: [`place ${index}`], reason: undefined });
    await page.click('Details');
    await showing(page, '[aria-label=Links]', 'and 99800 more');
    await showing(page, '.details', 'place 999');
    expect(await textsOf(page, '.peers li')).toHaveLength(128);
    expect(await textsOf(page, '[aria-label=Links] tbody tr')).toHaveLength(200);
    expect(await textsOf(page, '[aria-label="Latest events"] tbody tr')).toHaveLength(100);
  });

  it('shows which layers a learner wrote, and a later warning as text', async () => {
    const warnings: string[] = [];
    const { node, store } = await openNode({
      cooperative: foundCooperative(3),
      member: 0,
      folder: temporary(),
      more: { layerReport: () => reportOn(['gossip', 'ledger'], warnings) },
    });
    const { page } = await open(node);
    await showing(page, '.layers .own', 'ledger, gossip');
    const [, reference] = await textsOf(page, '.layers dd');
    expect(reference).toContain('council');
    expect(reference).not.toContain('ledger');

    warnings.push(`Your ledger differs: <b>7</b>. See ${'folder/'.repeat(12)}ledger.ts:50`);
    await showing(page, '.attention > .notice', warnings[0]!);
    await page.resize(390, 800);
    expect(await overflowPx(page)).toBe(0);
    await node.stop();
    await store.close();
  });

  it('stays small with ten thousand entries and three hundred people', async () => {
    const cooperative = foundCooperative(300, { trust: false });
    const { node, store } = await openNode({ cooperative, member: 0, folder: temporary() });
    const entries = signEntries(cooperative, 10_001).map(asJson);
    await node.imported(TOPIC, entries.slice(0, -1));
    const { page } = await open(node);
    await showing(page, '.payments h2', '10,000');
    expect((await balancesOn(page))[0]).toContain(node.did.slice(-8));
    await page.click('Show 92 more');
    await page.click('Show 188 more');
    await showing(page, '.payments', 'npm run node history all data ./ann');
    await node.imported(TOPIC, entries.slice(-1));
    await showing(page, '.payments li', 'entry 10000:');
    expect(await textsOf(page, '.payments li')).toHaveLength(100);
    expect(await page.evaluate(`document.querySelectorAll('*').length`)).toBeLessThan(4_000);

    const end = cooperative.members[299]!.signer.did.slice(-8);
    await page.type('[type=search]', end.toUpperCase());
    await showing(page, '.people tbody tr:only-child', end);
    await node.stop();
    await store.close();
  });
});
