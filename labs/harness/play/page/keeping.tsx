/**
 * The button of the `play` page that saves the steps in one of the learner's files, and the box that then shows the
 * saved line.
 */
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Session, View } from '../session.ts';
import type { Beginning } from '../world.ts';

interface KeptProps {
  readonly kept: NonNullable<View['kept']>;
  readonly beginning: Beginning;
}

interface KeepingProps {
  readonly view: View;
  readonly session: Session;
  readonly beginning: Beginning;
  /** The text of the button. Without a label there is no button. */
  readonly label: string | undefined;
  /** Other buttons, which are shown before this one. */
  readonly children?: ComponentChildren;
}

const Kept = ({ kept: { file, line }, beginning: { commands, question } }: KeptProps) => {
  const box = useRef<HTMLDivElement>(null);
  // The button that had the focus is gone. A learner who has gone on to the editor stays there.
  useLayoutEffect(() => {
    if (document.hasFocus()) box.current!.focus();
  }, []);
  return (
    <div class="kept" ref={box} tabIndex={-1}>
      <p>
        <code>{file}</code> has this {question ? 'answer' : 'line'} now:
      </p>
      <pre>{line}</pre>
      {commands && (
        <p>
          <code>{commands.test}</code> plays it too.
        </p>
      )}
      {!commands && !question && <p>"Check" plays it too, and it is in your download.</p>}
    </div>
  );
};

export const Keeping = (props: KeepingProps): JSX.Element => {
  const { view, session, beginning, label, children } = props;
  return (
    <>
      <div class="buttons keeping">
        {children}
        {label !== undefined && !view.kept && (
          <button type="button" onClick={() => void session.keep()}>
            {label}
          </button>
        )}
      </div>
      {view.kept && <Kept kept={view.kept} beginning={beginning} />}
    </>
  );
};
