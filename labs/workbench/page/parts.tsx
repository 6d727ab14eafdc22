/**
 * Small parts that several panes of the workbench use: a hook and a placeholder for an asynchronous answer, a row of
 * tabs, and a dialog.
 */
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { messageOf } from '../../../reference/contracts/faults.ts';

export interface Answer<Value> {
  value?: Value | undefined;
  error?: string;
  retry(): void;
}

/** Asks again when an input changes, and never returns the answer for earlier inputs. */
export const useAnswer = <Value,>(
  ask: () => Promise<Value> | undefined,
  inputs: readonly unknown[],
): Answer<Value> => {
  const [attempt, setAttempt] = useState(0);
  const [, redraw] = useState({});
  const answer = useMemo(
    (): Answer<Value> => ({ retry: () => setAttempt(attempt + 1) }),
    [attempt, ...inputs],
  );
  useLayoutEffect(() => {
    void ask()
      ?.then(
        (value) => (answer.value = value),
        (error: unknown) => (answer.error = messageOf(error)),
      )
      .then(() => redraw({}));
  }, [answer]);
  return answer;
};

interface AwaitingProps {
  readonly answer: Answer<unknown>;
  readonly children: ComponentChildren;
}

/** Shows its children until the answer is there, or the reason why there is none. */
export const Awaiting = ({
  answer: { value, error, retry },
  children,
}: AwaitingProps): JSX.Element | null => {
  if (value !== undefined) return null;
  if (error === undefined) return <p class="soft">{children}</p>;
  return (
    <p role="alert">
      {error} <button onClick={retry}>Try again</button>
    </p>
  );
};

/** As the `ref` of an element, this gives it the focus when it appears. */
export const focus = (element: HTMLElement | null): void => element?.focus();

interface TabsProps<Name> {
  readonly label: string;
  readonly names: readonly Name[];
  readonly chosen: Name;
  choose(name: NoInfer<Name>): void;
  titleOf?(name: Name): string;
}

/** Scrolls the row to a tab when it becomes the chosen one. */
const reveal = (tab: HTMLElement | null): void => {
  const row = tab?.parentElement;
  if (row) row.scrollLeft += tab.getBoundingClientRect().right - row.getBoundingClientRect().right;
};

export const Tabs = <Name extends string>({
  label,
  names,
  chosen,
  choose,
  titleOf = String,
}: TabsProps<Name>): JSX.Element => (
  <div class="tabs" role="group" aria-label={label}>
    {names.map((name) => (
      <button
        key={name}
        ref={name === chosen ? reveal : null}
        aria-pressed={name === chosen}
        onClick={() => choose(name)}
      >
        {titleOf(name)}
      </button>
    ))}
  </div>
);

interface DialogProps {
  readonly title: string;
  readonly children: ComponentChildren;
  onClose(): void;
}

export const Dialog = ({ title, children, onClose }: DialogProps): JSX.Element => {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const element = dialog.current!;
    element.showModal();
    // Closing the dialog gives the focus back to the button that opened it.
    return () => element.close();
  }, []);
  return (
    <dialog ref={dialog} aria-label={title} onCancel={onClose}>
      <div class="row">
        <h2>{title}</h2>
        <button onClick={onClose}>Close</button>
      </div>
      {children}
    </dialog>
  );
};
