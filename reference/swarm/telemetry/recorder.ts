/**
 * Records the telemetry of one swarm run in memory. It stores only the first spans and events of each name, and no span
 * whose parent is left out. Metrics and totals cover the whole run.
 */
import type { Attributes, Distribution } from '#contracts/telemetry.ts';
import {
  COUNTERS,
  GAUGES,
  HISTOGRAMS,
  type SwarmEvent,
  type SwarmInstrument,
  type SwarmSpan,
  type SwarmTelemetry,
} from './signals.ts';

/** Spans or events of one name that are stored. */
export const STORED_MAX = 1_000;

/** The keys of the maps are the values of the label, or '' for a metric without a label. */
export type RecordedMetric = SwarmInstrument & { readonly name: string } & (
    | { readonly instrument: 'counter' | 'gauge'; readonly values: ReadonlyMap<string, number> }
    | {
        readonly instrument: 'histogram';
        readonly distributions: ReadonlyMap<string, Distribution>;
      }
  );

export interface RecordedEvent {
  readonly name: SwarmEvent;
  readonly at: number;
  readonly attributes: Attributes;
}

export interface RecordedSpan {
  readonly name: SwarmSpan;
  readonly number: number;
  readonly parent: RecordedSpan | undefined;
  readonly beganAt: number;
  tookMs: number;
  attributes: Attributes;
  failure: string | undefined;
  readonly events: RecordedEvent[];
}

/** How many spans or events of one name there were, and how many of them are stored. */
export interface Total {
  count: number;
  stored: number;
  /** The time of the spans, without the time of the spans inside them. It is 0 for events. */
  selfMs: number;
}

export interface Recording {
  /** The metrics that were reported. A figure that the engine does not have is missing, not 0. */
  readonly metrics: readonly RecordedMetric[];
  /** The spans in the order of their start, so `swarm.run` is first. */
  readonly spans: readonly RecordedSpan[];
  readonly events: readonly RecordedEvent[];
  readonly spanTotals: ReadonlyMap<SwarmSpan, Total>;
  readonly eventTotals: ReadonlyMap<SwarmEvent, Total>;
}

export interface Recorder extends SwarmTelemetry {
  /** Ends the span `swarm.run` with these attributes, and as an error if there is a `failure`. */
  finish(attributes: Attributes, failure: string | undefined): Recording;
}

/** How many spans or events were not stored. */
export const omittedOf = (totals: ReadonlyMap<string, Total>): number =>
  [...totals.values()].reduce((sum, { count, stored }) => sum + count - stored, 0);

const createMetrics = () => {
  const numbers = new Map<string, Map<string, number>>();
  const histograms = new Map<string, Distribution>();
  const valuesOf = (name: string) =>
    numbers.getOrInsertComputed(name, () => new Map<string, number>());

  const reporting: Pick<SwarmTelemetry, 'count' | 'gauge' | 'measure'> = {
    count(name, by, label = '') {
      const values = valuesOf(name);
      values.set(label, (values.get(label) ?? 0) + by);
    },
    gauge: (name, value, label = '') => void valuesOf(name).set(label, value),
    measure(name, value, times) {
      const { bounds } = HISTOGRAMS[name];
      const {
        counts = [0, ...bounds.map(() => 0)],
        count = 0,
        sum = 0,
      } = histograms.get(name) ?? {};
      const bucket = bounds.filter((bound) => bound < value).length;
      histograms.set(name, {
        bounds,
        counts: counts.with(bucket, counts[bucket]! + times),
        count: count + times,
        sum: sum + value * times,
      });
    },
  };

  const read = (
    instruments: Record<string, SwarmInstrument>,
    instrument: RecordedMetric['instrument'],
  ) =>
    Object.entries(instruments).flatMap(([name, about]): RecordedMetric[] => {
      if (instrument === 'histogram') {
        const found = histograms.get(name);
        return found ? [{ ...about, name, instrument, distributions: new Map([['', found]]) }] : [];
      }
      const values = numbers.get(name);
      return values ? [{ ...about, name, instrument, values }] : [];
    });

  return {
    reporting,
    all: () => [
      ...read(GAUGES, 'gauge'),
      ...read(COUNTERS, 'counter'),
      ...read(HISTOGRAMS, 'histogram'),
    ],
  };
};

const noTotal = (): Total => ({ count: 0, stored: 0, selfMs: 0 });

/** Starts the span `swarm.run`. `now` returns milliseconds since 1970, and never goes back. */
export const createRecorder = (now: () => number): Recorder => {
  const metrics = createMetrics();
  const spans: RecordedSpan[] = [];
  const events: RecordedEvent[] = [];
  const spanTotals = new Map<SwarmSpan, Total>();
  const eventTotals = new Map<SwarmEvent, Total>();
  /** The open spans, the innermost last. `stored` is undefined for a span that is left out. */
  const open: { readonly stored: RecordedSpan | undefined; innerMs: number }[] = [];

  const span: SwarmTelemetry['span'] = (name, attributes = {}) => {
    const total = spanTotals.getOrInsertComputed(name, noTotal);
    const outer = open.at(-1);
    const parent = outer?.stored;
    const beganAt = now();
    const isStored = total.stored < STORED_MAX && (outer === undefined || parent !== undefined);
    const stored: RecordedSpan | undefined = isStored
      ? {
          name,
          number: spans.length,
          parent,
          beganAt,
          tookMs: 0,
          attributes,
          failure: undefined,
          events: [],
        }
      : undefined;
    total.count++;
    if (stored) {
      total.stored++;
      spans.push(stored);
    }
    open.push({ stored, innerMs: 0 });
    return () => {
      const tookMs = now() - beganAt;
      total.selfMs += tookMs - open.pop()!.innerMs;
      if (outer) outer.innerMs += tookMs;
      if (stored) stored.tookMs = tookMs;
    };
  };

  const endRun = span('swarm.run');

  return {
    ...metrics.reporting,
    span,
    event(name, attributes) {
      const total = eventTotals.getOrInsertComputed(name, noTotal);
      total.count++;
      if (total.stored === STORED_MAX) return;
      total.stored++;
      const event = { name, at: now(), attributes };
      events.push(event);
      open.findLast(({ stored }) => stored)!.stored!.events.push(event);
    },
    finish(attributes, failure) {
      endRun();
      const run = spans[0]!;
      run.failure = failure;
      run.attributes = {
        ...attributes,
        'omitted.spans': omittedOf(spanTotals),
        'omitted.events': omittedOf(eventTotals),
      };
      return { metrics: metrics.all(), spans, events, spanTotals, eventTotals };
    },
  };
};
