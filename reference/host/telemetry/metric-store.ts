/**
 * The metric store of a node's telemetry: keeps counters, histograms and spans in memory, as plain values.
 *
 * A count is one addition in a map, and takes 0.1 us. A measurement takes 0.2 us and a span 2 us, while an entry costs
 * a node about 500 us. OpenTelemetry reads the store when the metrics are requested (`exposition.ts`).
 *
 * Memory is bounded. A metric keeps a limited number of label values, and adds up the rest as `other`. A label value
 * has a limited length. Only the newest spans of each name are kept.
 */
import {
  COUNTERS,
  HISTOGRAMS,
  OBSERVED,
  SPANS,
  type Counter,
  type Distribution,
  type FinishedSpan,
  type Histogram,
  type Observation,
  type Observed,
  type SpanName,
  type Telemetry,
} from '#contracts/telemetry.ts';
import { histograms } from './instruments.ts';

/** How many values of its label a metric keeps. Further values are added up as `other`. */
export const LABEL_VALUES_MAX = 64;
/** The maximum length of a label value. A longer value is truncated. */
export const LABEL_CHARACTERS_MAX = 128;
/** How many spans of each name are kept. */
export const SPANS_MAX = 64;

const OTHER = 'other';

interface MutableDistribution extends Distribution {
  readonly counts: number[];
  count: number;
  sum: number;
}

/** The name under which a value of a label is kept. */
const keyIn = (known: ReadonlyMap<string, unknown>, label: string): string => {
  const key = label.slice(0, LABEL_CHARACTERS_MAX);
  return known.has(key) || known.size < LABEL_VALUES_MAX ? key : OTHER;
};

const add = (values: Map<string, number>, label: string, by: number): void => {
  const key = keyIn(values, label);
  values.set(key, (values.get(key) ?? 0) + by);
};

/** Limits the labels of an observation: the largest values keep their label, and the rest are added up. */
const bounded = (observation: Observation): ReadonlyMap<string, number> => {
  if (typeof observation === 'number') return new Map([['', observation]]);
  const values = new Map<string, number>();
  const sorted = [...observation].sort(([, left], [, right]) => Math.abs(right) - Math.abs(left));
  for (const [label, value] of sorted) add(values, label, value);
  return values;
};

const emptyOf = (histogram: Histogram): MutableDistribution => {
  const { bounds } = histograms[histogram];
  return { bounds, counts: Array.from({ length: bounds.length + 1 }, () => 0), count: 0, sum: 0 };
};

/** The last spans of each name, in the order in which they ended. */
const createRing = () => {
  const kept = new Map<SpanName, FinishedSpan[]>(SPANS.map((name) => [name, []]));
  return {
    add(span: FinishedSpan): void {
      const ring = kept.get(span.name)!;
      ring.push(span);
      if (ring.length > SPANS_MAX) ring.shift();
    },
    all: (): FinishedSpan[] =>
      [...kept.values()]
        .flat()
        .sort((left, right) => left.beganAt - right.beganAt || left.number - right.number),
  };
};

export interface MetricStoreOptions {
  /** Returns the milliseconds since 1970, with a fraction. The result must never decrease. */
  readonly now: () => number;
}

export const createMetricStore = ({ now }: MetricStoreOptions): Telemetry => {
  const counts = new Map<Counter, Map<string, number>>(COUNTERS.map((name) => [name, new Map()]));
  const distributions = new Map<Histogram, Map<string, MutableDistribution>>(
    HISTOGRAMS.map((name) => [name, new Map()]),
  );
  const observers = new Map<Observed, () => Observation>();
  const ring = createRing();
  let spansEnded = 0;

  /** An observer that throws yields no values, so that the other metrics can still be read. */
  const observe = (read: () => Observation): ReadonlyMap<string, number> => {
    try {
      return bounded(read());
    } catch {
      return new Map();
    }
  };

  return {
    count: (counter, by = 1, label = '') => add(counts.get(counter)!, label, by),
    measure(histogram, value, label = '') {
      const known = distributions.get(histogram)!;
      const key = keyIn(known, label);
      const found = known.getOrInsertComputed(key, () => emptyOf(histogram));
      const above = found.bounds.findIndex((bound) => value <= bound);
      found.counts[above === -1 ? found.bounds.length : above]! += 1;
      found.count += 1;
      found.sum += value;
    },
    observe: (observed, read) => void observers.set(observed, read),
    span(name, attributes = {}) {
      const beganAt = now();
      let ended = false;
      return {
        end(more = {}, failure) {
          if (ended) return;
          ended = true;
          const tookMs = now() - beganAt;
          ring.add({
            name,
            number: ++spansEnded,
            beganAt,
            tookMs,
            attributes: { ...attributes, ...more },
            failure,
          });
        },
      };
    },

    readings: () => [
      ...[...counts].map(([name, values]) => ({ name, values })),
      ...[...distributions].map(([name, gathered]) => ({ name, distributions: gathered })),
      ...OBSERVED.map((name) => {
        const read = observers.get(name);
        return { name, values: read ? observe(read) : new Map<string, number>() };
      }),
    ],
    spans: () => ring.all(),
  };
};
