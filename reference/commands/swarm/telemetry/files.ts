/** Writes the telemetry of a swarm run to the files that the user named. It uses the same encoders as the node. */
import { omittedOf, STORED_MAX, type Recorder } from '#reference/swarm/telemetry/recorder.ts';
import { exposeMetrics } from '#reference/host/telemetry/exposition.ts';
import { otlpOf } from '#reference/host/telemetry/otlp.ts';
import { printable } from '../../../terminal/printable.ts';
import type { ParsedArgs } from '../../../terminal/words.ts';
import { grouped } from '../chart.ts';
import type { Addition } from '../form.ts';
import { writeNamedFile, type OutputWord } from '../outputs.ts';
import { pageOf, type Heading } from './page.ts';

/** How a run ended. */
export interface RunEnding extends Heading {
  /** Every verdict except `converged` marks the span of the run as an error. */
  readonly verdict: string;
}

export const saveFiles = async (
  { values }: ParsedArgs,
  recorder: Recorder,
  ending: RunEnding,
): Promise<Addition> => {
  const { command, verdict, reason } = ending;
  const recording = recorder.finish(
    { command, verdict },
    verdict === 'converged' ? undefined : reason,
  );
  const { metrics, spans, events } = recording;
  const counts = {
    metrics: metrics.length,
    spans: spans.length,
    events: events.length,
    omittedSpans: omittedOf(recording.spanTotals),
    omittedEvents: omittedOf(recording.eventTotals),
  };
  const lines: string[] = [];
  const replaced: string[] = [];
  const write = (word: OutputWord, what: string, content: string): void => {
    replaced.push(...writeNamedFile(word, values.get(word)!, content));
    lines.push(`${what} in ${printable(values.get(word)!)}`);
  };

  if (values.has('metrics')) {
    const resource = { 'service.name': 'murmuration', 'service.instance.id': command };
    write(
      'metrics',
      `${metrics.length} metrics`,
      await exposeMetrics(() => metrics, resource).render(),
    );
  }
  if (values.has('otlp')) {
    const what = `${grouped(spans.length)} spans and ${grouped(events.length)} events`;
    write('otlp', what, `${JSON.stringify(otlpOf(spans, command))}\n`);
    if (counts.omittedSpans + counts.omittedEvents > 0) {
      lines.push(
        `  left out: ${grouped(counts.omittedSpans)} spans and ${grouped(counts.omittedEvents)} events; the file has at most ${grouped(STORED_MAX)} of each name`,
      );
    }
  }
  if (values.has('page')) write('page', 'page', pageOf(ending, recording));
  return { lines, fields: { telemetry: counts }, replaced };
};
