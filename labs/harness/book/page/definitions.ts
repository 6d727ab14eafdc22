/** Shows the definition of a glossary term as a tooltip in the book: on hover, on keyboard focus, or after a tap. */

/** The least distance from the edge of the window. */
const MARGIN_PX = 8;
/**
 * The delay lets the pointer pass over a term without opening its definition, and move into a definition without
 * closing it.
 */
const DELAY_MS = 200;

let shown: HTMLElement | undefined;
let timer: number | undefined;

/** Hides the open definition, and shows that of `term` if there is a term. */
const show = (term: Element | null): void => {
  clearTimeout(timer);
  if (shown) shown.hidden = true;
  if (!term) return;
  shown = document.getElementById(term.getAttribute('aria-describedby')!)!;
  shown.hidden = false;
  const { left, top, bottom } = term.getBoundingClientRect();
  const { offsetWidth: width, offsetHeight: height } = shown;
  const leftMax = document.documentElement.clientWidth - width - MARGIN_PX;
  const fitsBelow = bottom + height + MARGIN_PX < innerHeight;
  shown.style.left = `${scrollX + Math.max(MARGIN_PX, Math.min(left, leftMax))}px`;
  shown.style.top = `${scrollY + (fitsBelow ? bottom + 4 : top - height - 4)}px`;
};

const follow = (target: Element): void => {
  if (!target.closest('.definition')) show(target.closest('.term'));
};

export const startDefinitions = (): void => {
  // The browser may scroll to the focus after this event.
  addEventListener('focusin', ({ target }) =>
    requestAnimationFrame(() => follow(target as Element)),
  );
  addEventListener('keydown', ({ key }) => key === 'Escape' && show(null));
  addEventListener('pointermove', ({ target, pointerType }) => {
    clearTimeout(timer);
    if (pointerType === 'mouse')
      timer = window.setTimeout(() => follow(target as Element), DELAY_MS);
  });
  document.body.addEventListener('click', (event) => {
    const target = event.target as Element;
    // A plain click stays on the page. Enter, whose `detail` is 0, opens the glossary.
    const isPlain = event.detail > 0 && !event.ctrlKey && !event.metaKey;
    if (isPlain && target.closest('.term')) event.preventDefault();
    follow(target);
  });
};
