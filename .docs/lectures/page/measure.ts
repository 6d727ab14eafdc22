/** Measures the slides of the open deck for `fit.ts`, and leaves its findings in the global variable `misfits`. */
import { overflowPxOf, textsIn, type ShownText } from './layout.ts';

/** The smallest font size that is allowed on a slide of 1280 by 720 pixels. */
const FONT_SIZE_MIN_PX = 20;

/** A page cannot look into a picture. So this lays out a copy of an SVG file, in the size of the picture. */
const textsInPicture = (picture: HTMLImageElement): ShownText[] => {
  const [, base64] = /^data:image\/svg\+xml;base64,(.*)/.exec(picture.src) ?? [];
  if (base64 === undefined) return [];
  const source = new TextDecoder().decode(Uint8Array.fromBase64(base64));
  const copy = new DOMParser().parseFromString(source, 'image/svg+xml').documentElement;
  if (!copy.hasAttribute('viewBox')) {
    copy.setAttribute('viewBox', `0 0 ${picture.naturalWidth} ${picture.naturalHeight}`);
  }
  copy.setAttribute('style', `width: ${picture.width}px; height: ${picture.height}px`);
  const host = document.body.appendChild(document.createElement('div'));
  host.attachShadow({ mode: 'open' }).append(copy);
  const texts = textsIn(copy);
  host.remove();
  return texts;
};

const misfitsOf = (slide: HTMLElement): string[] => {
  const overflowPx = overflowPxOf(slide);
  const texts = [...textsIn(slide), ...[...slide.querySelectorAll('img')].flatMap(textsInPicture)];
  const [smallest] = texts.sort((a, b) => a.sizePx - b.sizePx);
  const undrawn = slide.querySelector('.undrawn');
  return [
    undrawn && `a diagram cannot be drawn: ${undrawn.textContent}`,
    slide.querySelectorAll('.beside').length > 1 &&
      'two figures cover each other. Give each a slide',
    overflowPx > 0 && `the slide overflows by ${overflowPx} px. Shorten it, or split it`,
    smallest &&
      smallest.sizePx < FONT_SIZE_MIN_PX &&
      `"${smallest.text}" is ${Math.floor(smallest.sizePx)} px high, and a hall needs ${FONT_SIZE_MIN_PX}`,
  ].flatMap((misfit) => (misfit ? [`${slide.dataset['line']}: ${misfit}`] : []));
};

const slides = [...document.querySelectorAll<HTMLElement>('.slides > section')];
Object.assign(globalThis, { misfits: slides.flatMap(misfitsOf) });
