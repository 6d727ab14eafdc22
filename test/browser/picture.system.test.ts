/**
 * Pages of recorded runs in a real browser, opened as files with the network off: what a reader sees first,
 * every key, two runs of one schedule, names that look like HTML, and a run of ten thousand events.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { pageFile } from '#reference/picture/document.ts';
import { momentsOf } from '#reference/picture/moments.ts';
import type { Recording, Take } from '#reference/picture/recording.ts';
import type { Step } from '#labs/harness/gossip-world/step.ts';
import { browserMissing, openPage, type Page } from '#test/support/browser.ts';
import { cleanUp, temporary, until } from '#test/support/command.ts';
import { recorded } from '#test/support/recordings.ts';

const pages: Page[] = [];
afterEach(async () => {
  await Promise.all(pages.splice(0).map((page) => page.close()));
});
afterAll(cleanUp);

const openRun = async (...recordings: readonly Recording[]): Promise<Page> => {
  const labels = ['Your code', 'Reference'];
  const takes = recordings.map((recording, place): Take => ({ label: labels[place]!, recording }));
  const file = join(temporary(), 'run.html');
  writeFileSync(file, await pageFile(takes));
  const page = await openPage(pathToFileURL(file).href, { offline: true });
  pages.push(page);
  await page.resize(1280, 800);
  await until('the drawing', async () =>
    (await page.evaluate<boolean>(`document.querySelector('.row') !== null`)) ? true : undefined,
  );
  return page;
};

const sentence = (page: Page): Promise<string> =>
  page.evaluate(`document.querySelector('.now').textContent`);

const saying = (page: Page, words: string): Promise<true> =>
  until(`the footer to say ${words}`, async () =>
    (await sentence(page)).includes(words) ? true : undefined,
  );

const steps: readonly Step[] = ['lose ann ben', 'write ann', 'write ann', 'wait 3'];

/** A recording in which ben never takes the entry that waits: its last message brings only the first one. */
const broken = (): Recording => {
  const whole = recorded({ steps });
  const isTaken = (each: Recording['events'][number]): boolean =>
    (each.on === 'deliver' || each.on === 'store') && each.node === 'ben' && each.entry === 'ann#2';
  const events = whole.events.map((each) => {
    if (isTaken(each)) return { atMs: each.atMs, on: 'timer', node: 'ben', timer: 'none' } as const;
    return each.on === 'state' && each.node === 'ben'
      ? { ...each, state: { ...each.state, waiting: 1 } }
      : each;
  });
  return {
    ...whole,
    events,
    finding: {
      headline: 'ann#2 never reaches ben',
      because: 'nothing that it names is missing any more',
      about: { node: 'ben', entry: 'ann#2' },
    },
  };
};

describe.skipIf(browserMissing)('the page of a run, in a browser', () => {
  it('opens at the first bad moment, with the reason in the window', async () => {
    const page = await openRun(broken());
    await saying(page, 'ann#2 could enter now, and does not');
    const note = await page.evaluate<{ text: string; isSeen: boolean }>(`(() => {
      const note = document.querySelector('.note');
      const { top, bottom } = note.getBoundingClientRect();
      const footer = document.querySelector('footer').getBoundingClientRect().top;
      return { text: note.textContent, isSeen: top > 0 && bottom < footer };
    })()`);
    expect(note).toEqual({
      text: 'ann#2 should enter here. Nothing that it names is missing any more.',
      isSeen: true,
    });
    const gapPx = await page.evaluate<number>(`(() => {
      const end = document.querySelector('.across.end').getBoundingClientRect();
      return end.top - document.querySelector('.note').getBoundingClientRect().bottom;
    })()`);
    expect(gapPx).toBeGreaterThan(0);
    expect(await page.evaluate('document.title')).toBe('ann#2 never reaches ben');
    expect(page.complaints).toEqual([]);
  });

  it('goes through the run by keys, clicks and the slider', async () => {
    const page = await openRun(broken());
    await page.press('Home');
    await saying(page, 'tell each other that they hold the same');
    await page.press('ArrowRight');
    await saying(page, 'The next message from ann to ben is lost');
    await page.press('End');
    await saying(page, 'ben still lacks ann#2');
    await page.press('b');
    await saying(page, 'could enter now');
    await page.click('[aria-label="Previous moment"]');
    await saying(page, 'ann sends ben ann#1');
    await page.click('.steps li:nth-child(2) button');
    await saying(page, 'ann writes an entry: ann#1');
    await page.click('.row');
    await saying(page, 'tell each other that they hold the same');
    const slider = `document.querySelector('input[type=range]')`;
    expect(await page.evaluate(`${slider}.getAttribute('aria-valuetext')`)).toContain(
      'hold the same',
    );
    await page.evaluate(`${slider}.focus()`);
    await page.press('ArrowRight');
    await saying(page, 'The next message from ann to ben is lost');
    expect(page.complaints).toEqual([]);
  });

  it('has one stop for the list of steps, and arrow keys inside it', async () => {
    const page = await openRun(broken());
    await page.press('Home');
    await saying(page, 'tell each other that they hold the same');
    const stops = `document.querySelectorAll('.steps button:not([tabindex="-1"])').length`;
    expect(await page.evaluate(stops)).toBe(1);
    await page.evaluate(`document.querySelector('.steps [tabindex="0"]').focus()`);
    await page.press('ArrowDown');
    await saying(page, 'ann writes an entry: ann#1');
    await page.press('End');
    await saying(page, '3 s pass');
    expect(await page.evaluate('document.activeElement.getAttribute("aria-current")')).toBe('step');
    expect(await page.evaluate(stops)).toBe(1);
  });

  it('shows another run of the same schedule at the same event', async () => {
    const page = await openRun(broken(), recorded({ steps }));
    await saying(page, 'could enter now');
    await page.press('c');
    await saying(page, 'ben takes ann#1 and ann#2');
    const pressed = `document.querySelector('[aria-pressed=true]').textContent`;
    expect(await page.evaluate(pressed)).toBe('Reference');
    expect(await page.evaluate(`document.querySelector('.differs-here').textContent`)).toBe(
      'from here on "Your code" differs',
    );
    await page.click('Your code');
    await saying(page, 'could enter now');
  });

  it('has the whole run as text', async () => {
    const recording = broken();
    const page = await openRun(recording);
    expect(await page.evaluate(`document.querySelectorAll('.text li').length`)).toBe(0);
    await page.click('All as text');
    const lines = await until('the text', async () => {
      const found = await page.evaluate<string[]>(
        `[...document.querySelectorAll('.text li')].map((each) => each.textContent)`,
      );
      return found.length > 0 ? found : undefined;
    });
    const { moments } = momentsOf(recording);
    expect(lines).toHaveLength(moments.length);
    for (const [place, { words }] of moments.entries()) expect(lines[place]).toContain(words);
  });

  it('prints the drawing and the whole text, and is as before afterwards', async () => {
    const recording = broken();
    const page = await openRun(recording);
    const lines = `document.querySelectorAll('.text li').length`;
    const rows = `document.querySelectorAll('.row').length`;
    const { length } = momentsOf(recording).moments;
    // The page gets no extra time after this event, as when somebody really prints.
    await page.evaluate(`dispatchEvent(new Event('beforeprint'))`);
    expect(await page.evaluate(lines)).toBe(length);
    expect(await page.evaluate(rows)).toBe(length);
    await page.evaluate(`dispatchEvent(new Event('afterprint'))`);
    expect(await page.evaluate(lines)).toBe(0);
  });

  it('has a drawing that grows with the letters in a wide window', async () => {
    const page = await openRun(broken());
    const height = `document.querySelector('.row').getBoundingClientRect().height`;
    const before = await page.evaluate<number>(height);
    await page.resize(1920, 1080);
    await until('a larger drawing', async () =>
      (await page.evaluate<number>(height)) > before ? true : undefined,
    );
    const apart = await page.evaluate<number>(`(() => {
      const middle = (each) => {
        const { left, width } = each.getBoundingClientRect();
        return left + width / 2;
      };
      const [card, lane] = ['.card', '.lane'].map((each) => document.querySelector(each));
      return Math.abs(middle(card) - middle(lane));
    })()`);
    expect(apart).toBeLessThan(3);
  });

  it('fits on a phone', async () => {
    const page = await openRun(broken());
    await page.resize(390, 844);
    await until('everything to fit', async () =>
      (await page.evaluate<boolean>('document.documentElement.scrollWidth <= innerWidth'))
        ? true
        : undefined,
    );
    const small = await page.evaluate<string[]>(`(() => {
      const isSeen = (each) => each.getBoundingClientRect().width > 0;
      return [...document.querySelectorAll('footer button, footer input, .choice button')]
        .filter((each) => isSeen(each) && each.getBoundingClientRect().height < 40)
        .map((each) => each.outerHTML);
    })()`);
    expect(small).toEqual([]);
  });

  it('makes text of whatever the nodes are called and print', async () => {
    const names = [
      '<img src=x onerror="window.hacked=1">',
      '</script><script>window.hacked=1</script>',
      '__proto__',
      'x'.repeat(2_000),
    ];
    const entry = `${names[0]!}#1`;
    const written = { [entry]: { author: names[0]!, sequence: 1, links: [] } };
    const said = { type: 'announce', entries: [entry], ids: [] };
    const [node, to] = [names[0]!, names[1]!];
    const page = await openRun({
      format: 'run/1',
      title: names[1]!,
      names,
      written,
      events: [
        { atMs: 0, on: 'step', step: names[0]!, cut: [[names[0]!, names[2]!]] },
        { atMs: 0, on: 'write', node, entry },
        { atMs: 0, on: 'deliver', node, entry },
        { atMs: 0, on: 'say', node, to, said, fate: 'arrives' },
        { atMs: 0, on: 'hear', node: to, of: 3 },
        { atMs: 0, on: 'print', node: names[2]!, text: names.join(' ') },
      ],
      endMs: 0,
      finding: {
        headline: names[0]!,
        because: names[1]!,
        where: names[3]!,
        about: { node: to, entry },
      },
    });
    for (const key of ['Home', 'ArrowDown', 'ArrowDown', 'End']) await page.press(key);
    await page.click('All as text');
    expect(await page.evaluate('window.hacked ?? null')).toBeNull();
    expect(await page.evaluate(`document.querySelectorAll('#page img, #page script').length`)).toBe(
      0,
    );
    expect(await page.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
    expect(page.complaints).toEqual([]);
  });

  it('draws what is in the window of a run with ten thousand events', async () => {
    const names = ['ann', 'ben', 'cleo'] as const;
    const many = Array.from({ length: 500 }, (_, turn): readonly Step[] => [
      ...(turn % 7 === 3 ? [`lose ${names[turn % 3]!} ${names[(turn + 1) % 3]!}` as const] : []),
      `write ${names[turn % 3]!}`,
    ]).flat();
    const recording = recorded({ names, steps: [...many, 'wait 60'] });
    expect(recording.events.length).toBeGreaterThan(10_000);
    const page = await openRun(recording);
    const rows = `document.querySelectorAll('.row').length`;
    expect(await page.evaluate(rows)).toBeLessThan(200);
    await page.press('Home');
    await page.press('End');
    await saying(page, 'Every node holds every entry');
    await until('the last row', async () =>
      (await page.evaluate<boolean>(
        `document.querySelector('.across.end')?.getBoundingClientRect().top < innerHeight`,
      ))
        ? true
        : undefined,
    );
    expect(await page.evaluate(rows)).toBeLessThan(200);
    expect(page.complaints).toEqual([]);
  });
});
