/** Reads the Markdown of a deck into slides. `modules/teaching.md` describes the format. */
import { posix } from 'node:path';
import type { Page } from '../../labs/harness/book/contents.ts';
import { resolve, type Excerpt } from './references.ts';

export interface Slide {
  /** The title is Markdown, like the notes. */
  readonly title: string;
  /** The line of its heading, counted from 1. */
  readonly line: number;
  /** The first step is shown at once, and each further one after a click. */
  readonly steps: readonly (readonly Excerpt[])[];
  readonly notes: string;
  /** It is 0 if the notes give no time. */
  readonly minutes: number;
}

export interface Deck {
  readonly path: string;
  /** The first one is the title slide. */
  readonly slides: readonly Slide[];
  /** Each problem begins with the file and the line. */
  readonly problems: readonly string[];
}

interface Line {
  readonly text: string;
  readonly number: number;
  readonly isCode: boolean;
}

const HEADING = /^##? +(.*)/;
const PAUSE = /^\. ?\. ?\.$/;
const NOTES = /^notes?:\s*(?:(\d+(?:[.,]\d+)?) ?min(?:utes?)?\b\.?)?/i;
const REFERENCE = /^ {0,3}\[([^\]]*)\]\(([^:)#]+\.md)(?:#([^)]*))?\)$/i;
/** Other tools separate slides by such a line. Here the heading does that. */
const RULE = /^-{3,}$/;
/** A comment of several lines can hide whole slides. */
const LONG_COMMENT = /(?<=^|\n)<!--(?![^\n]*-->).*?(?:-->|$)/gs;

const linesOf = (text: string): Line[] => {
  let fence: string | undefined;
  const shown = text
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(LONG_COMMENT, (comment) => comment.replaceAll(/[^\n]/g, ''));
  return shown.split('\n').map((line, index) => {
    const isCode = fence !== undefined;
    if (fence === undefined) fence = /^\s*(`{3,}(?!.*`)|~{3,})/.exec(line)?.[1];
    else if (line.trimStart().startsWith(fence)) fence = undefined;
    return { text: line.trimEnd(), number: index + 1, isCode };
  });
};

/** Splits the lines before each one that matches and is not code. The first group can be empty. */
const splitAt = (lines: readonly Line[], pattern: RegExp): Line[][] => {
  const groups: Line[][] = [[]];
  for (const line of lines) {
    if (!line.isCode && pattern.test(line.text)) groups.push([]);
    groups.at(-1)!.push(line);
  }
  return groups;
};

const textOf = (lines: readonly Line[]): string => lines.map(({ text }) => text).join('\n');

/** @param pages The pages of the book, to which the deck can refer. */
export const readDeck = (path: string, text: string, pages: readonly Page[]): Deck => {
  const problems: string[] = [];

  const referredBy = ({ text: reference, number }: Line): Excerpt[] => {
    const [, label = '', file = '', id] = REFERENCE.exec(reference)!;
    const target = posix.join(posix.dirname(path), file);
    const chapter = pages.find((page) => page.path === target);
    const found = chapter ? resolve(label, chapter, id) : `the book has no page ${target}`;
    if (typeof found !== 'string') return [found];
    problems.push(`${path}:${number}: ${found}`);
    return [];
  };

  const stepOf = (lines: readonly Line[]): Excerpt[] =>
    splitAt(lines, REFERENCE).flatMap((group, index) =>
      index === 0
        ? [{ path, markdown: textOf(group) }]
        : [...referredBy(group[0]!), { path, markdown: textOf(group.slice(1)) }],
    );

  const slideOf = ([heading, ...lines]: readonly Line[]): Slide => {
    const [shown = [], ...spoken] = splitAt(lines, NOTES);
    const notes = textOf(spoken.flat());
    return {
      title: HEADING.exec(heading!.text)![1]!,
      line: heading!.number,
      steps: splitAt(shown, PAUSE).map((step, index) => stepOf(index === 0 ? step : step.slice(1))),
      notes: notes.replace(NOTES, '').trim(),
      minutes: Number(NOTES.exec(notes)?.[1]?.replace(',', '.') ?? 0),
    };
  };

  const lines = linesOf(text).filter((line) => line.isCode || !RULE.test(line.text));
  const [before = [], ...slides] = splitAt(lines, HEADING);
  if (slides.length === 0 || textOf(before).trim() !== '') {
    problems.push(`${path}:1: a deck begins with its title, such as "# Gossip"`);
  }
  const garbled = lines.find((line) => line.text.includes('\uFFFD'));
  if (garbled)
    problems.push(`${path}:${garbled.number}: a letter cannot be read. Save the file as UTF-8`);
  return { path, slides: slides.map(slideOf), problems };
};
