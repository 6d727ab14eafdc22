/** The script of every page of the book. The text and its links work without it. */
import { startDefinitions } from './definitions.ts';
import { drawDiagrams } from './diagrams.ts';
import { unfoldForPrint } from './print.ts';
import { startSearch } from './search.tsx';
// oxlint-disable-next-line import/no-unassigned-import -- the bundler makes a style sheet of it
import './book.css';
// oxlint-disable-next-line import/no-unassigned-import -- it comes last, so that its rules win
import './print.css';

/** Adds a "Copy" button to commands and programs. Their output has the language `text`, and gets no button. */
const addCopyButtons = (): void => {
  for (const block of document.querySelectorAll('article .listing pre:not([data-language=text])')) {
    const button = document.createElement('button');
    const label = (text: string) => (): void => void (button.textContent = text);
    button.textContent = 'Copy';
    button.addEventListener('blur', label('Copy'));
    button.addEventListener('click', () => {
      navigator.clipboard
        .writeText(block.textContent.trimEnd())
        .then(label('Copied'), label('Not copied'));
    });
    block.after(button);
  }
};

/** Scrolls the table of contents to the current page, and closes it when the reader leaves it. */
const startContents = (contents: HTMLElement): void => {
  const showPlace = (): void => {
    const here = contents.querySelector<HTMLElement>('[aria-current]');
    contents.scrollTop = (here?.offsetTop ?? 0) - contents.clientHeight / 3;
  };
  showPlace();
  contents.addEventListener('toggle', showPlace);
  contents.addEventListener('click', ({ target }) => {
    if (target instanceof HTMLAnchorElement) contents.hidePopover();
  });
  document.querySelector('main')!.addEventListener('focusin', () => contents.hidePopover());
};

const field = document.querySelector<HTMLInputElement>('.site input')!;
addEventListener('keydown', (event) => {
  if (
    event.key !== '/' ||
    (event.target as Element).matches('input, textarea, select, [contenteditable]')
  )
    return;
  event.preventDefault();
  // The workbench hides the header, and has a field of its own.
  for (const each of document.querySelectorAll<HTMLElement>('[role=search] input')) each.focus();
});
// The skip link must not change the URL's fragment, because the playground's page of predictions stores its current
// question there.
document.querySelector('.skip')!.addEventListener('click', (event) => {
  event.preventDefault();
  Object.assign(document.querySelector('main')!, { tabIndex: -1 }).focus();
});

const [results, contents] = ['_results', '_contents'].map((id) => document.getElementById(id));
if (results) startSearch(field, results);
if (contents) startContents(contents);
// Only a secure page has a clipboard.
if (isSecureContext) addCopyButtons();
startDefinitions();
unfoldForPrint();
drawDiagrams();
