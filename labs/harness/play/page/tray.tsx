/** The messages that wait, in the footer: the drawing has each where it was sent, which soon scrolls out of view. */
import { Buttons, type ButtonAction } from '#reference/picture/page/view.tsx';
import { messageOf } from '../decisions.ts';
import type { Letter } from '../letters.ts';

interface TrayProps {
  readonly waiting: readonly Letter[];
  /** The message that the buttons are about. */
  readonly meant: Letter | undefined;
  readonly pick: (letter: Letter) => void;
  readonly actions: readonly ButtonAction[];
}

/** Of a learner's own message, such as `query {id: 3}`, only the type has room. */
const labelOf = ({ said: { type, label } }: Letter): string | undefined =>
  label?.startsWith(`${type} {`) ? type : label;

export const Tray = ({ waiting, meant, pick, actions }: TrayProps) => (
  <section class="line tray" aria-label="Messages that wait">
    <div class="letters">
      {waiting.length === 0 && <span class="hint">No message waits.</span>}
      {waiting.map((letter) => (
        <button
          type="button"
          key={letter.event}
          title={`${messageOf(letter)} to ${letter.to}`}
          aria-pressed={letter === meant}
          onClick={() => pick(letter)}
        >
          <b>
            {letter.from} → {letter.to}
          </b>{' '}
          {labelOf(letter)}
        </button>
      ))}
    </div>
    <Buttons actions={actions} />
  </section>
);
