/** What `watch` reads from its prompt, and how it shows the kit's texts. */
import { expect, it } from 'vitest';
import { allLabs, findLab } from '#labs/catalog.ts';
import { readRequest } from '#labs/harness/commands/request.ts';
import { readCommand } from '#labs/harness/commands/watch/command.ts';
import { pageLines } from '#labs/harness/commands/watch/page.ts';
import { cutToRows } from '#labs/harness/commands/watch/rows.ts';
import { asTypedHere, outputLines, withKeys } from '#labs/harness/commands/watch/wording.ts';
import { fieldLine, nextLine, plain, wrap } from '#labs/harness/context/layout.ts';
import { textOf } from '#test/support/text.ts';

it.each([
  ['hint 07.4', 'lab', ['hint', '07.4']],
  [':lab hint', 'lab', ['hint']],
  ['npm run lab', 'lab', []],
  ['npx murmuration-kit grade 01', 'grade', ['01']],
  ['07 of "my $work; x"', 'lab', ['07', 'of', 'my $work; x']],
])('reads the command %s', (typed, name, words) => {
  expect(readCommand(typed)).toEqual({ name, words });
});

it('keeps a quotation mark on the line of its command', () => {
  const lines = ['read it with "npm run', '   lab 00 read", or type "npm run lab"'];
  expect(asTypedHere(lines)).toEqual(['read it with ', '   ":lab 00 read", or type ":lab"']);
});

it('names keys in place of commands, also across the end of a line', () => {
  const lines = [
    'see npm',
    '   run lab 07 case, or add the word "all"',
    nextLine('npm run lab 07'),
  ];
  expect(withKeys(lines)).toEqual(['see ', '   :lab 07 case, or press a']);
});

it('names the key that opens a step or the comparison', () => {
  const lines = [
    fieldLine('step 3/4', 'my course/labs/lab-07-gossip-sync/README.md#step-3-repair'),
    fieldLine('compare', 'with the solution: npm run lab 07 diff'),
  ];
  expect(withKeys(lines)).toEqual([
    '     step 3/4  press r to read it',
    '     compare   with the solution: press d',
  ]);
});

const SOURCE = 'labs/mine/lab-07-gossip-sync/gossip.ts:163';

it.each([
  [80, [`     where     ${SOURCE}  pulled`]],
  [60, [`     where     ${SOURCE}`, '       pulled']],
  [44, ['     where', `  ${SOURCE}`, '       pulled']],
  [40, ['     where     .../gossip.ts:163  pulled']],
])('breaks no path at %i columns', (columns, rows) => {
  const cut = cutToRows([fieldLine('where', `${SOURCE}  pulled`)], columns);
  expect(cut.map((row) => row.trimEnd())).toEqual(rows);
});

it('keeps the last folders of a path that is too long for a row', () => {
  const page = 'node_modules/murmuration-kit/reference/README.md#lab-13';
  expect(cutToRows([page], 40)).toEqual(['.../reference/README.md#lab-13']);
});

it('keeps a path whole in a wrapped text, and cuts other long words', () => {
  expect(wrap(`see ${SOURCE}, too`, 20)).toEqual(['see', `${SOURCE},`, 'too']);
  expect(wrap('ab/'.repeat(10), 20)).toHaveLength(2);
});

it('loses no character of an address', () => {
  const address = `http://127.0.0.1:4000/${'a'.repeat(30)}/index.html`;
  expect(cutToRows([address], 40).join('').replaceAll(' ', '')).toBe(address);
});

it.each(['hint', 'html', 'test', 'read'])('":%s" is about the lab on the screen', (word) => {
  const [watched, other] = [findLab('08'), findLab('03')];
  const defaults = { watched, last: () => other, first: () => other };
  expect(readRequest([word], defaults).lab).toBe(watched);
  expect(readRequest(['03', word], defaults).lab).toBe(other);
  expect(() => readRequest(['reset'], defaults)).toThrow('npm run lab 08 reset');
});

it('says so if a command needs the shell, and only then', () => {
  expect(outputLines(['npx murmuration-kit lab 07'])).toEqual([':lab 07']);
  expect(outputLines(['npm run node start']).at(-1)).toContain('press q');
});

it.each(allLabs())('shows the page of lab $number from each step', ({ name, steps = [] }) => {
  const page = textOf(`labs/${name}/README.md`);
  const whole = pageLines(page, 1, plain).join('').replaceAll(/\s/g, '');
  const code = page.replaceAll(/```[^]*?```|<!--[^]*?-->/g, '').match(/`\w+`/g)!;
  expect(code.filter((each) => !whole.includes(each))).toEqual([]);
  for (const [index, { title }] of steps.slice(1).entries()) {
    expect(pageLines(page, index + 2, plain)[0]).toBe(`# Step ${index + 2}: ${title}`);
  }
});
