/**
 * Finds the messages in a run of a replicated log that only repeat an earlier one, as heartbeats do. In the picture of
 * the run, any number of them becomes one moment.
 */
import type { Recording } from './recording.ts';

export const REPEATS_SENTENCE = 'The same messages again, and nothing changes.';

/**
 * The indices of messages that were sent before in the same step, and have no new effect: their receiver stays as it
 * is, and itself sends only repeats. A message that outlasts its step, or is part of the mistake, never counts as a
 * repeat.
 */
export const repeatsIn = ({ replicas, events, finding }: Recording): ReadonlySet<number> => {
  const repeats = new Set<number>();
  if (!replicas) return repeats;
  const sent = new Set<string>();
  let step = 0;
  /** The message to which a server is reacting. */
  let cause: number | undefined;
  let isNews = false;
  for (const [place, event] of events.entries()) {
    if (event.on === 'step') {
      [step, cause] = [place, undefined];
      sent.clear();
    }
    if (event.on === 'act' || event.on === 'hear') {
      cause = event.on === 'hear' ? event.of : undefined;
      isNews = place === finding?.about?.event || event.reaction?.replica !== undefined;
    }
    if ('of' in event && (event.of < step || (event.on === 'hear' && isNews)))
      repeats.delete(event.of);
    if (event.on === 'return' && cause !== undefined) repeats.delete(cause);
    if (event.on !== 'say') continue;
    const message = `${event.node} ${event.to} ${event.said.text}`;
    const isOver = event.fate === 'arrives' || event.fate === 'is lost';
    if (sent.has(message) && isOver && !isNews) repeats.add(place);
    else if (cause !== undefined) repeats.delete(cause);
    sent.add(message);
  }
  return repeats;
};
