/**
 * Diagnoses a livelock of anti-entropy in lab 07 (gossip): two nodes keep exchanging digests, and each new pull cancels
 * the one that is being answered.
 */
import { linesOf } from './describe-event.ts';
import type { Unplaced } from './diagnosis.ts';
import { sendOf, type Event, type WorldRun } from './run.ts';
import { nonceText, TRACE_MAX } from './trace.ts';

/** The number of events at the end of an endless run that are taken as its loop. */
const LOOP = 200;

/** Finds the last answer in an endless run that a node dropped because it had already sent another pull. */
export const findLivelock = ({ events }: WorldRun): Omit<Unplaced, 'input'> | undefined => {
  const loop = events.slice(-LOOP);
  const arrival = loop.findLast(
    (event) => event.on === 'hear' && sendOf(events, event).said.type === 'pull-response',
  );
  if (arrival?.on !== 'hear' || loop.some(({ on }) => on === 'deliver')) return undefined;
  const answer = sendOf(events, arrival);
  const { node: peer, to: node, said } = answer;
  const sends = loop.slice(0, loop.indexOf(arrival)).filter((event) => event.on === 'say');
  const between = (from: string, to: string, type: string) =>
    sends.filter((send) => send.node === from && send.to === to && send.said.type === type);
  const pulls = between(node, peer, 'pull-request');
  const digests = [...between(peer, node, 'digest'), ...between(node, peer, 'digest')];
  const asked = pulls.find((pull) => pull.said.nonce === said.nonce);
  if (!asked || asked === pulls.at(-1) || digests.length === 0) return undefined;

  const shown = new Set<Event>([...pulls, ...digests, answer]);
  const lines = sends
    .slice(sends.indexOf(asked))
    .filter((send) => shown.has(send))
    .flatMap((send) => {
      const nonce = send.said.type === 'digest' ? '' : ` (nonce ${nonceText(send.said.nonce)})`;
      return linesOf([send]).map((line) => ({ ...line, text: line.text + nonce }));
    });
  const text = `${node} drops the answer with the nonce ${nonceText(said.nonce)}`;
  return {
    diagnosis: 'livelock',
    headline: `A livelock: ${node} and ${peer} send digests and pulls without end, and store nothing`,
    saw: `${node} pulls again before the answer comes, and then drops that answer`,
    expected: 'every exchange ends, also if each node lacks entries of the other',
    because:
      'a node that is behind and answers with a digest gets a digest back, and that starts its next pull',
    trace: [
      ...lines.slice(1 - TRACE_MAX),
      { atMs: arrival.atMs, text, bad: true, mark: 'repeats' },
    ],
  };
};
