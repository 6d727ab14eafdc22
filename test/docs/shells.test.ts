/** A command on a page can be pasted into PowerShell 5.1, cmd.exe, bash and zsh, or the text names its shell. */
import { expect, it } from 'vitest';
import { textOf } from '#test/support/text.ts';
import { PAGES } from './pages.ts';

const UNIX_TOOLS = 'cat|chmod|cp|curl|echo|export|grep|kill|ls|mv|python3|rm|sed|sudo';
const COMMAND = new RegExp(`^(?:\\w+=\\S* )?(?:npm|npx|node|git|cd|mkdir|${UNIX_TOOLS}) `);

/** What some shell reads in another way, outside of double quotes. */
const NOT_PORTABLE = [
  /[&|;<>'`#$%^*?~\\(){}[\]]/,
  / @| -- | -\w+[.:]/,
  /^\w+=/,
  new RegExp(`^(?:${UNIX_TOOLS}) `),
];
const NAMES_SHELL = /\b(?:bash|zsh|PowerShell|cmd\.exe|On Windows)\b/;

/** `[cap AMOUNT]` shows the form of a command, and is not typed. */
const OPTIONAL = / \[(?:[a-z]+ )?[A-Z][A-Z,.]*\]/g;

const isPortable = (command: string): boolean => {
  const bare = command.replaceAll(OPTIONAL, '').replaceAll(/"[^"$%`!]*"/g, 'TEXT');
  return !NOT_PORTABLE.some((pattern) => pattern.test(bare));
};

/** The commands of a page that cannot be pasted. Behind two spaces stands a description, which no shell leaves out. */
const unpastableIn = (page: string): string[] =>
  page.split('\n\n').flatMap((paragraph, index, all) => {
    const isBlock = /^(?: {4}|```)/.test(paragraph);
    const commands = isBlock
      ? paragraph.split('\n').map((line) => line.replace(/^ *(?:\$ )?/, ''))
      : (paragraph.match(/(?<=`)(?:\w+=\S* )?(?:npm|npx|git) [^`]+(?=`)/g) ?? []);
    const isShellNamed = NAMES_SHELL.test(isBlock ? (all[index - 1] ?? '') : paragraph);
    return commands
      .filter(
        (command) => COMMAND.test(command) && !/^export (?:const|type|interface) /.test(command),
      )
      .filter((command) => /\S {2}/.test(command) || !(isShellNamed || isPortable(command)));
  });

it('every command for a learner, a teacher or a treasurer can be pasted', () => {
  const pages = [...PAGES, 'labs/harness/class/handout/files/get-it.md'].filter(
    (page) => page !== 'modules/manual/development.md',
  );
  const found = pages.flatMap((page) =>
    unpastableIn(textOf(page)).map((each) => `${page}: ${each}`),
  );
  expect(found).toEqual([]);
});

it.each([
  'npm ci && npm test',
  'npm run lab # the map',
  'npm run lab   the map',
  "npm run node pay bob 1 memo 'a b'",
  'npm run node pay bob 1 memo "$A"',
  'npm run node dial [::1]:7001',
  'npm run lab -- 01',
  'NO_COLOR=1 npm run lab',
  'cp a b',
])('%s is noticed', (command) => {
  expect(unpastableIn(`Type:\n\n    ${command}\n`)).toEqual([command]);
});
