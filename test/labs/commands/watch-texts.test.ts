/** What `watch` reads from its prompt, and how it shows the kit's texts. */
import { expect, it } from 'vitest';
import { allLabs } from '#labs/catalog.ts';
import { readCommand } from '#labs/harness/commands/watch/command.ts';
import { pageLines } from '#labs/harness/commands/watch/page.ts';
import { outputLines, withKeys } from '#labs/harness/commands/watch/wording.ts';
import { nextLine, plain } from '#labs/harness/context/layout.ts';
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

it('names keys in place of commands, also across the end of a line', () => {
  const lines = [
    'see npm',
    '   run lab 07 case, or add the word "all"',
    nextLine('npm run lab 07'),
  ];
  expect(withKeys(lines)).toEqual(['see ', '   :lab 07 case, or press a']);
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
