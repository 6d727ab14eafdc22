/** Renders the telemetry of a swarm run as one HTML page. The page has no script, and loads no other file. */
import type { Distribution } from '#contracts/telemetry.ts';
import type {
  RecordedEvent,
  RecordedMetric,
  Recording,
  Total,
} from '#reference/swarm/telemetry/recorder.ts';
import { EVENTS, SPANS, type SwarmEvent } from '#reference/swarm/telemetry/signals.ts';
import { commandsHere } from '../../../terminal/commands-here.ts';
import { grouped, percent } from '../chart.ts';
import { escapeXml } from '../svg.ts';

export interface Heading {
  readonly title: string;
  /** The result of the run in words. */
  readonly reason: string;
  /** The command that replays the run. */
  readonly command: string;
}

/** The most events of one name that the page lists. */
const LISTED_MAX = 12;

const STYLE = `
:root { color-scheme: light dark; --faint: #8884; --bar: #3b82d6; }
body { font: 15px/1.4 system-ui, sans-serif; max-width: 70rem; margin: auto; padding: 1rem; }
h1 { font-size: 1.3rem; } h2 { font-size: 1.15rem; margin-top: 2rem; } h3 { font-size: 1rem; margin: 0; }
p, small code { overflow-wrap: anywhere; } small { display: block; opacity: 0.75; }
.panels { display: grid; gap: 0.75rem; grid-template-columns: repeat(auto-fill, minmax(min(20rem, 100%), 1fr)); }
section { border: 1px solid var(--faint); border-radius: 6px; padding: 0.75rem; overflow-x: auto; }
table { width: 100%; border-collapse: collapse; margin-top: 0.5rem; font-variant-numeric: tabular-nums; }
th, td { text-align: left; padding: 0.15rem 0.5rem 0.15rem 0; } th[scope] { font-weight: normal; }
.number { text-align: right; white-space: nowrap; } .figure { font-size: 1.8rem; margin: 0.3rem 0 0; }
.bar { width: 30%; } .bar div { height: 0.8rem; background: var(--bar); }
svg { display: block; width: 100%; height: 9rem; fill: var(--bar); border-block: 1px solid var(--faint); }
.axis { display: flex; justify-content: space-between; gap: 1rem; }`;

const panel = (heading: string, name: string, body: string): string =>
  `<section><h3>${heading}</h3><small><code>${name}</code></small>${body}</section>`;

/** `label` is HTML. */
type Bar = readonly [label: string, value: number];

const bars = (rows: readonly Bar[], show: (value: number) => string = grouped): string => {
  const largest = Math.max(...rows.map(([, value]) => value)) || 1;
  const rowOf = ([label, value]: Bar): string =>
    `<tr><th scope="row">${label}</th><td class="number">${show(value)}</td>` +
    `<td class="bar"><div style="width:${((100 * value) / largest).toFixed(1)}%"></div></td></tr>`;
  return `<table>${rows.map(rowOf).join('')}</table>`;
};

/** The buckets from the first to the last one with a value. All measured values are whole numbers. */
const bucketsOf = ({ bounds, counts }: Distribution): Bar[] =>
  counts
    .map((count, bucket): Bar => {
      const [from, to] = [(bounds[bucket - 1] ?? -1) + 1, bounds[bucket]];
      if (to === undefined) return [`${from} or more`, count];
      return [from === to ? `${to}` : `${from} to ${to}`, count];
    })
    .slice(
      counts.findIndex((count) => count > 0),
      counts.findLastIndex((count) => count > 0) + 1,
    );

const chartOf = (metric: RecordedMetric): string => {
  if (metric.instrument === 'histogram') return bars(bucketsOf(metric.distributions.get('')!));
  const [value = 0] = metric.values.values();
  const isSingle =
    metric.label === undefined || (metric.label === 'phase' && !metric.values.has('committee'));
  if (isSingle) {
    return `<p class="figure">${escapeXml(metric.unit === '1' ? percent(value) : grouped(value))}</p>`;
  }
  return bars(
    [...metric.values].map(([label, each]) => [`${metric.label}: ${escapeXml(label)}`, each]),
  );
};

const partOf = (shown: number, { count }: Total): string =>
  shown < count ? `<small>These are the first ${grouped(shown)} of ${grouped(count)}.</small>` : '';

/** A column for each round of one phase. */
const columnsOf = (phase: string, rounds: readonly RecordedEvent[]): string => {
  const shares = rounds.map(
    ({ attributes }) => Number(attributes['informed']) / Number(attributes['correct']),
  );
  const width = shares.length > 100 ? 1 : 0.9;
  const columns = shares.map(
    (share, at) => `<rect x="${at}" y="${(1 - share).toFixed(4)}" width="${width}" height="1"/>`,
  );
  const end = (at: number): string =>
    `<span>round ${at + 1}: ${escapeXml(percent(shares[at]!))}</span>`;
  return (
    `<p>In the ${escapeXml(phase)}, from 0 to 100 %:</p>` +
    `<svg viewBox="0 0 ${shares.length} 1" preserveAspectRatio="none" role="img" aria-label="informed agents after each round">${columns.join('')}</svg>` +
    `<div class="axis">${end(0)}${end(shares.length - 1)}</div>`
  );
};

const progressPanel = ({ events, eventTotals }: Recording): string => {
  const name = 'swarm.round.completed';
  const total = eventTotals.get(name);
  if (!total) return '';
  const rounds = events.filter((event) => event.name === name);
  const charts = [...new Set(rounds.map(({ attributes }) => attributes['phase']))].map((phase) =>
    columnsOf(
      String(phase),
      rounds.filter(({ attributes }) => attributes['phase'] === phase),
    ),
  );
  const heading = 'Share of the correct agents that are informed after each round.';
  return panel(heading, name, charts.join('') + partOf(rounds.length, total));
};

const eventPanel = ({ events }: Recording, name: SwarmEvent, total: Total): string => {
  const listed = events.filter((event) => event.name === name).slice(0, LISTED_MAX);
  const rowOf = (tag: string, cells: readonly (string | number | boolean)[]): string =>
    `<tr>${cells.map((cell) => `<${tag}>${escapeXml(String(cell))}</${tag}>`).join('')}</tr>`;
  const rows = [
    rowOf('th', Object.keys(listed[0]!.attributes)),
    ...listed.map(({ attributes }) => rowOf('td', Object.values(attributes))),
  ];
  return panel(
    EVENTS[name],
    name,
    `<table>${rows.join('')}</table>${partOf(listed.length, total)}`,
  );
};

const timeChart = ({ spanTotals }: Recording): string =>
  bars(
    [...spanTotals]
      .sort(([, left], [, right]) => right.selfMs - left.selfMs)
      .map(([name, { count, selfMs }]) => [
        `<code>${name}</code> × ${grouped(count).replaceAll(' ', '&nbsp;')}<small>${SPANS[name]}</small>`,
        selfMs,
      ]),
    (ms) => `${ms < 10 ? ms.toFixed(1) : grouped(ms)} ms`,
  );

export const pageOf = ({ title, reason, command }: Heading, recording: Recording): string =>
  [
    '<!doctype html>',
    '<html lang="en">',
    '<meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<title>${escapeXml(title)}</title>`,
    `<style>${STYLE}</style>`,
    `<h1>${escapeXml(title)}</h1>`,
    `<p>${escapeXml(reason)}</p>`,
    `<p><code>${escapeXml(commandsHere(command))}</code></p>`,
    progressPanel(recording),
    '<h2>Metrics</h2><div class="panels">',
    ...recording.metrics.map((metric) => panel(metric.brief, metric.name, chartOf(metric))),
    '</div><h2>Events</h2><div class="panels">',
    ...[...recording.eventTotals].map(([name, total]) => eventPanel(recording, name, total)),
    '</div><h2>Spans</h2>',
    '<p>The real time of the simulation in all spans of each name, without the spans inside them.</p>',
    `<section>${timeChart(recording)}</section>`,
    '</html>',
    '',
  ].join('\n');
