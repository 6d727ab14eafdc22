/**
 * Shows the hints of a check in the workbench, one more at each press of the button: first those about this failure,
 * then the general ones.
 */
import type { ComponentChildren, JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { ExplainedCheck } from '../../../harness/verdict/check.ts';
import { hintsForFailure } from '../../../harness/verdict/failure-hints.ts';
import type { BenchProps } from '../bench-context.ts';

interface HintsProps extends BenchProps {
  readonly check: ExplainedCheck;
  /** These buttons stand beside the one for hints. */
  readonly children: ComponentChildren;
}

export const Hints = ({
  bench: {
    site: { learner },
    lab,
    lesson,
  },
  check,
  children,
}: HintsProps): JSX.Element => {
  const { finding, help } = check;
  const id = finding?.explainedBy ?? check.id;
  const specific = hintsForFailure(lesson, id, { ...check, ...finding });
  const general = lesson.checks.find((each) => each.id === id)?.hints ?? [];
  const hints = help.some(({ kind }) => kind === 'hint')
    ? [...(specific?.hints ?? []), ...general]
    : [];
  const key = specific ? `${id} ${specific.key}` : id;
  const counts = learner.progressOf(lab).hints ?? {};
  const count = Math.min(counts[key] ?? 0, hints.length);
  const isLast = count === hints.length;
  const list = useRef<HTMLOListElement>(null);
  const showNext = (): void => {
    learner.note(lab, { hints: { ...counts, [key]: count + 1 } });
    requestAnimationFrame(() =>
      list.current?.lastElementChild?.scrollIntoView({ block: 'nearest' }),
    );
  };
  return (
    <>
      <p class="row actions">
        {children}
        {hints.length > 0 && (
          <button aria-disabled={isLast || undefined} onClick={showNext}>
            {isLast ? 'No more hints' : `Hint ${count + 1} of ${hints.length}`}
          </button>
        )}
      </p>
      <ol ref={list} class="hints" aria-live="polite">
        {hints.slice(0, count).map((hint) => (
          <li key={hint}>{hint}</li>
        ))}
      </ol>
    </>
  );
};
