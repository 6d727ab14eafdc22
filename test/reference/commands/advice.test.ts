/** A command that a message advises can be typed as it stands. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readRequest } from '#labs/harness/commands/request.ts';
import { subcommands } from '#reference/commands/node/node.ts';
import { historySpec, ledgersSpec, optionSpec as simWords } from '#reference/commands/sim/words.ts';
import { optionSpec as swarmWords } from '#reference/commands/swarm/swarm.ts';
import { withDataWords } from '#reference/terminal/commands-here.ts';
import { quoted } from '#reference/terminal/text.ts';
import { readWords } from '#reference/terminal/words.ts';
import { ROOT } from '#test/support/command.ts';

/** An example of what the code fills in, by the name of the expression. Further words are left out. */
const exampleOf = (expression: string): string => {
  if (/words|\{usage|\.usage|\{scope/i.test(expression)) return '';
  return /check|task\.id\}/.test(expression) ? '01.1' : '1';
};

/** The code of the commands, without comments. */
const code = [
  'reference/commands',
  'reference/daemon',
  'reference/host',
  'reference/operations',
  'reference/terminal',
  'labs/harness',
]
  .flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts'))
      .map((name) => readFileSync(join(ROOT, folder, name), 'utf8')),
  )
  .join('\n')
  .replaceAll(/^\s*(?:\/?\*|\/\/).*$/gm, '')
  // The variable `data` has the directory, or both words.
  .replaceAll(/(?: data)? ?\$\{data\}/g, ' data 1')
  .replaceAll(/\$\{[^{}]*\}/g, exampleOf);

/** The words after a command, up to the end of its string or of its quotes. Forms with brackets are left out. */
const advisedFor = (command: string): string[][] =>
  [...code.matchAll(new RegExp(`npm run ${command} ([\\w ,.-]+)(?=["'\`])`, 'g'))]
    .map(([, words]) => words!.split(' ').filter((word) => word !== ''))
    // The page of `play` adds the token.
    .filter((words) => words.join() !== 'replay');

it('node knows the subcommand, the verb and the words of all advice', () => {
  const advised = advisedFor('node').filter(([name = '']) => /^[a-z]+$/.test(name));
  expect(advised.length).toBeGreaterThan(50);
  for (const [name = '', ...words] of advised) {
    expect(Object.keys(subcommands)).toContain(name);
    const { words: optionSpec, restMin, restMax, verbs } = subcommands[name]!;
    expect
      .soft(() => readWords(words, optionSpec, restMax), `${name} ${words.join(' ')}`)
      .not.toThrow();
    const { rest } = readWords(words, optionSpec, Infinity);
    expect(rest.length, `${name} ${words.join(' ')}`).toBeGreaterThanOrEqual(restMin);
    if (verbs && /^[a-z]/.test(rest[0] ?? '')) expect(Object.keys(verbs)).toContain(rest[0]);
  }
});

it.each([
  [
    'sim',
    (words: string[]) => {
      if (words[0] === 'history') return readWords(words, historySpec, 2);
      return words[0] === 'ledgers'
        ? readWords(words, ledgersSpec, 1)
        : readWords(words, simWords, 0);
    },
  ],
  ['swarm', (words: string[]) => readWords(words, swarmWords, 1)],
  ['lab', readRequest],
])('%s reads all advice', (command, read) => {
  const advised = advisedFor(command);
  expect(advised).not.toEqual([]);
  for (const words of advised) expect.soft(() => read(words), words.join(' ')).not.toThrow();
});

it.each([
  ['type "npm run node start"', 'type "npm run node start data /ann"'],
  ['npm run node pay "big data ltd" 1', 'npm run node pay "big data ltd" 1 data /ann'],
  ['"npm run node pay "A B" 1" pays', '"npm run node pay "A B" 1 data /ann" pays'],
  ['or: "npm run node claim data DIR"', 'or: "npm run node claim data /ann"'],
  ['every steward types: npm run node x', 'every steward types: npm run node x data /ann'],
])('advice for the reader gets the directory: %s', (text, wanted) => {
  expect(withDataWords(text, ' data /ann')).toBe(wanted);
});

it.each([
  'type "npm run node start data "/a b""',
  'ask bob to type: npm run node refund 12345678',
  'the other stewards type "npm run node council vote 12345678"',
  '"npm run node status" prints it there',
  'expected: npm run node dial HOST:PORT',
])('other commands stay as they are: %s', (text) => {
  expect(withDataWords(text, ' data /ann')).toBe(text);
});

it.each([
  ['./alice', './alice'],
  ['€', '€'],
  ['a b', '"a b"'],
  ['R&D', '"R&D"'],
  ['US$', "'US$'"],
  ["it's `x`", "'it'\\''s `x`'"],
])('%s is typed as %s', (word, typed) => {
  expect(quoted(word, 'linux')).toBe(typed);
});
