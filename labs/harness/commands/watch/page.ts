/** A lab's page as lines for the terminal, so that it can be read where there is no browser. */
import { lexer, type MarkedToken, type Token, type Tokens } from 'marked';
import { hanging, type Paint } from '../../context/layout.ts';

/** Code keeps its backticks. Of a link or an emphasis, the words remain. */
const wordsOf = (tokens: readonly Token[]): string =>
  tokens
    .map((token) => ('tokens' in token && token.tokens ? wordsOf(token.tokens) : token.raw))
    .join('')
    .replaceAll(/\s+/g, ' ');

/** The tables of a page are wider than a terminal, so each row becomes a paragraph. */
const rowLines = (cells: readonly Tokens.TableCell[]): string[] =>
  hanging('| ', cells.map(({ tokens }) => wordsOf(tokens)).join(' | '));

const blockLines = (block: Token, paint: Paint, lead = ''): string[] => {
  const token = block as MarkedToken;
  const inner = (tokens: readonly Token[], mark: string): string[] =>
    tokens.flatMap((each, index) =>
      blockLines(each, paint, index === 0 ? lead + mark : ' '.repeat(lead.length + mark.length)),
    );
  if (token.type === 'heading') return hanging('# ', wordsOf(token.tokens)).map(paint.strong);
  if (token.type === 'blockquote') return inner(token.tokens, '  ');
  if (token.type === 'paragraph' || token.type === 'text') return hanging(lead, wordsOf([token]));
  if (token.type === 'code') {
    return token.lang === 'mermaid'
      ? ['(The browser shows a diagram here.)']
      : token.text.split('\n');
  }
  if (token.type === 'table') {
    return [...rowLines(token.header).map(paint.strong), ...token.rows.flatMap(rowLines)];
  }
  if (token.type !== 'list') return [];
  return token.items.flatMap(({ tokens }, index) =>
    inner(tokens, token.ordered ? `${Number(token.start) + index}. ` : '- '),
  );
};

/** @param step counted from 1. The lines begin at its heading; for the first step, with the page. */
export const pageLines = (markdown: string, step: number, paint: Paint): string[] => {
  const blocks = lexer(markdown);
  const start = blocks.findIndex(
    ({ type, raw }) => type === 'heading' && raw.includes(`Step ${step}:`),
  );
  return blocks
    .slice(step > 1 ? Math.max(0, start) : 0)
    .map((block) => blockLines(block, paint))
    .flatMap((lines) => (lines.length === 0 ? [] : [...lines, '']));
};
