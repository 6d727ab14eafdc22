/** The methods that report a node's telemetry: its counters, and the spans that time its operations. */
import * as z from 'zod';
import type { Json } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import type { Reading } from '#contracts/telemetry.ts';
import { otlpOf } from '#reference/host/telemetry/otlp.ts';
import { method, none, ok } from '../shared/method.ts';

/** The values of a metric as rows. The value of a label follows the name in braces, in the style of Prometheus. */
const rowsOf = (reading: Reading): (readonly [string, number])[] =>
  'distributions' in reading
    ? []
    : [...reading.values].map(([label, value]) => [
        label === '' ? reading.name : `${reading.name}{${label}}`,
        value,
      ]);

/** The current counters of the network and of gossip. */
const stats = (node: Node) =>
  ok({
    peers: node.peers().length,
    counters: Object.fromEntries(
      node.telemetry
        .readings()
        .filter(({ name }) => name.startsWith('icn_'))
        .flatMap(rowsOf),
    ),
  });

const spans = (node: Node, { otlp }: { readonly otlp: boolean }) => {
  const finished = node.telemetry.spans();
  if (otlp) return ok(otlpOf(finished, node.did) as { readonly resourceSpans: Json });
  return ok(
    finished.map(({ name, beganAt, tookMs, attributes, failure }) => ({
      name,
      beganAt,
      tookMs,
      attributes: { ...attributes },
      failure: failure ?? null,
    })),
  );
};

export const telemetryMethods = {
  'network.stats': method(
    'shows the counters of links, messages and bytes since the start',
    none,
    stats,
  ),
  'node.spans': method(
    'lists recent operations of each kind, with time, duration and result',
    z.strictObject({ otlp: z.boolean().default(false) }),
    spans,
  ),
};
