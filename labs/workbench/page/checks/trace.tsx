/** Shows the events of a run as a list in the workbench, with the first bad one marked. */
import type { JSX } from 'preact';
import type { TraceLine } from '../../../checkpoint.ts';
import { timesOf } from '../../../harness/verdict/times.ts';

export const Trace = ({ events }: { readonly events: readonly TraceLine[] }): JSX.Element => {
  const times = timesOf(events);
  return (
    <ol class="trace">
      {events.map(({ text, bad, printed, mark = 'first bad event' }, index) => (
        <li key={index} data-verdict={bad ? 'fail' : undefined} data-printed={printed}>
          {times[index] && <span class="soft">{times[index]} </span>}
          {text} {bad && <b>← {mark}</b>}
        </li>
      ))}
    </ol>
  );
};
