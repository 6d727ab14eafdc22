/** Finds the parts of a chapter that exercise sheets and lecture decks reuse. All texts are Markdown. */
import { lexer, type Token } from 'marked';
import { idOf } from './markdown.ts';

/** A paragraph, or another element at the top level of a text. A `run` is the output of a program. */
export interface Block {
  readonly kind: 'figure' | 'table' | 'listing' | 'run' | 'text';
  /** The Markdown of the block. For a `run`, it begins with the HTML comment that names the program. */
  readonly markdown: string;
}

/** A question or a prediction, and the text that is folded below it. */
export interface Question {
  readonly text: string;
  readonly answer: string;
}

const RUN_COMMENT = /^<!-- (?:ran|played|from the code)\b/;
const FOLDED = /<details>\s*<summary>.*?<\/summary>(.*?)<\/details>/s;

/** The text below the heading with this id, up to the next heading of any level. */
export const textUnder = (markdown: string, id: string): string | undefined => {
  let text: string | undefined;
  for (const token of lexer(markdown)) {
    if (token.type === 'heading' && text !== undefined) break;
    if (text !== undefined) text += token.raw;
    else if (token.type === 'heading' && idOf(token.text as string) === id) text = '';
  }
  return text;
};

const kindOf = (token: Token): Block['kind'] => {
  if (token.type === 'code') return token.lang === 'mermaid' ? 'figure' : 'listing';
  if (token.type === 'table') return 'table';
  const isPicture = token.type === 'paragraph' && token.tokens?.[0]?.type === 'image';
  return isPicture ? 'figure' : 'text';
};

export const blocksOf = (markdown: string): Block[] => {
  const blocks: Block[] = [];
  for (const token of lexer(markdown).filter(({ type }) => type !== 'space')) {
    const last = blocks.at(-1);
    if (token.type === 'code' && last?.kind === 'text' && RUN_COMMENT.test(last.markdown)) {
      blocks.splice(-1, 1, { kind: 'run', markdown: `${last.markdown.trim()}\n\n${token.raw}` });
    } else blocks.push({ kind: kindOf(token), markdown: token.raw });
  }
  return blocks;
};

/** Returns the questions of a section. The introduction is the text before `**1.`, and applies to all questions. */
export const questionsIn = (section: string): { introduction: string; questions: Question[] } => {
  const start = Math.max(0, section.search(/^\*\*1\./m));
  // The list alternates between a question and its answer, and ends with the text after the last answer.
  const texts = section.slice(start).split(FOLDED);
  const questions = Array.from({ length: Math.floor(texts.length / 2) }, (_, index) => ({
    text: texts[2 * index]!,
    answer: texts[2 * index + 1]!,
  }));
  return { introduction: section.slice(0, start), questions };
};
