/**
 * A cooldown: a short time in which buttons ignore presses, so that a double tap or a held key acts only once.
 *
 * It does not depend on the layout, because it covers all buttons inside an element. Each ignored press starts it
 * again, so a series of presses has no effect, however long it is. Tab or a change of a field ends it at once, because
 * neither is a repeated press.
 */
import { useRef, useState } from 'preact/hooks';

/** The two taps of a slow double tap are up to a second apart. */
const COOLDOWN_MS = 1_200;

/** The cooldown of the buttons inside one element. */
export interface Cooldown {
  /** Whether the buttons ignore presses now. They should show that with `aria-disabled`. */
  readonly isActive: boolean;
  /** Starts the cooldown, or starts it again. */
  start(): void;
  /** The event handlers for the element that contains the buttons. */
  readonly handlers: {
    onPointerDownCapture(): void;
    onClickCapture(event: MouseEvent): void;
    onKeyDownCapture(event: KeyboardEvent): void;
    onInput(): void;
  };
}

/** Returns a cooldown that is not active. */
export const useCooldown = (): Cooldown => {
  const [isActive, setActive] = useState(false);
  /** The handlers read the timer, because a second click can come before the page is drawn again. */
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  /** A finger can go down during the cooldown, and come up after it. */
  const wasActiveAtPress = useRef(false);

  const end = (): void => {
    clearTimeout(timer.current);
    timer.current = undefined;
    setActive(false);
  };
  const start = (): void => {
    clearTimeout(timer.current);
    timer.current = setTimeout(end, COOLDOWN_MS);
    setActive(true);
  };

  /**
   * `detail` is 0 for a key, and 2 for the second click of a double click. A person can set the system's time for a
   * double click, and the delay before a held key repeats, to more than the cooldown.
   */
  const isRepeated = ({ detail }: MouseEvent): boolean =>
    timer.current !== undefined || detail > 1 || (detail === 1 && wasActiveAtPress.current);

  return {
    isActive,
    start,
    handlers: {
      onPointerDownCapture() {
        wasActiveAtPress.current = timer.current !== undefined;
      },
      // Enter in a field of a form also arrives here, as a click on the form's button.
      onClickCapture(event) {
        if (!(event.target as Element).closest('button') || !isRepeated(event)) return;
        event.preventDefault();
        event.stopPropagation();
        start();
      },
      onKeyDownCapture(event) {
        if (event.key === 'Tab') end();
        if (event.key === 'Enter' && event.repeat) event.preventDefault();
      },
      // A field must have stored its new value by then, in its own `onInput`, or the next drawing restores the old one.
      onInput: end,
    },
  };
};
