/** A run of a world as a recording, for a picture of it. */
import type { Finding } from '#checkpoint';
import type { Event, Found, Recording } from '#reference/picture/recording.ts';
import { endOf } from '../world/steps.ts';
import { stepEventOf } from './describe-step.ts';
import type { Play, WorldRun } from './run.ts';

export { endOf };

const eventOf = (event: WorldRun['events'][number]): Event => {
  if (event.on === 'step') return { ...event, ...stepEventOf(event.step) };
  if (event.on !== 'state') return event;
  // Which entries a node holds can be read off what it delivered.
  const { held: _, ...state } = event.state;
  return { ...event, state };
};

/** The recording, without what was found about it. */
export const recordingOf = (
  run: WorldRun,
  { apart }: Pick<Play, 'apart'> = {},
): Omit<Recording, 'title' | 'finding'> => ({
  format: 'run/1',
  names: run.names,
  ...(apart && { apart }),
  written: run.written,
  events: run.events.map(eventOf),
  endMs: endOf(run),
});

/** What is wrong with a run, as a picture says it; `where` is the line to look at. */
export const foundIn = (
  { headline, saw, expected, because, about }: Finding,
  where: string,
): Found => ({ headline, saw, expected, because, where, ...(about && { about }) });
