/** The counted events that `status` prints: those about which the operator may have to do something. */
import type { NodeCount } from '#contracts/node.ts';
import { pairs } from '#reference/terminal/text.ts';

/** These occur in a healthy network, or the node repairs them by itself. */
const ROUTINE_EVENTS: ReadonlySet<string> = new Set<NodeCount>([
  'record_duplicate',
  'record_given_up',
  'record_behind',
  'gap_passed',
  'ancestors_missing',
  'response_unsolicited',
  'digest_repeated',
  'rate_exceeded',
  'topic_unknown',
  'request_not_permitted',
  'pull_deferred',
  'request_deferred',
  'message_before_hello',
  'hello_timed_out',
  'peer_silent',
  'frame_stalled',
  'send_dropped',
  'digest_base_unknown',
]);

export const counterLines = (counters: { readonly [event: string]: number }): readonly string[] => {
  const notable = Object.entries(counters).filter(([event]) => !ROUTINE_EVENTS.has(event));
  if (notable.length === 0) return [];
  return [
    'counted since the start, and explained in modules/manual/refusals.md:',
    ...pairs(Object.fromEntries(notable)).map((line) => `  ${line}`),
  ];
};
