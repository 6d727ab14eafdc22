/** Finds the part of a chapter that a deck refers to, by a link such as `[figure 2](../08-network-and-gossip.md#gossip)`. */
import { blocksOf, questionsIn, textUnder, type Block } from '../../labs/harness/book/chapter.ts';
import type { Page } from '../../labs/harness/book/contents.ts';
import { LAST_COMMAND } from '../playground/predictions/section.ts';

/** The first and the last line, counted from 1. */
export type Lines = readonly [first: number, last: number];

/** Markdown for a slide, from the deck or from a chapter. */
export interface Excerpt {
  /** The paths of its pictures are relative to this file. */
  readonly path: string;
  readonly markdown: string;
  /** The part of a run's output that is shown. */
  readonly lines?: Lines;
}

const LABEL = /^([a-z]+) *(\d+(?:, *\d+)*)?(?:,? *lines (\d+) to (\d+))?$/;
const NUMBER_OF_QUESTION = /^\s*\*\*\d+\..*?\*\*/;

/** The lines of output in the Markdown of a run. */
export const outputOf = (run: string): string[] =>
  (/^```.*?\n(.*)^```/ms.exec(run)?.[1] ?? '').trimEnd().split('\n');

const objectivesOf = (chapter: string): string[] => {
  const blocks = blocksOf(chapter);
  const list = blocks.find((_, index) => blocks[index - 1]?.markdown.startsWith('**Objectives.**'));
  return list?.markdown.split(/\n(?=- )/) ?? [];
};

const ofKind =
  (kind: Block['kind']) =>
  (section: string): string[] =>
    blocksOf(section).flatMap((block) => (block.kind === kind ? [block.markdown] : []));

const askedIn = (section: string): string[] =>
  questionsIn(section).questions.map(({ text }) => text.replace(NUMBER_OF_QUESTION, ''));

/** For each kind of part, a function that lists such parts of a text. */
const FINDERS = new Map<string, (text: string) => string[]>([
  ['objectives', objectivesOf],
  ['figure', ofKind('figure')],
  ['table', ofKind('table')],
  ['listing', ofKind('listing')],
  ['run', ofKind('run')],
  ['prediction', (section) => askedIn(section).map((text) => text.replace(LAST_COMMAND, '.'))],
  ['question', askedIn],
  ['answer', (section) => questionsIn(section).questions.map(({ answer }) => answer)],
]);

/**
 * Returns the part that the text of a link names, or else the reason why there is none.
 * @param id The id of a heading. Without one, the whole chapter is searched.
 */
export const resolve = (label: string, { path, text }: Page, id?: string): Excerpt | string => {
  const [, kind = '', numbers, first, last] = LABEL.exec(label.trim().toLowerCase()) ?? [];
  const find = FINDERS.get(kind);
  if (!find) {
    return `"${label}" names no part of a chapter. Write one of ${[...FINDERS.keys()].join(', ')}, such as "figure 2" or "run, lines 1 to 9"`;
  }
  const section = id ? textUnder(text, id.toLowerCase()) : text;
  if (section === undefined) return `${path} has no heading #${id}`;

  const place = id ? `${path}#${id}` : path;
  const all = find(section);
  if (all.length === 0) return `${place} has no ${kind}`;
  if (!numbers && all.length > 1 && kind !== 'objectives') {
    return `${place} has ${all.length} of these. Add a number, such as "${kind} 1"`;
  }
  const chosen = numbers?.split(',').map((number) => all[Number(number) - 1]) ?? all;
  if (chosen.includes(undefined))
    return `${place} has no ${kind} ${numbers}, but only ${all.length}`;
  const markdown = chosen.join(kind === 'objectives' ? '\n' : '\n\n');
  if (first === undefined) return { path, markdown };

  if (kind !== 'run') return 'only a run can be cut to some lines';
  const [from, to, count] = [Number(first), Number(last), outputOf(markdown).length];
  if (from < 1 || from > to || to > count) return `the run in ${place} has the lines 1 to ${count}`;
  return { path, markdown, lines: [from, to] };
};
