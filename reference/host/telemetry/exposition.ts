/**
 * Exposes metrics in the data model of OpenTelemetry, and in the text format of Prometheus.
 *
 * `collect` is OpenTelemetry's MetricProducer, its interface for numbers that were counted elsewhere. Any of its
 * exporters can be fed from it. The SDK is loaded at the first request, because its 260 files cost 200 ms of processor
 * time, which an unmonitored node should not pay. It is loaded in pieces, so that no peer waits long for it.
 */
import type { Attributes, HrTime, ValueType } from '@opentelemetry/api';
import type { PrometheusSerializer } from '@opentelemetry/exporter-prometheus';
import type { Resource } from '@opentelemetry/resources';
import type * as sdk from '@opentelemetry/sdk-metrics';
import type { Distribution, Reading, Telemetry } from '#contracts/telemetry.ts';
import { counters, histograms, observed, type Instrument } from './instruments.ts';

/** The exposition format that every Prometheus reads. */
export const EXPOSITION_TYPE = 'text/plain; version=0.0.4; charset=utf-8';

export interface Exposition extends sdk.MetricProducer {
  /** All metrics in the text format of Prometheus. Concurrent calls share one result. */
  render(): Promise<string>;
}

/** A metric with its values, by the value of its label. */
export type Metric = Instrument & { readonly name: string } & (
    | { readonly instrument: 'counter' | 'gauge'; readonly values: ReadonlyMap<string, number> }
    | {
        readonly instrument: 'histogram';
        readonly distributions: ReadonlyMap<string, Distribution>;
      }
  );

interface Sdk {
  readonly types: typeof sdk;
  readonly double: ValueType;
  readonly resource: Resource;
  readonly serializer: PrometheusSerializer;
}

const pause = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

const loadSdk = async (attributes: Attributes): Promise<Sdk> => {
  const { ValueType } = await import('@opentelemetry/api');
  await pause();
  const { resourceFromAttributes } = await import('@opentelemetry/resources');
  await pause();
  const types = await import('@opentelemetry/sdk-metrics');
  await pause();
  const { PrometheusSerializer } = await import('@opentelemetry/exporter-prometheus');
  return {
    types,
    double: ValueType.DOUBLE,
    resource: resourceFromAttributes(attributes),
    // Time stamps are left out, because Prometheus adds its own. The scope is left out, because there is only one.
    serializer: new PrometheusSerializer(undefined, false, undefined, false, true),
  };
};

const hrTime = (ms: number): HrTime => [Math.floor(ms / 1_000), Math.round((ms % 1_000) * 1e6)];

/** The data points of one metric, one for each value of its label. */
const pointsOf = <From, To>(
  values: ReadonlyMap<string, From>,
  label: string | undefined,
  [startTime, endTime]: readonly [HrTime, HrTime],
  convert: (value: From) => To,
): sdk.DataPoint<To>[] =>
  [...values].map(([text, value]) => ({
    startTime,
    endTime,
    attributes: label === undefined ? {} : { [label]: text },
    value: convert(value),
  }));

/**
 * A counter without a label is reported as 0 before its first count, so that Prometheus can see it rise or stand still.
 */
const withZero = (values: ReadonlyMap<string, number>, { label }: Instrument) =>
  values.size === 0 && label === undefined ? new Map([['', 0]]) : values;

const histogramOf = ({ bounds, counts, count, sum }: Distribution) => ({
  buckets: { boundaries: [...bounds], counts: [...counts] },
  count,
  sum,
});

/** A reading of the metric store, with its description. */
const described = (reading: Reading): Metric => {
  if ('distributions' in reading) {
    return { ...histograms[reading.name], ...reading, instrument: 'histogram' };
  }
  if (Object.hasOwn(counters, reading.name)) {
    return {
      ...counters[reading.name as keyof typeof counters],
      ...reading,
      instrument: 'counter',
    };
  }
  return { ...observed[reading.name as keyof typeof observed], ...reading };
};

/** One metric in OpenTelemetry's data model. */
const metricOf = (
  { types, double }: Sdk,
  metric: Metric,
  times: readonly [HrTime, HrTime],
): sdk.MetricData => {
  const { name, unit, brief, label } = metric;
  const common = {
    descriptor: { name, unit, description: brief, valueType: double },
    aggregationTemporality: types.AggregationTemporality.CUMULATIVE,
  };
  if (metric.instrument === 'histogram') {
    return {
      ...common,
      dataPointType: types.DataPointType.HISTOGRAM,
      dataPoints: pointsOf(metric.distributions, label, times, histogramOf),
    };
  }
  const same = (value: number): number => value;
  if (metric.instrument === 'gauge') {
    return {
      ...common,
      dataPointType: types.DataPointType.GAUGE,
      dataPoints: pointsOf(metric.values, label, times, same),
    };
  }
  return {
    ...common,
    dataPointType: types.DataPointType.SUM,
    isMonotonic: true,
    dataPoints: pointsOf(withZero(metric.values, metric), label, times, same),
  };
};

/** The metrics of a node. */
export const createExposition = (telemetry: Telemetry, attributes: Attributes): Exposition =>
  exposeMetrics(() => telemetry.readings().map(described), attributes);

/** `attributes` say whose metrics these are, as OpenTelemetry's resource. */
export const exposeMetrics = (
  read: () => readonly Metric[],
  attributes: Attributes,
): Exposition => {
  const startTime = hrTime(Date.now());
  let loading: Promise<Sdk> | undefined;
  let rendering: Promise<string> | undefined;

  const collect = async (): Promise<sdk.CollectionResult> => {
    const loaded = await (loading ??= loadSdk(attributes));
    const times = [startTime, hrTime(Date.now())] as const;
    const metrics = read().map((metric) => metricOf(loaded, metric, times));
    const scope = { name: 'murmuration' };
    return {
      resourceMetrics: { resource: loaded.resource, scopeMetrics: [{ scope, metrics }] },
      errors: [],
    };
  };

  const renderOnce = async (): Promise<string> => {
    try {
      const { resourceMetrics } = await collect();
      return (await loading!).serializer.serialize(resourceMetrics);
    } finally {
      rendering = undefined;
    }
  };

  return { collect, render: () => (rendering ??= renderOnce()) };
};
