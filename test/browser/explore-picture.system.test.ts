/** The page of a failure of `explore`, in a real browser at the width of a desktop and of a phone. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { explore } from '#reference/library/sim.ts';
import { browserMissing, openPage } from '#test/support/browser.ts';
import { cleanUp, temporary, until } from '#test/support/command.ts';
import { commit } from '#test/support/protocols/commit.ts';

let page;
afterEach(() => page?.close());
afterAll(cleanUp);

const textsOf = (selector) =>
  page.evaluate(`[...document.querySelectorAll('${selector}')].map((each) => each.textContent)`);

const open = async (failure) => {
  const file = join(temporary(), 'failure.html');
  writeFileSync(file, await failure.html());
  page = await openPage(pathToFileURL(file).href, { offline: true });
  await until('the cards', async () => (await textsOf('.card'))[0]);
};

/** The texts of labels that lie on the next one. */
const COVERED = `[...document.querySelectorAll('.deed, .message')]
  .map((each) => [each.textContent, each.getBoundingClientRect()])
  .sort(([, a], [, b]) => a.top - b.top)
  .filter(([, box], at, all) => box.bottom > (all[at + 1]?.[1].top ?? Infinity) + 1)
  .map(([text]) => text)`;

/** The texts of boxes that lie on the lane of another node. The lanes are in the order of the cards. */
const ON_OTHER_LANES = `[...document.querySelectorAll('.deed, .message')]
  .filter((box) => [...document.querySelectorAll('.lane')].some((lane, at) => {
    const [{ left, right }, { x }] = [box.getBoundingClientRect(), lane.getBoundingClientRect()];
    return document.querySelectorAll('.card')[at].ariaLabel !== box.dataset.node && left < x + 2 && right > x - 2;
  }))
  .map((box) => box.textContent)`;

const resize = async (widthPx) => {
  await page.resize(widthPx, 2400);
  await until('a drawing that fills its field', () =>
    page.evaluate(
      `document.querySelector('.sheet').offsetWidth === document.querySelector('.field').offsetWidth || undefined`,
    ),
  );
};

describe.skipIf(browserMissing)('the picture of any protocol', () => {
  it('has views on cards, fields on arrows, and the answer that breaks the law', async () => {
    const replay = `v1 0; ask c2 {"kind":"pay","from":"ben","to":"dora","amount":1}; trip hill 1; pass c2 hill 1;
      restart hill; pass hill c2 1; pass c2 valley 1; pass valley c2 1; ask hill {"kind":"read","account":"dora"}`;
    await open(explore(commit.protocols('votes-before-it-logs')[0], { replay }));
    for (const widthPx of [1280, 360]) {
      await resize(widthPx);
      expect(await page.evaluate(COVERED)).toEqual([]);
    }
    expect(await textsOf('[data-shown] .in-memory')).toContain('locks: [ben]');
    expect(await textsOf('.message')).toContain('commit {id: c2#1}, held back');
    expect(await textsOf('.deed[data-kind=store]')).toContain('stores {count: 1, committed: []}');
    expect(await textsOf('.deed[data-wrong]')).toEqual(['answers 0']);
    expect(await textsOf('.deed[data-node=hill]:is([data-kind=say], [data-kind=step])')).toEqual([
      'sends yes {id: c2#1} to c2',
      expect.stringMatching(/^crashes before it stores {balances/),
      'restarts',
    ]);
  });

  it.each([2, 7])('keeps every box off the lanes of other nodes, with %i nodes', async (count) => {
    const names = Array.from({ length: count }, (_, at) => `warehouse-${at}`);
    const order = { type: 'reserve', items: Array.from({ length: 12 }, (_, at) => `item ${at}`) };
    const code = (host) => ({
      request: () => host.send(names[0], order),
      receive(from) {
        host.store(order);
        host.send(from, order);
        host.emit(order);
      },
    });
    const [first, last] = [names[0], names.at(-1)];
    const replay = `v1 0; ask ${names[1]} 1; ask ${last} 1; trip ${first} 2; pass ${last} ${first} 1;
      pass ${first} ${last} 1`;
    const always = { quiet: ({ outputs }) => outputs.length === 0 };
    const roles = { warehouse: { code, names, request: () => 1 } };
    await open(explore({ roles, faults: ['crash'], always }, { replay, allEvents: true }));
    for (const widthPx of [1280, 390]) {
      await resize(widthPx);
      expect((await textsOf('.deed')).filter((text) => text === 'starts')).toHaveLength(count);
      expect(await textsOf('.lane')).toHaveLength(count);
      expect(await textsOf('.deed[data-wrong]')).toHaveLength(1);
      expect(await page.evaluate(ON_OTHER_LANES)).toEqual([]);
      expect(await page.evaluate(COVERED)).toEqual([]);
    }
  });

  it("shows a user's text as text", async () => {
    const text = '</script><img/src=x>';
    const code = (host) => ({
      view: () => ({ [text]: text }),
      request(_, answer) {
        host.send(text, text);
        answer(text);
      },
      receive: () => host.emit(text),
    });
    const roles = { [text]: { code, names: [text], request: () => text } };
    await open(
      explore({
        roles,
        faults: [],
        always: { [text]: ({ outputs }) => outputs.length === 0 || text },
      }),
    );
    expect(await textsOf('img')).toEqual([]);
    for (const selector of [
      'h1',
      '.card h3',
      '.in-memory',
      '.message',
      '.deed',
      '.note',
      '.calls button',
    ])
      expect((await textsOf(selector))[0]).toContain(text);
  });
});
