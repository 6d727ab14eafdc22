/**
 * Prints the events of `node start` and `node watch` for people, one line each. A disconnection is printed only if it
 * lasts.
 */
import { eventLine, type EventView } from '#reference/operations/events.ts';
import { allPrintable, timeNow } from '#reference/terminal/text.ts';

/** If a peer is linked again within this time, its owner has only changed the network, and nothing is printed. */
const LOST_MS = 2_000;

/** The line for an event. An unknown event, from a newer node, is shown with its name and fields. */
const lineOf = (event: EventView): string => {
  const { event: name, ...facts } = event;
  const words = Object.entries(facts).map(
    ([key, value]) => `${key} ${typeof value === 'string' ? value : JSON.stringify(value)}`,
  );
  return eventLine(event) ?? [name, ...words].join(' ');
};

/** Prints each event, or the `news` about it in its place. A line that waits does not keep the process alive. */
export const createPrinter = (
  print: (line: string) => void,
): ((event: EventView, news?: string) => void) => {
  /** Links that have ended just now, by peer. */
  const lost = new Map<string, NodeJS.Timeout>();
  return (event, news) => {
    // Every record is printed when it is delivered, so a merge is printed only if something went wrong.
    if (event.event === 'merged' && !event.hasIssues) return;
    const line = `${timeNow()} ${news ?? lineOf(allPrintable(event))}`;
    if (event.event === 'disconnected') {
      clearTimeout(lost.get(event.peer));
      const later = (): void => {
        lost.delete(event.peer);
        print(line);
      };
      lost.set(event.peer, setTimeout(later, LOST_MS).unref());
    } else if (event.event === 'connected' && lost.has(event.peer)) {
      clearTimeout(lost.get(event.peer));
      lost.delete(event.peer);
    } else print(line);
  };
};
