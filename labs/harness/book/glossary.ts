/**
 * Reads the glossary, and finds its terms in the pages of the book, so that they can be linked to their definitions.
 */
import { allLabs } from '#labs/catalog.ts';
import { linksOf, type Page } from './contents.ts';
import { idOf } from './markdown.ts';

export interface Term {
  /** The term's heading in the glossary: `gate (of a node)`. */
  readonly heading: string;
  /** The HTML id of that heading. */
  readonly id: string;
  /** The term as it appears in a text: `gate`. */
  readonly word: string;
  /** The definition, as Markdown. It ends with a link to the section that explains the term. */
  readonly definition: string;
  /** The page of that section, from the root of the kit. */
  readonly path: string;
  /** The anchor of that section, with `#`. It is empty if the link leads to a whole page. */
  readonly anchor: string;
}

/**
 * Terms that are also everyday words, or have another meaning in another chapter. Every term with brackets in its
 * heading counts as ambiguous too.
 */
const AMBIGUOUS = new Set(
  `account, agreement, approval, asynchronous, authentication, author, balance, batch, body, branch, budget, burst,
  capacity, certificate, chain, challenge, chunk, collision, component, concurrent, conduct, connection, correct,
  credit, cut off, deadline, depth, digest, dispute, effect, entry, fingerprint, frame, generation, goodbye, grant,
  group, handler, handshake, head, Hello, honest, id, layer, leader, level, node, note, notice, operator, outcome,
  parent, peer, property, proposal, pull, push, range, record, reference, safety, seed, sequence, settled, site,
  snapshot, status, step, stranger, swarm, synchronous, tip, topic, validity, verdict, view, vote, writer`.split(
    /,\s+/,
  ),
);

/** The entries of the glossary. */
export const termsOf = (glossary: Page): Term[] =>
  glossary.text
    .split('## Other words')[0]!
    .split(/^## /m)
    .slice(1)
    .map((section) => {
      const [heading = '', ...lines] = section.split('\n');
      const definition = lines.join(' ').trim();
      return {
        heading,
        id: idOf(heading),
        word: heading.split(' (')[0]!,
        definition,
        path: linksOf({ ...glossary, text: definition }).at(-1) ?? glossary.path,
        anchor: /(#[^()]+)\)$/.exec(definition)?.[1] ?? '',
      };
    });

const isAmbiguous = ({ heading, word }: Term): boolean => heading !== word || AMBIGUOUS.has(word);

/**
 * Returns the spellings of a term: singular and plural, each also with a capital first letter. "DID" never matches
 * "did".
 */
const spellingsOf = ({ word }: Term): string[] =>
  [word, `${word}s`, `${word}es`, word.replace(/y$/, 'ies')].flatMap((form) => [
    form,
    form.charAt(0).toUpperCase() + form.slice(1),
  ]);

/**
 * Builds a pattern that matches these spellings. A list of them all would be too long for V8 to optimise, and would
 * take seconds for a book.
 */
const patternOf = (terms: readonly Term[]): RegExp => {
  const stems = new Set(terms.flatMap(({ word }) => [word, word.replace(/y$/, 'ies')]));
  const choice = [...stems]
    // The longest stem comes first, so that "hash graph" is tried before "hash".
    .sort((a, b) => b.length - a.length)
    .map((stem) =>
      stem
        .replaceAll(/[^\w -]/g, '\\$&')
        .replace(/^[a-z]/, (first) => `[${first}${first.toUpperCase()}]`)
        .replaceAll(' ', '\\s'),
    );
  return new RegExp(`(?<![\\w-])(?:${choice.join('|')})(?:e?s)?(?![\\w-])`, 'g');
};

/** An element whose text gets no link, any other tag, or text. */
const PIECE = /<(a|code|figure|h\d|summary|th)\b.*?<\/\1>|<[^>]*>|[^<]+/gs;
const LINK_TO_TERM = /^<a href="[^"]*\/glossary\.html#(.+?)">(.*)<\/a>$/s;
const ARTICLE = /\b(?:an?|the)\s$/i;

/** Returns the HTML of a page, with what `mark` returns in the place of its terms. */
export type TermMarker = (
  page: { readonly path: string; readonly html: string },
  mark: (words: string, term: Term) => string,
) => string;

/**
 * Marks each link to a term, and the first use of a term in each section. A wrong explanation is worse than none, so an
 * ambiguous term is marked only in its own chapter and that chapter's lab: once, after an article.
 */
export const createTermMarker = (terms: readonly Term[]): TermMarker => {
  const meanings = new Map<string, Term[]>();
  for (const term of terms) {
    for (const form of spellingsOf(term)) meanings.getOrInsert(form, []).push(term);
  }
  const pattern = patternOf(terms);

  return ({ path, html }, mark) => {
    const chapter = allLabs().find(({ name }) => path.startsWith(`labs/${name}/`))?.chapter;
    const isMeant = (term: Term, before: string): boolean =>
      !isAmbiguous(term) || ([path, chapter].includes(term.path) && ARTICLE.test(before));
    let marked: Term[] = [];
    return html.replaceAll(PIECE, (piece) => {
      if (piece.startsWith('<h2')) marked = marked.filter(isAmbiguous);
      if (piece.startsWith('<')) {
        const [, id, words = ''] = LINK_TO_TERM.exec(piece) ?? [];
        const linked = id && terms.find((term) => term.id === id);
        return linked ? mark(words, linked) : piece;
      }
      return piece.replaceAll(pattern, (words: string, start: number) => {
        const term = meanings
          .get(words.replaceAll('\n', ' '))
          ?.find((each) => isMeant(each, piece.slice(0, start)));
        if (!term || marked.includes(term)) return words;
        marked.push(term);
        return mark(words, term);
      });
    });
  };
};
