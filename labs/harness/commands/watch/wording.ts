/**
 * Rewrites the kit's texts for the screen of `watch`: shell commands become the keys and `:` commands that work there.
 */
import { fieldLine, hanging } from '../../context/layout.ts';

/** These patterns allow a line break between their words. */
const BEFORE_LAB = /"?\b(?:npm\s+run|npx\s+murmuration-kit)\s+(?=(?:lab|grade)\b)/g;
const WORD_ALL = /add\s+the\s+word\s+"all"/g;
const WORD_JSON = /;\s+the\s+word\s+json\s+shows\s+them/g;

const STEP_PAGE = /(?<=^ +step \d+\/\d+ +)\S.*/gm;
const DIFF = /(?<=solution:\s+):lab\s+\d+\s+diff\b/g;

/** A line break inside the found words moves before them, and before their opening quotation mark. */
const keepingBreak =
  (replacement: string) =>
  (found: string): string =>
    (/\n */.exec(found)?.[0] ?? '') + (found.startsWith('"') ? '"' : '') + replacement;

/** `npm run lab 07 give-up` becomes `:lab 07 give-up`, because the key `:` begins a command. */
export const asTypedHere = (lines: readonly string[]): string[] =>
  lines.join('\n').replaceAll(BEFORE_LAB, keepingBreak(':')).split('\n');

/**
 * Rewrites a text about the watched lab. It names keys in place of commands, and drops the line `next`, which the keys
 * replace.
 */
export const withKeys = (lines: readonly string[]): string[] =>
  asTypedHere(lines)
    .filter((line) => !line.startsWith(fieldLine('next', '')))
    .join('\n')
    .replaceAll(WORD_ALL, keepingBreak('press a'))
    .replaceAll(STEP_PAGE, 'press r to read it')
    .replaceAll(DIFF, keepingBreak('press d'))
    .replaceAll(WORD_JSON, '')
    .split('\n');

/** Whether a command's output names another one that `watch` cannot run, such as the start of a node. */
export const needsShell = (lines: readonly string[]): boolean =>
  asTypedHere(lines).some((line) => /\b(?:npm|npx) /.test(line));

/**
 * The output of a command that has ended. A suggestion to open the map is dropped, because the keys lead on from there.
 */
export const outputLines = (lines: readonly string[]): string[] => [
  ...asTypedHere(lines).filter((line) => line !== fieldLine('next', ':lab')),
  ...(needsShell(lines)
    ? hanging('', 'Commands with npm or npx need your shell: press q, and this text stays.')
    : []),
];
