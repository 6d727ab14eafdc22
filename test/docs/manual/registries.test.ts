/** The metrics in both files `registry.yaml` are generated from the TypeScript tables. */
import { expect, it } from 'vitest';
import {
  counters,
  histograms,
  observed,
  type Instrument,
} from '#reference/host/telemetry/instruments.ts';
import { COUNTERS, GAUGES, HISTOGRAMS } from '#reference/swarm/telemetry/signals.ts';
import { expectRecorded } from '#test/support/recorded.ts';
import { textOf } from '#test/support/text.ts';

interface Metric extends Instrument {
  readonly name: string;
  readonly instrument: string;
}

/** A row of the table may have an `instrument` of its own. */
const metricsOf = (instrument: string, table: { readonly [name: string]: Instrument }): Metric[] =>
  Object.entries(table).map(([name, row]) => ({ name, instrument, ...row }));

const quoted = (text: string): string => (text.includes("'") ? JSON.stringify(text) : `'${text}'`);

/** The key `metrics` with its indented lines. */
const METRICS = /^metrics:\n(?: .*\n)*/m;

it.each([
  {
    of: 'a node',
    file: 'reference/telemetry/registry.yaml',
    metrics: [
      ...metricsOf('counter', counters),
      ...metricsOf('histogram', histograms),
      ...metricsOf('gauge', observed),
    ],
    attributes: (label: string) => `\n      - ref: ${label}\n        requirement_level: required`,
  },
  {
    of: 'a swarm',
    file: 'reference/swarm/telemetry/registry.yaml',
    metrics: [
      ...metricsOf('gauge', GAUGES),
      ...metricsOf('counter', COUNTERS),
      ...metricsOf('histogram', HISTOGRAMS),
    ],
    attributes: (label: string) => ` [{ ref: ${label} }]`,
  },
])('the registry of $of has the metrics of the code', ({ file, metrics, attributes }) => {
  const lines = metrics.flatMap(({ name, instrument, unit, brief, label }) => [
    `  - name: ${name}`,
    `    instrument: ${instrument}`,
    `    unit: ${quoted(unit)}`,
    `    brief: ${quoted(brief)}`,
    '    stability: development',
    ...(label === undefined ? [] : [`    attributes:${attributes(label)}`]),
  ]);
  const text = textOf(file);
  expect(text).toMatch(METRICS);
  const made = text.replace(METRICS, () => `metrics:\n${lines.join('\n')}\n`);
  expectRecorded(file, made);
});
