/**
 * The text field of the `play` page for typing steps in the syntax of a schedule, because many kinds of steps have no
 * button.
 */
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { useKeys } from '#reference/picture/page/view.tsx';
import type { Session } from '../session.ts';

interface StepFieldProps {
  readonly session: Session;
  /** The number of steps before the typed ones. */
  readonly from: number;
  readonly examples: string;
}

/** Reads steps as a schedule has them. Quotes and brackets are left out, so that an answer can be pasted. */
const stepsIn = (text: string): readonly string[] =>
  text
    .toLowerCase()
    .replace(/#.*/, '')
    .split(',')
    .flatMap((step) => step.match(/[^\s'"[\]]+/g)?.join(' ') ?? []);

export const StepField = ({ session, from, examples }: StepFieldProps): JSX.Element => {
  const field = useRef<HTMLInputElement>(null);
  useKeys({ t: () => field.current!.focus() });
  /** A text that is refused stays in the field, to be corrected. */
  const take = async (): Promise<void> => {
    const input = field.current!;
    const { value } = input;
    const steps = stepsIn(value);
    if (steps.length === 0) return;
    const { turns } = session.view();
    await session.act(from, ...steps);
    if (session.view().turns !== turns && input.value === value) input.value = '';
  };
  return (
    <div class="step-field">
      <div class="buttons">
        <input
          ref={field}
          aria-label="Type a step"
          aria-describedby="examples"
          aria-keyshortcuts="T"
          placeholder="Type a step (T)"
          autocapitalize="off"
          autocomplete="off"
          spellcheck={false}
          onKeyDown={({ key, currentTarget }) => {
            if (key === 'Enter') void take();
            if (key === 'Escape') currentTarget.blur();
          }}
        />
        <button type="button" onClick={() => void take()}>
          Add
        </button>
      </div>
      <p id="examples" class="hint">
        For example: {examples}
      </p>
    </div>
  );
};
