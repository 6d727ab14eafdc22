/** Starts the recording of a run, only if `metrics`, `otlp` or `page` is typed. */
import { accessSync, constants, existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { Fault, messageOf } from '#contracts/faults.ts';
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

/** Refuses files before the run, so that a long run is not lost. */
const checkFiles = ({ values }: ParsedArgs): void => {
  const svg = values.get('svg');
  const wordOf = new Map(svg === undefined ? [] : [[resolve(svg), 'svg']]);
  for (const word of [...Object.keys(telemetryWords), 'proof']) {
    const file = values.get(word);
    if (file === undefined) continue;
    const other = wordOf.get(resolve(file));
    if (other !== undefined) {
      throw new Fault(
        'usage',
        `"${other}" and "${word}" both name ${file}; give each its own file`,
      );
    }
    wordOf.set(resolve(file), word);
    try {
      accessSync(existsSync(file) ? file : dirname(file), constants.W_OK);
    } catch (error) {
      throw new Fault('store_failed', `${word}: ${file} cannot be written: ${messageOf(error)}`);
    }
  }
};

/** Starts to record a run, if the words ask for that. Throws Fault `usage` or `store_failed` for a wrong file. */
export const startObservation = async (args: ParsedArgs): Promise<Observation | undefined> => {
  checkFiles(args);
  if (!Object.keys(telemetryWords).some((word) => args.values.has(word))) return undefined;
  const { createRecorder } = await import('#reference/swarm/telemetry/recorder.ts');
  const { saveFiles } = await import('./files.ts');
  const telemetry = createRecorder(() => performance.timeOrigin + performance.now());
  return { telemetry, save: (ending) => saveFiles(args, telemetry, ending) };
};
