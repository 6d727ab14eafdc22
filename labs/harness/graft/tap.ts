/**
 * Defines the tap. A graft runs the learner's layer in a real node, and tests it with a scenario (its story). The tap
 * is the part of a story that runs inside that node. From outside, a story would miss many faults, because the other
 * layers repair them. For example, gossip fetches a payment again that a wrong trust layer has dropped.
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

/** The timeout for an event. It matters only if a node hangs, because the events of a story take milliseconds. */
export const EVENT_MS_MAX = 20_000;

/** The report of the tap, after this command. Ask one question at a time. */
export const askTap = <Report>(yours: Actor, command = 'report'): Promise<Report> =>
  yours.askProgram(command) as Promise<Report>;

/** Polls the tap until `isShown` accepts a report, and returns that report. `what` names the awaited event. */
export const waitForTap = <Report>(
  yours: Actor,
  what: string,
  isShown: (report: Report) => boolean,
): Promise<Report> =>
  within(what, EVENT_MS_MAX, async () => {
    const report = await askTap<Report>(yours);
    return isShown(report) ? report : undefined;
  });
