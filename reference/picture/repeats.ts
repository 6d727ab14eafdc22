/** The messages of a replicated log that only repeat an earlier one, as heartbeats do. Any number of them is one moment. */
import type { Recording } from './recording.ts';

export const REPEATS_SENTENCE = 'The same messages again. No server changes.';

/**
 * The places of messages that equal the last one in their direction since the last step, and have no new effect: their
 * receiver stays as it is, and sends only repeats itself. A message that was held back, or is at fault, is never one.
 */
export const repeatsIn = ({ replicas, events, finding }: Recording): ReadonlySet<number> => {
  const repeats = new Set<number>();
  if (!replicas) return repeats;
  const lastByWay = new Map<string, string>();
  /** The message to which a server is reacting. */
  let cause: number | undefined;
  let isBad = false;
  for (const [place, event] of events.entries()) {
    if (event.on === 'step') lastByWay.clear();
    if (event.on === 'step' || event.on === 'act' || event.on === 'hear') {
      cause = event.on === 'hear' ? event.of : undefined;
      isBad = place === finding?.about?.event;
    }
    if (event.on === 'hear' && (isBad || event.isCopy || event.reaction?.replica)) {
      repeats.delete(event.of);
    }
    if (event.on !== 'say') continue;
    const way = `${event.node} ${event.to}`;
    const message = `${event.said.text} ${event.fate}`;
    if (lastByWay.get(way) === message && !event.held && !isBad) repeats.add(place);
    else if (cause !== undefined) repeats.delete(cause);
    lastByWay.set(way, message);
  }
  return repeats;
};
