/** Shows the events of a run as a list in the workbench, with the first bad one marked. */
import type { JSX } from 'preact';
import type { TraceLine } from '../../../checkpoint.ts';
import type { SourceLine } from '../../../harness/grading/result.ts';
import { timesOf } from '../../../harness/verdict/times.ts';

interface TraceProps {
  readonly events: readonly TraceLine[];
  /** Shows one source line of an event. */
  readonly linkTo?: (source: SourceLine) => JSX.Element;
}

export const Trace = ({ events, linkTo }: TraceProps): JSX.Element => {
  const times = timesOf(events);
  return (
    <ol class="trace">
      {events.map(({ text, bad, printed, sources = [], mark = 'first bad event' }, index) => (
        <li key={index} data-verdict={bad ? 'fail' : undefined} data-printed={printed}>
          {times[index] && <span class="soft">{times[index]} </span>}
          {text} {linkTo && sources.map(linkTo)}
          {bad && <b>← {mark}</b>}
        </li>
      ))}
    </ol>
  );
};
