/**
 * Draws a timeline on the page of a check: a row for each event, and in each lane a bar for as long as a state lasts.
 */
import type { Chip, Timeline } from '../../drawing.ts';
import { withBreaks } from './line-breaks.tsx';

type State = Chip | null | undefined;

const isOneBar = (above: State, below: State): boolean =>
  Boolean(above && below) &&
  above!.text === below!.text &&
  above!.tone === below!.tone &&
  !above!.isWrong === !below!.isWrong;

interface TimelineProps {
  readonly timeline: Timeline;
}

const Event = ({ timeline, index }: TimelineProps & { readonly index: number }) => {
  const { lanes, rows } = timeline;
  const { time, text, states, isBreak = false, wrong } = rows[index]!;
  return (
    <li data-break={isBreak || undefined} data-wrong={wrong !== undefined || undefined}>
      <p class="event">
        <small>{time}</small> <span>{withBreaks(text)}</span>
      </p>
      {states.map((state, lane) => {
        if (!state) return null;
        const isContinued = isOneBar(rows[index - 1]?.states[lane], state);
        return (
          <span
            key={lane}
            class="chip"
            style={{ '--place': lane + 2 }}
            data-tone={state.tone}
            data-wrong={state.isWrong || undefined}
            data-continued={isContinued || undefined}
            data-continues={isOneBar(state, rows[index + 1]?.states[lane]) || undefined}
          >
            {!isContinued && <span class="spoken">{lanes[lane]}: </span>}
            <span>{withBreaks(state.text)}</span>
          </span>
        );
      })}
      {wrong !== undefined && <p class="mistake">{wrong}</p>}
    </li>
  );
};

export const TimelineView = ({ timeline }: TimelineProps) => (
  <div
    class="timeline"
    data-crowded={timeline.lanes.length > 3 || undefined}
    style={{ '--lanes': Math.max(1, timeline.lanes.length) }}
  >
    <div class="lane-names" aria-hidden="true">
      {timeline.lanes.map((name, lane) => (
        <b key={lane} style={{ '--place': lane + 2 }}>
          {withBreaks(name)}
        </b>
      ))}
    </div>
    <ol>
      {timeline.rows.map((_, index) => (
        <Event key={index} timeline={timeline} index={index} />
      ))}
    </ol>
  </div>
);
