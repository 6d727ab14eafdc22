/** The book's page of search results. It updates them while the reader types into the search field of the header. */
import { render } from 'preact';
import { excerptOf, rank, type Entry } from './ranking.ts';

/** The script `search-index.js` defines this global. */
declare const searchIndex: { readonly book: readonly Entry[]; readonly api: readonly Entry[] };

const SHOWN_MAX = 20;

interface ListProps {
  readonly heading: string;
  readonly found: readonly Entry[];
  readonly query: string;
}

const List = ({ heading, found, query }: ListProps) =>
  found.length > 0 && (
    <>
      <h2>{heading}</h2>
      <ol class="found">
        {found.slice(0, SHOWN_MAX).map(({ url, page, title, text }) => {
          const [before, match, after] = excerptOf(text, query);
          const isSection = url.includes('#');
          return (
            <li key={url}>
              <a href={url}>{isSection ? title : page}</a> {isSection && <small>{page}</small>}
              <p>
                {before}
                <mark>{match}</mark>
                {after}
              </p>
            </li>
          );
        })}
      </ol>
      {found.length > SHOWN_MAX && (
        <p>
          These are the first {SHOWN_MAX} of {found.length}. Add a word to find others.
        </p>
      )}
    </>
  );

const statusOf = (query: string, count: number): string => {
  if (query.trim() === '') return 'Type a term, a command or a status into the field above.';
  if (count === 0) return `No section has “${query}”. Check the spelling, or try fewer words.`;
  return `${count} ${count === 1 ? 'section has' : 'sections have'} “${query}”.`;
};

const Results = ({ query }: { readonly query: string }) => {
  const [book, api] = [rank(searchIndex.book, query), rank(searchIndex.api, query)];
  return (
    <>
      <p role="status">{statusOf(query, book.length + api.length)}</p>
      <List heading="In the book" found={book} query={query} />
      <List heading="In the API" found={api} query={query} />
    </>
  );
};

/** Shows the results for the query in the address. */
export const startSearch = (field: HTMLInputElement, results: HTMLElement): void => {
  const show = (): void => render(<Results query={field.value} />, results);
  field.value = new URLSearchParams(location.search).get('q') ?? '';
  field.addEventListener('input', () => {
    show();
    history.replaceState(null, '', `?q=${encodeURIComponent(field.value)}`);
  });
  show();
  (results.querySelector('a') ?? field).focus();
};
