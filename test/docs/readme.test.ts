/** The README's example of `explore` runs, and its table asks the questions of the catalog. */
import { runInThisContext } from 'node:vm';
import { expect, it } from 'vitest';
import { LABS } from '#labs/catalog.ts';
import { explore } from '#reference/library/sim.ts';
import { node } from '#solutions/lab-00-rumor/rumor.ts';
import { textOf } from '#test/support/text.ts';

const readme = textOf('README.md');

it('has a search that finds two tellers at once in the solution of the warm-up', () => {
  const [, code = ''] = /```js\n(?:import .*\n)+([^]*?)```/.exec(readme) ?? [];
  const printed = [];
  const example = runInThisContext(`(explore, node, console) => {${code}}`);
  example(explore, node, { log: (text) => printed.push(text) });
  expect(new Set(printed.join('').match(/\w+(?= is asked)/g)).size).toBe(2);
});

it.each(LABS.slice(0, 13))('asks the question of lab $number', ({ question }) => {
  expect(readme).toContain(`| ${question} |`);
});
