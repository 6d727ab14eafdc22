/** Converts a simulated gossip run to a `Recording`, from which a picture of the run is drawn. */
import type { Finding } from '#checkpoint';
import type { Event, Found, Recording } from '#reference/picture/recording.ts';
import { endOf } from '../world/steps.ts';
import { stepEventOf } from './describe-step.ts';
import type { Play, WorldRun } from './run.ts';

export { endOf };

const eventOf = (event: WorldRun['events'][number]): Event => {
  if (event.on === 'step') return { ...event, ...stepEventOf(event.step) };
  if (event.on !== 'state') return event;
  // `held` is left out, because it follows from the entries that the node delivered.
  const { held: _, ...state } = event.state;
  return { ...event, state };
};

/** Returns the recording of a run, without a title or a finding. */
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

/** Converts a finding to the form that a picture shows. `where` is the source line to look at. */
export const foundIn = (
  { headline, saw, expected, because, about }: Finding,
  where: string,
): Found => ({ headline, saw, expected, because, where, ...(about && { about }) });
