/**
 * The list of waiting messages in the footer of the `play` page. The drawing shows each message where it was sent, and
 * that place soon scrolls out of view.
 */
import { Buttons, useKeys } from '#reference/picture/page/view.tsx';
import { messageOf } from '../decisions.ts';
import type { Letter } from '../letters.ts';
import type { Deciding, DecisionButton } from './deciding.ts';

interface TrayProps extends Deciding {
  readonly waiting: readonly Letter[];
  readonly decisions: readonly DecisionButton[];
}

/**
 * Returns the label of a message. For a learner's own message, such as `query {id: 3}`, there is room only for the
 * type.
 */
const labelOf = ({ said: { type, label } }: Letter): string | undefined =>
  label?.startsWith(`${type} {`) ? type : label;

/** Scrolls the list to a message when it becomes the marked one. The page stays where it is. */
const reveal = (button: HTMLElement | null): void =>
  button?.parentElement?.scrollTo({ left: button.offsetLeft - 40, top: button.offsetTop - 4 });

export const Tray = ({ waiting, decisions, marked, pick, actionsOf }: TrayProps) => {
  const pickNext = (): void =>
    marked && pick(waiting[(waiting.indexOf(marked) + 1) % waiting.length]!);
  useKeys({ n: pickNext });
  const actions = marked ? actionsOf(marked.event) : [];
  const idle = decisions.map(([, label]) => ({ label, off: true, run() {} }));
  const next = { label: 'Next', key: 'n', off: waiting.length < 2 };
  return (
    <section class="line tray" aria-label="Messages that wait">
      <div class="letters">
        {waiting.length === 0 && <span class="hint">No message waits.</span>}
        {waiting.map((letter) => (
          <button
            type="button"
            key={letter.event}
            ref={letter === marked ? reveal : null}
            title={`${messageOf(letter)} to ${letter.to}`}
            aria-pressed={letter === marked}
            onClick={() => pick(letter)}
          >
            <b>
              {letter.from} → {letter.to}
            </b>{' '}
            {labelOf(letter)}
          </button>
        ))}
      </div>
      <Buttons actions={[{ ...next, run: pickNext }, ...(actions.length > 0 ? actions : idle)]} />
      <p class="spoken" role="status">
        {marked && `Next to decide: ${messageOf(marked)} to ${marked.to}`}
      </p>
    </section>
  );
};
