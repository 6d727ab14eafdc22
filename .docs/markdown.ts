/** What the site changes in how Markdown is rendered: diagrams are drawn, and a table can be read on a phone. */

/** The parts of markdown-it that are used here. */
interface Token {
  readonly type: string;
  readonly content: string;
  attrSet(name: string, value: string): void;
}
type Rule = (tokens: readonly Token[], index: number, ...rest: unknown[]) => string;
export interface Markdown {
  readonly core: {
    readonly ruler: { push(name: string, rule: (state: { tokens: Token[] }) => void): void };
  };
  readonly renderer: { readonly rules: { fence: Rule } };
}

/** A cell of this length has a sentence. On a phone, it needs the whole width. */
const SENTENCE_CHARACTERS_MIN = 40;

const cellsOf = (tokens: readonly Token[], type: string): { cell: Token; text: string }[] =>
  tokens.flatMap((cell, index) =>
    cell.type === type ? [{ cell, text: tokens[index + 1]!.content }] : [],
  );

/** On a phone, `site.css` shows each row of a table with sentences as a block. There a cell repeats its heading. */
const labelTables = ({ tokens }: { readonly tokens: readonly Token[] }): void => {
  for (const [first, table] of tokens.entries()) {
    if (table.type !== 'table_open') continue;
    const last = tokens.findIndex(({ type }, index) => index > first && type === 'table_close');
    const headings = cellsOf(tokens.slice(first, last), 'th_open');
    const cells = cellsOf(tokens.slice(first, last), 'td_open');
    if (cells.every(({ text }) => text.length < SENTENCE_CHARACTERS_MIN)) continue;
    table.attrSet('class', 'sentences');
    if (headings.length === 2) continue;
    for (const [index, { cell }] of cells.entries()) {
      const heading = headings[index % headings.length]!.text.replaceAll('`', '');
      if (heading !== '') cell.attrSet('data-heading', heading);
    }
  }
};

/** @param drawings as HTML, by the text of their block */
export const extendMarkdown = (markdown: Markdown, drawings: ReadonlyMap<string, string>): void => {
  const { rules } = markdown.renderer;
  const { fence } = rules;
  rules.fence = (tokens, index, ...rest) =>
    drawings.get(tokens[index]!.content) ?? fence(tokens, index, ...rest);
  markdown.core.ruler.push('tables', labelTables);
};
