/** A hook for keyboard shortcuts that work anywhere on a page, except where somebody types or chooses from a menu. */
import { useLayoutEffect, useRef } from 'preact/hooks';

/** What a key does, by `KeyboardEvent.key`; letters in lower case. */
export type Keys = { readonly [key: string]: (() => void) | undefined };

const isTyping = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement &&
  (target.isContentEditable ||
    target.closest('textarea, select, input:not([type=range]), [role=menu], [role=listbox]') !==
      null);

export const useKeys = (keys: Keys): void => {
  const latest = useRef(keys);
  latest.current = keys;
  // `useEffect` would run after the first paint, and lose a key that comes before.
  useLayoutEffect(() => {
    const pressed = (event: KeyboardEvent): void => {
      const isOther = event.ctrlKey || event.metaKey || event.altKey || event.shiftKey;
      if (isOther || event.defaultPrevented || isTyping(event.target)) return;
      // An arrow key that is held down keeps moving through the run. Other keys do not repeat.
      if (event.repeat && !event.key.startsWith('Arrow')) return;
      const name = event.key.length === 1 ? event.key.toLowerCase() : event.key;
      const run = Object.hasOwn(latest.current, name) ? latest.current[name] : undefined;
      if (!run) return;
      event.preventDefault();
      run();
    };
    addEventListener('keydown', pressed);
    return () => removeEventListener('keydown', pressed);
  }, []);
};
