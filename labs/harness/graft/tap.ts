/**
 * A tap is the part of a story that runs inside the node of yours. From outside, a story would miss many faults, because
 * the other layers repair them: gossip fetches a payment again that a wrong gate has dropped.
 */
import type { Parts } from '#checkpoint';
import type { NodeLayers } from '#contracts/layers.ts';
import { within, type Actor } from '#reference/commands/node-process.ts';

export interface Tap<Report = unknown> {
  /** Wraps the learner's functions, before the adapter of the lab gets them. */
  parts?(parts: Parts): Parts;
  /** Wraps some of the finished layers. */
  layers?(layers: NodeLayers): Partial<NodeLayers>;
  /** Carries out a command of the story, if it knows it. Returns what it has recorded, as JSON. */
  answer(command: string): Report;
}

/** Only for a node that hangs: what a story waits for takes milliseconds. */
export const EVENT_MS_MAX = 20_000;

/** The report of the tap, after this command. Ask one question at a time. */
export const askTap = <Report>(yours: Actor, command = 'report'): Promise<Report> =>
  yours.askProgram(command) as Promise<Report>;

/** The first report of the tap that shows `what`. */
export const waitForTap = <Report>(
  yours: Actor,
  what: string,
  isShown: (report: Report) => boolean,
): Promise<Report> =>
  within(what, EVENT_MS_MAX, async () => {
    const report = await askTap<Report>(yours);
    return isShown(report) ? report : undefined;
  });
