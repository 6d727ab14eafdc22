/** The options of `npm run swarm` that write the telemetry of a run to a file. */
import type { OptionSpec } from '../../../terminal/words.ts';

export const telemetryWords: OptionSpec = {
  metrics: {
    value: 'FILE',
    summary: 'writes the metrics of the run, in the text format of Prometheus',
    mayBeValue: true,
  },
  otlp: {
    value: 'FILE',
    summary: 'writes the spans and events of the run, as OTLP in JSON',
    mayBeValue: true,
  },
  page: {
    value: 'FILE',
    summary: 'writes an HTML page with all metrics, spans and events',
    mayBeValue: true,
  },
};
