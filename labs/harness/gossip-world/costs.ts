/**
 * Measures the messages and the time that the nodes needed to agree in a simulated run of lab 07 (gossip sync). These
 * costs are for comparison, and do not decide a verdict.
 */
import type { WorldRun } from './run.ts';

export interface Costs {
  readonly messages: number;
  /** Entries sent to a node that had been sent them before. */
  readonly copies: number;
  /** The seconds from the last step that is not a wait until the last delivery of an entry. */
  readonly seconds: number;
}

export const costsOf = ({ events }: WorldRun): Costs => {
  const sent = new Set<string>();
  let messages = 0;
  let copies = 0;
  for (const event of events) {
    if (event.on !== 'say') continue;
    messages += 1;
    // A request names entries and sends none.
    if (event.said.type === 'request') continue;
    for (const entry of event.said.entries) {
      const copy = `${event.to} ${entry}`;
      if (sent.has(copy)) copies += 1;
      sent.add(copy);
    }
  }
  const begin = events.findLast(({ on, ...event }) => on === 'step' && !isWait(event));
  const end = events.findLast(({ on }) => on === 'deliver');
  const seconds = Math.max(0, (end?.atMs ?? 0) - (begin?.atMs ?? 0)) / 1_000;
  return { messages, copies, seconds };
};

const isWait = (event: object): boolean => 'step' in event && String(event.step).startsWith('wait');

/** The costs of several runs: messages and copies of all, and the longest time. */
export const sumOf = (runs: readonly WorldRun[]): Costs =>
  runs.map(costsOf).reduce(
    (left, right) => ({
      messages: left.messages + right.messages,
      copies: left.copies + right.copies,
      seconds: Math.max(left.seconds, right.seconds),
    }),
    { messages: 0, copies: 0, seconds: 0 },
  );

/** `last 3 schedules, this code: 412 messages, 31 entries sent again, agreed after 9 s` */
const lineOf = (whose: string, runs: readonly WorldRun[]): string => {
  const { messages, copies, seconds } = sumOf(runs);
  const again = `${copies} ${copies === 1 ? 'entry' : 'entries'} sent again`;
  const when = seconds < 0.5 ? 'at once' : `after ${Math.round(seconds)} s`;
  return `last ${runs.length} schedules, ${whose}: ${messages} messages, ${again}, agreed ${when}`;
};

/** What the last schedules cost, and what the same ones cost the reference: a line each. */
export const besideReference = (own: readonly WorldRun[], reference: readonly WorldRun[]): string =>
  `${lineOf('this code', own)}\n${lineOf('reference', reference)}`;
