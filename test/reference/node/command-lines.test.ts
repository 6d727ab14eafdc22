/** The core knows no command line: the node is given those that it recommends (`operations/shared/command-lines.ts`). */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '#start/bundle.mjs';
import { textOf } from '#test/support/text.ts';

const COMMENT = /^\s*(?:\/\*|\*|\/\/)/;
const COMMAND = /\b(?:npm run|npx) /;

const commandsIn = (text: string): readonly string[] =>
  text.split('\n').filter((line) => COMMAND.test(line) && !COMMENT.test(line));

it('notices a command line in code, and none in a comment', () => {
  const code = `const advice = 'type "npm run node topics"';`;
  expect(commandsIn(`/** See \`npm run bench\`. */\n${code}`)).toEqual([code]);
});

it.each(['reference/node', 'reference/layers'])('finds no command line in %s/', (folder) => {
  const files = readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`);
  expect(files.length).toBeGreaterThan(50);
  const found = files.flatMap((file) => commandsIn(textOf(file)).map((line) => `${file}: ${line}`));
  expect(found).toEqual([]);
});
