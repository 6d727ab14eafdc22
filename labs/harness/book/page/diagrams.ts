/** Draws, in the reader's browser, the mermaid diagrams that the build of the book has left as code. */
import { MERMAID, withLeastWidth } from './diagram-style.ts';

/** The script `mermaid.js` defines this global. */
declare const mermaid: {
  initialize(settings: object): void;
  render(id: string, code: string): Promise<{ readonly svg: string }>;
};

let drawnCount = 0;

/**
 * Draws the diagrams of this page. Mermaid is large, so only a page that has such a diagram loads it, from the folder
 * of `book.js`.
 */
export const drawDiagrams = (): void => {
  const blocks = [...document.querySelectorAll('.diagram pre')];
  if (blocks.length === 0) return;
  const script = document.createElement('script');
  const book = document.querySelector<HTMLScriptElement>('script[src$="book.js"]')!;
  script.src = new URL('mermaid.js', book.src).href;
  script.addEventListener('load', () => {
    mermaid.initialize({ ...MERMAID, startOnLoad: false, suppressErrorRendering: true });
    for (const block of blocks) {
      mermaid.render(`_diagram-${drawnCount++}`, block.textContent).then(
        ({ svg }) => (block.outerHTML = withLeastWidth(svg)),
        (error: Error) => block.append(`\n\nThis diagram cannot be drawn. ${error.message}`),
      );
    }
  });
  document.head.append(script);
};
