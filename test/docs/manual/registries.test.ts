/**
 * The metrics in both files `registry.yaml` are generated from the TypeScript tables. After a change of a table,
 * `UPDATE_MANUAL=1` writes them again. The pages are made from these files, so they follow in a second run.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  counters,
  histograms,
  observed,
  type Instrument,
} from '#reference/host/telemetry/instruments.ts';
import { COUNTERS, GAUGES, HISTOGRAMS } from '#reference/swarm/telemetry/signals.ts';
import { SWARM_TELEMETRY, TELEMETRY } from '#test/support/registry.ts';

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
    folder: TELEMETRY,
    metrics: [
      ...metricsOf('counter', counters),
      ...metricsOf('histogram', histograms),
      ...metricsOf('gauge', observed),
    ],
    attributes: (label: string) => `\n      - ref: ${label}\n        requirement_level: required`,
  },
  {
    of: 'a swarm',
    folder: SWARM_TELEMETRY,
    metrics: [
      ...metricsOf('gauge', GAUGES),
      ...metricsOf('counter', COUNTERS),
      ...metricsOf('histogram', HISTOGRAMS),
    ],
    attributes: (label: string) => ` [{ ref: ${label} }]`,
  },
])('the registry of $of has the metrics of the code', ({ folder, metrics, attributes }) => {
  const lines = metrics.flatMap(({ name, instrument, unit, brief, label }) => [
    `  - name: ${name}`,
    `    instrument: ${instrument}`,
    `    unit: ${quoted(unit)}`,
    `    brief: ${quoted(brief)}`,
    '    stability: development',
    ...(label === undefined ? [] : [`    attributes:${attributes(label)}`]),
  ]);
  const file = new URL('registry.yaml', folder);
  const text = readFileSync(file, 'utf8');
  expect(text).toMatch(METRICS);
  const made = text.replace(METRICS, () => `metrics:\n${lines.join('\n')}\n`);
  if (process.env['UPDATE_MANUAL'] !== undefined) writeFileSync(file, made);
  expect(readFileSync(file, 'utf8')).toBe(made);
});
