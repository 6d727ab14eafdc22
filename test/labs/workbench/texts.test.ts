/** The workbench's words for commands, and its line numbers after an edit. */
import { expect, it } from 'vitest';
import { allLabs } from '#labs/catalog.ts';
import { textOf } from '#test/support/text.ts';
import { followLine } from '#labs/workbench/editor/follow-line.ts';
import { inPageWords, lessonInPageWords } from '#labs/workbench/page-words.ts';

it.each([
  ['No code. `npm run lab 07 questions` shows them.', 'No code. The Questions tab shows them.'],
  ['See it in `npm run lab 06 questions 06.9`.', 'See it in the Questions tab.'],
  ['"npm run lab 09 questions 09.10" lists the steps', 'The Questions tab lists the steps'],
])('rewrites %s', (text, expected) => expect(inPageWords(text)).toBe(expected));

it.each(allLabs())('lab $number names a command only with the way to the terminal', ({ name }) => {
  const text = lessonInPageWords(textOf(`labs/${name}/README.md`));
  expect(text).not.toMatch(/`npm run [^`]*`(?! \(<a)|type\sthe Check|creates\syour\sfiles/);
});

it.each([
  ['a b c', 2],
  ['new a b c', 3],
  ['a new b c', 3],
  ['b c', 1],
  ['a changed c new', 2],
  ['new a b changed', undefined],
])('finds the second of the lines a b c in %s', (after, line) => {
  expect(followLine('a\nb\nc', after.replaceAll(' ', '\n'), 2)).toBe(line);
});
