/**
 * Hooks that measure which part of a drawing is in the browser's window, and how large it is. They measure when that
 * changes, not during rendering.
 */
import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';

/** A vertical range, in pixels from the top of the drawing. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Rows beyond the window are drawn too, and are drawn again only after scrolling by this many pixels. */
const STEP_PX = 400;

export const useSpan = (box: RefObject<HTMLElement | null>): Span => {
  const [span, setSpan] = useState<Span>({ from: -STEP_PX, to: 2_000 });
  useEffect(() => {
    const measure = (): void => {
      const top = -(box.current?.getBoundingClientRect().top ?? 0);
      const from = (Math.floor(top / STEP_PX) - 1) * STEP_PX;
      const to = (Math.ceil((top + innerHeight) / STEP_PX) + 1) * STEP_PX;
      setSpan((before) => (before.from === from && before.to === to ? before : { from, to }));
    };
    measure();
    addEventListener('scroll', measure, { passive: true });
    addEventListener('resize', measure);
    return () => {
      removeEventListener('scroll', measure);
      removeEventListener('resize', measure);
    };
  }, []);
  return span;
};

/** Whether a sticky element stands at the top of the window, above what it belongs to. */
export const useStuck = (box: RefObject<HTMLElement | null>): boolean => {
  const [isStuck, setStuck] = useState(false);
  useEffect(() => {
    const measure = (): void => setStuck((box.current?.getBoundingClientRect().top ?? 1) <= 0);
    measure();
    addEventListener('scroll', measure, { passive: true });
    return () => removeEventListener('scroll', measure);
  }, []);
  return isStuck;
};

/** The size of an element. It is zero until the element exists. */
export const useSize = (box: RefObject<HTMLElement | null>) => {
  const [size, setSize] = useState({ widthPx: 0, heightPx: 0 });
  const [element, setElement] = useState<HTMLElement | null>(null);
  // An element may be rendered later than the component around it.
  useLayoutEffect(() => setElement(box.current));
  useLayoutEffect(() => {
    if (!element) return;
    const measure = (): void => {
      const { offsetWidth: widthPx, offsetHeight: heightPx } = element;
      setSize((before) =>
        before.widthPx === widthPx && before.heightPx === heightPx ? before : { widthPx, heightPx },
      );
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [element]);
  return size;
};

/** Whether the page is being printed. */
export const usePrinting = (): boolean => {
  const [isPrinting, setPrinting] = useState(false);
  useLayoutEffect(() => {
    const [begin, end] = [() => setPrinting(true), () => setPrinting(false)];
    addEventListener('beforeprint', begin);
    addEventListener('afterprint', end);
    return () => {
      removeEventListener('beforeprint', begin);
      removeEventListener('afterprint', end);
    };
  }, []);
  return isPrinting;
};

/** How much of a long drawing is printed. */
const PRINTED_PX = 2_000;

/** The part of a drawing that is printed: all of it, or as much as fits around `middlePx`. */
export const printedSpan = (middlePx: number, heightPx: number): Span => {
  const from = Math.max(0, Math.min(middlePx - PRINTED_PX / 2, heightPx - PRINTED_PX));
  return { from, to: Math.min(heightPx, from + PRINTED_PX) };
};

/** How much larger letters are than usual: in a wide window the style sheet lets them grow, and the drawing follows. */
export const letterScale = (): number =>
  Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16 || 1;
