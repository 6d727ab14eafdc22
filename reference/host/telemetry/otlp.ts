/**
 * Converts spans to the JSON of OTLP, which an OpenTelemetry collector accepts at `/v1/traces` or reads from a file.
 * The format is the "JSON Protobuf Encoding" of OTLP 1.x: ids in hexadecimal, times as decimal strings.
 */
import { createHash } from 'node:crypto';
import type { Json } from '#contracts/identifiers.ts';
import type { Attributes, FinishedSpan } from '#contracts/telemetry.ts';

/** The span kinds of OTLP: 1 is `SPAN_KIND_INTERNAL`, and 2 is `SPAN_KIND_SERVER`. */
const KINDS: { readonly [name: string]: number } = { 'rpc.request': 2 };
const INTERNAL = 1;
const STATUS_ERROR = 2;

const valueOf = (value: Attributes[string]): Json => {
  if (typeof value === 'boolean') return { boolValue: value };
  if (typeof value === 'string') return { stringValue: value };
  return Number.isSafeInteger(value) ? { intValue: String(value) } : { doubleValue: value };
};

const attributesOf = (attributes: Attributes): Json =>
  Object.entries(attributes).map(([key, value]) => ({ key, value: valueOf(value) }));

/** Rounds to microseconds, because the kit's clocks are not more precise. */
const nanoseconds = (ms: number): string => String(BigInt(Math.round(ms * 1_000)) * 1_000n);

/** A finished span. A span without a parent begins a trace of its own. */
export interface TracedSpan extends Omit<FinishedSpan, 'name'> {
  readonly name: string;
  readonly parent?: TracedSpan | undefined;
  readonly events?: readonly SpanEvent[];
}

interface SpanEvent {
  readonly name: string;
  /** Milliseconds since 1970. */
  readonly at: number;
  readonly attributes: Attributes;
}

const eventOf = ({ name, at, attributes }: SpanEvent): Json => ({
  timeUnixNano: nanoseconds(at),
  name,
  attributes: attributesOf(attributes),
});

const rootOf = (span: TracedSpan): TracedSpan => (span.parent ? rootOf(span.parent) : span);

/** A span gets the same ids each time that it is exported, so that a collector keeps it once. */
const spanOf = (instance: string, span: TracedSpan): Json => {
  const { name, parent, beganAt, tookMs, attributes, events = [], failure } = span;
  const digestOf = (each: TracedSpan): string =>
    createHash('sha256').update(`${instance} ${each.beganAt} ${each.number}`).digest('hex');
  return {
    traceId: digestOf(rootOf(span)).slice(0, 32),
    spanId: digestOf(span).slice(32, 48),
    ...(parent ? { parentSpanId: digestOf(parent).slice(32, 48) } : {}),
    name,
    kind: KINDS[name] ?? INTERNAL,
    startTimeUnixNano: nanoseconds(beganAt),
    endTimeUnixNano: nanoseconds(beganAt + tookMs),
    attributes: attributesOf(attributes),
    ...(events.length > 0 ? { events: events.map(eventOf) } : {}),
    status: failure === undefined ? {} : { code: STATUS_ERROR, message: failure },
  };
};

/** Converts spans to one OTLP document. `instance` identifies their source, such as a node. */
export const otlpOf = (spans: readonly TracedSpan[], instance: string): Json => ({
  resourceSpans: [
    {
      resource: {
        attributes: attributesOf({
          'service.name': 'murmuration',
          'service.instance.id': instance,
        }),
      },
      scopeSpans: [
        { scope: { name: 'murmuration' }, spans: spans.map((span) => spanOf(instance, span)) },
      ],
    },
  ],
});
