/** Draws the diagrams of a deck, gives each figure its place, and lets a sequence diagram grow message by message. */
import { MERMAID } from '../../../labs/harness/book/page/diagram-style.ts';

/** The script of mermaid runs before this one. */
declare const mermaid: {
  initialize(settings: object): void;
  render(id: string, code: string): Promise<{ readonly svg: string }>;
};

/** A slide scales a diagram to fit, so less space around the text makes the text larger. */
const SETTINGS = {
  ...MERMAID,
  startOnLoad: false,
  suppressErrorRendering: true,
  flowchart: { ...MERMAID.flowchart, rankSpacing: 30, padding: 8 },
  sequence: { ...MERMAID.sequence, mirrorActors: false, height: 30, boxMargin: 6, noteMargin: 6 },
};

/** A figure that is narrower than this, as width by height, stands beside the text and not below it. */
const WIDE_RATIO_MIN = 1.8;

/** Each message and each note becomes a step. Mermaid numbers them `i0`, `i1` and so on, and puts a label before its arrow. */
const stepThrough = (diagram: SVGSVGElement): void => {
  const numberOf = (part: Element): number => Number(part.getAttribute('data-id')!.slice(1));
  const parts = [...diagram.querySelectorAll('[data-et=message], [data-et=note]')];
  for (const part of parts.sort((a, b) => numberOf(a) - numberOf(b))) {
    const step = document.createElementNS(diagram.namespaceURI, 'g');
    step.classList.add('fragment');
    while (part.previousElementSibling?.matches('.messageText')) {
      step.prepend(part.previousElementSibling);
    }
    step.append(part);
    diagram.append(step);
  }
};

const place = (figure: Element, width: number, height: number): void =>
  figure.classList.add('figure', width / height < WIDE_RATIO_MIN ? 'beside' : 'below');

const draw = async (figure: Element, index: number): Promise<void> => {
  try {
    figure.innerHTML = (await mermaid.render(`diagram-${index}`, figure.textContent)).svg;
  } catch (error) {
    figure.classList.add('undrawn');
    figure.textContent = (error as Error).message;
    return;
  }
  const diagram = figure.querySelector('svg')!;
  diagram.removeAttribute('style');
  place(figure, diagram.viewBox.baseVal.width, diagram.viewBox.baseVal.height);
  stepThrough(diagram);
};

/** Call it before reveal.js starts, which hides most slides, and counts their steps. */
export const prepareFigures = async (): Promise<void> => {
  mermaid.initialize(SETTINGS);
  for (const [index, figure] of [...document.querySelectorAll('.diagram')].entries()) {
    await draw(figure, index);
  }
  for (const picture of document.querySelectorAll<HTMLImageElement>('.step > p > img:only-child')) {
    // The build has reported a picture that is missing.
    await picture.decode().catch(() => {});
    place(picture.parentElement!, picture.naturalWidth, picture.naturalHeight);
  }
};
