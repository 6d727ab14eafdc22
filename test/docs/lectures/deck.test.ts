/** How a deck is read, and what the kit's own decks contain. `lectures.site.test.ts` opens them in a browser. */
import { describe, expect, it } from 'vitest';
import { linksOf, readContents, TEACHING } from '#labs/harness/book/contents.ts';
import { ROOT } from '#start/built.mjs';
import { readDeck } from '../../../.docs/lectures/deck.ts';
import { documentOf, minutesOf } from '../../../.docs/lectures/document.ts';
import { readDecks } from '../../../.docs/lectures/lectures.ts';

const CHAPTER = `# A
**Objectives.** After this chapter, you can:

- Count.
- Add.

## Idea
![one](pictures/no-answer.svg)

~~~mermaid
flowchart TB
~~~

<!-- from the code: sums -->

\`\`\`text
# 1 < 2
second
\`\`\`

### Deeper
| a |
| - |

## Predict Before You Run
What is printed? Run it:

    npx tsx a.ts

<details>
<summary>What happened</summary>

Nothing.

</details>

## Questions
Use paper.

**1. Argue.** Why?

<details>
<summary>Answer</summary>

Because.

</details>`;

const deckOf = (text: string) =>
  readDeck('modules/lectures/d.md', text, [{ path: 'modules/a.md', text: CHAPTER }]);
const textsOf = ({ steps }) =>
  steps.map((step) =>
    step
      .map(({ markdown }) => markdown)
      .join('')
      .trim(),
  );
const fileOf = (text: string) => documentOf(deckOf(text), { script: '', style: '' });

describe('a deck', () => {
  it.each(['\n', '\r\n', '\r'])('has slides, steps and notes, with the line end %j', (end) => {
    const lines = [
      '',
      '# T',
      '---',
      '## U',
      'a',
      '. . .',
      '```',
      '## b',
      '. . .',
      '```',
      'NOTE: 2,5 minutes. c',
      'd',
    ];
    const { slides, problems } = deckOf(lines.join(end));
    expect(slides.map(textsOf)).toEqual([[''], ['a', '```\n## b\n. . .\n```']]);
    expect(slides[1]).toMatchObject({ title: 'U', line: 4, minutes: 2.5, notes: 'c\nd' });
    expect(problems).toEqual([]);
  });

  it.each(['', 'Hello\n# T'])('must begin with a title, unlike %j', (text) => {
    expect(deckOf(text).problems).toEqual([expect.stringContaining('d.md:1: a deck begins with')]);
  });

  it('leaves out the slides in a comment', () => {
    const { slides } = deckOf('# T\n<!--\n## Old\n[run](none.md)\n-->\n## U\n<!--\n## Unclosed');
    expect(slides.map((slide) => [slide.title, slide.line, ...textsOf(slide)])).toEqual([
      ['T', 1, ''],
      ['U', 6, ''],
    ]);
  });

  it('must be saved as Unicode', () => {
    const text = Buffer.from('# T\nfür', 'latin1').toString();
    expect(deckOf(text).problems).toEqual([expect.stringMatching(/d.md:2: .* as UTF-8/)]);
  });

  it('reports a reference that does not stand alone, and keeps a link to the web', async () => {
    const { html, problems } = await fileOf(
      '# T\n[run](../a.md#idea).\n\n[Raft](https://raft.github.io)',
    );
    expect(problems).toEqual([expect.stringContaining('../a.md#idea is no reference')]);
    expect(html).toContain('<a href="https://raft.github.io">');
  });

  it('shows tags as text, but for line breaks, indices and comments', async () => {
    const { html } = await fileOf('# Set<b>\n<div>\n\ns<sub>1</sub><br>2<!-- draft -->');
    expect(html).toContain('<h1>Set&lt;b&gt;</h1>');
    expect(html).toContain('<p>&lt;div&gt;</p>\n<p>s<sub>1</sub><br>2</p>');
  });

  it.each([
    ['none.ts', [expect.stringMatching(/d.md:1: the program cannot run.*none.ts/s)]],
    ['11-killed.ts', []],
  ])('reports a program unless it is known to need Node.js: %s', async (file, expected) => {
    const { problems } = await fileOf(`# T\n<!-- ran: modules/run/${file} -->\n\n~~~text\na\n~~~`);
    expect(problems).toEqual(expected);
  });

  it('shows the chosen lines of a run as text', async () => {
    const { html } = await fileOf('# T\n[run, lines 1 to 1](../a.md#idea)');
    expect(html).toContain('<pre class="fragment"><span># 1 &#60; 2\n</span></pre>');
  });

  it("has a chapter's picture inside, and reports one that it cannot have", async () => {
    const { html, problems } = await fileOf(
      '# T\n[figure 1](../a.md#idea)\n## U\n![](no.png)\n\n![](https://example.org/a.png)',
    );
    expect(html).toContain('<img src="data:image/svg+xml;base64,PHN2Z');
    expect(problems).toEqual([
      expect.stringContaining('d.md:3: there is no picture no.png'),
      expect.stringContaining('d.md:3: there is no picture https:'),
    ]);
  });
});

describe('a reference', () => {
  it.each([
    ['[objectives](../a.md)', '- Count.\n- Add.'],
    ['[objectives 2](../a.md)', '- Add.'],
    [' [Figure 2](../a.md#Idea) ', '~~~mermaid\nflowchart TB\n~~~'],
    ['[table](../a.md#deeper)', '| a |\n| - |'],
    ['[listing](../a.md#predict-before-you-run)', 'npx tsx a.ts'],
    ['[prediction](../a.md#predict-before-you-run)', 'What is printed? Run it.'],
    ['[answer](../a.md#predict-before-you-run)', 'Nothing.'],
    ['[question 1](../a.md#questions)', 'Why?'],
    ['[a paper](https://example.org/a.md)', '[a paper](https://example.org/a.md)'],
  ])('%s gives %j', (line, text) => {
    const { slides, problems } = deckOf(`# T\n${line}`);
    expect([textsOf(slides[0]), problems]).toEqual([[text], []]);
  });

  it.each([
    ['[figure](../b.md#idea)', 'the book has no page modules/b.md'],
    ['[figure](../a.md#ideas)', 'has no heading #ideas'],
    ['[picture](../a.md#idea)', '"picture" names no part'],
    ['[table](../a.md#idea)', 'modules/a.md#idea has no table'],
    ['[figure](../a.md#idea)', 'Add a number'],
    ['[figure 3](../a.md#idea)', 'has no figure 3, but only 2'],
    ['[run, lines 2 to 3](../a.md#idea)', 'has the lines 1 to 2'],
    ['[figure 1, lines 1 to 2](../a.md#idea)', 'only a run'],
  ])('%s is broken: %s', (line, reason) => {
    const [problem, ...others] = deckOf(`# T\n\n${line}`).problems;
    expect([problem.slice(0, 25), others]).toEqual(['modules/lectures/d.md:3: ', []]);
    expect(problem).toContain(reason);
  });
});

const pages = readContents(ROOT).flatMap((part) => part.pages);
const planned = linksOf(pages.find(({ path }) => path === TEACHING));

it('the plan has a deck for each of its fourteen weeks', () => {
  const weeks = planned.flatMap((path) => /^modules\/lectures\/(\d+)-/.exec(path)?.[1] ?? []);
  expect(weeks.map(Number)).toEqual(Array.from({ length: 14 }, (_, index) => index + 1));
});

// A teacher's own deck can have any length.
describe.each(readDecks(pages).filter(({ path }) => planned.includes(path)))('$path', (deck) => {
  it('has 15 to 25 slides for 90 minutes, and no broken reference', () => {
    expect(deck.problems).toEqual([]);
    expect(deck.slides.length).toBeGreaterThanOrEqual(15);
    expect(deck.slides.length).toBeLessThanOrEqual(25);
    expect(deck.slides.filter(({ minutes }) => minutes === 0)).toEqual([]);
    expect(minutesOf(deck.slides)).toBe(90);
  });

  it('has three objectives, and a run after each vote', () => {
    expect(textsOf(deck.slides[1])[0].match(/^- /gm)).toHaveLength(3);
    const afterVotes = deck.slides.filter((_, at) => deck.slides[at - 1]?.title.startsWith('Vote'));
    expect(afterVotes).not.toEqual([]);
    for (const slide of afterVotes) expect(textsOf(slide)[0]).toMatch(/^<!-- (?:ran|played|from)/);
  });
});
