/** Starts to record the telemetry of a swarm run, only if `metrics`, `otlp` or `page` is typed. */
import type { SwarmTelemetry } from '#reference/swarm/telemetry/signals.ts';
import type { ParsedArgs } from '../../../terminal/words.ts';
import type { Addition } from '../form.ts';
import type { RunEnding } from './files.ts';
import { telemetryWords } from './words.ts';

export interface Observation {
  readonly telemetry: SwarmTelemetry;
  /** Ends the recording, and writes the files. Throws Fault `store_failed`. */
  save(ending: RunEnding): Promise<Addition>;
}

/** Starts to record a run, if the words ask for that. */
export const startObservation = async (args: ParsedArgs): Promise<Observation | undefined> => {
  if (!Object.keys(telemetryWords).some((word) => args.values.has(word))) return undefined;
  const { createRecorder } = await import('#reference/swarm/telemetry/recorder.ts');
  const { saveFiles } = await import('./files.ts');
  const telemetry = createRecorder(() => performance.timeOrigin + performance.now());
  return { telemetry, save: (ending) => saveFiles(args, telemetry, ending) };
};
