/** Measures how the text of a slide fits, and gives it the largest size that does. */

/** A text, as it is shown. */
export interface ShownText {
  readonly text: string;
  readonly sizePx: number;
  readonly box: DOMRect;
}

/** The sizes for the body of a slide. With the last one, code still has more than 20 pixels. */
const FONT_SIZES_PX = [40, 36, 32, 28];

/** Every text in the element. The size of a text in an SVG is scaled with its figure. */
export const textsIn = (root: Node): ShownText[] => {
  const texts: ShownText[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { textContent, parentElement: element } = walker.currentNode;
    const range = new Range();
    range.selectNodeContents(walker.currentNode);
    const [text, box] = [textContent!.trim(), range.getBoundingClientRect()];
    if (!element || text === '' || box.width === 0) continue;
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
    const scale = matrix ? Math.hypot(matrix.a, matrix.b) : 1;
    texts.push({ text, sizePx: scale * parseFloat(getComputedStyle(element).fontSize), box });
  }
  return texts;
};

/** How far the content reaches into the slide's margin, or into a figure beside the text. */
export const overflowPxOf = (slide: HTMLElement): number => {
  const { right, bottom } = slide.getBoundingClientRect();
  const { paddingRight, paddingBottom } = getComputedStyle(slide);
  const beyond = [...slide.querySelectorAll('h1, h2, .step > :not(.beside)')]
    .flatMap((block) => [block.getBoundingClientRect(), ...textsIn(block).map(({ box }) => box)])
    .flatMap((box) => [
      box.right - (right - parseFloat(paddingRight)),
      box.bottom - (bottom - parseFloat(paddingBottom)),
    ]);
  return Math.round(Math.max(0, ...beyond));
};

/** The fonts differ between computers, so the size is chosen when a deck opens, and before reveal.js scales it. */
export const fitText = (slide: HTMLElement): void => {
  slide.style.display = 'flex';
  // A figure needs the room more than its text does.
  for (const sizePx of FONT_SIZES_PX.slice(slide.querySelector('.figure') ? 2 : 0)) {
    slide.style.fontSize = `${sizePx}px`;
    if (overflowPxOf(slide) === 0) break;
  }
};
