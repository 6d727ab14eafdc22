/**
 * The list of steps on the `play` page, and the choice between turns. A turn is one list of steps that the learner has
 * tried.
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { Choice } from '#reference/picture/page/view.tsx';
import type { Recording } from '#reference/picture/recording.ts';
import { stepRows } from '../guide.ts';
import type { Session, View } from '../session.ts';
import { firstDifference, turnOf } from '../turns.ts';

interface StepsProps {
  readonly view: View;
  readonly session: Session;
  /** The run that the steps have produced. */
  readonly recording: Recording;
  /** Whether the steps answer a question. */
  readonly isAnswer: boolean;
  /** Elements that are shown above the list. */
  readonly children: ComponentChildren;
  /** How many steps have begun at the moment that is chosen. */
  readonly begun: number;
  /** Chooses the moment after this number of steps. */
  readonly goTo: (steps: number) => void;
}

/**
 * The number of steps at which the hint disappears. By then the learner knows the page, and the list needs the room.
 */
const HINTED_MAX = 5;

export const Steps = (props: StepsProps) => {
  const { view, session, recording, isAnswer, children, begun, goTo } = props;
  const { turns, beside } = view;
  const turn = turnOf(turns);
  // Other code is compared only in the drawing, because it was played with the same steps.
  const differs = beside?.whose === view.whose ? firstDifference(turn, beside.turn) : undefined;
  const rows = stepRows(turn, recording, isAnswer);
  // Not every step has a row.
  const marked =
    differs === undefined ? undefined : rows.find(({ place }) => place >= differs)?.place;
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    // The list scrolls, and the page stays where it is.
    const step = list.current?.querySelector<HTMLElement>('[aria-current]');
    if (step) list.current!.scrollTop = step.offsetTop - list.current!.clientHeight / 2;
  }, [turn, begun]);
  return (
    <section class="turn">
      <h2>Steps</h2>
      {children}
      {turns.all.length > 1 && (
        <Choice
          label="Turns"
          options={turns.all.map((_, place) => `Turn ${place + 1}`)}
          chosen={turns.current}
          choose={(place) => void session.choose(place)}
        />
      )}
      <ol ref={list}>
        {rows.map(({ place, count, text }) => (
          <li key={place} data-later={place >= begun || undefined}>
            {place === marked && <p>Different from {beside!.label} from here on</p>}
            <button
              type="button"
              aria-current={place < begun && begun <= place + count ? 'step' : undefined}
              onClick={() => goTo(place + count)}
            >
              {text}
            </button>
            <button
              type="button"
              aria-label={`Remove: ${text}`}
              title="Remove this step"
              onClick={() => void session.leaveOut(place, count)}
            >
              ×
            </button>
          </li>
        ))}
      </ol>
      {turns.all.length === 1 && turn.length < HINTED_MAX && (
        <p class="hint">
          If you go back to a step and do something else, a second turn begins. The first one is
          kept.
        </p>
      )}
    </section>
  );
};
