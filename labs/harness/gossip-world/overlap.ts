/**
 * Diagnoses overlapping pulls in lab 07 (gossip): a node gets the answer to an earlier pull while a later one to the
 * same peer is open.
 */
import type { Why } from './arrival.ts';
import type { Diagnosed } from './diagnosis.ts';
import { sendOf, type Entry, type Event, type WorldRun } from './run.ts';
import { nonceText } from './trace.ts';

/** The ways in which a pull can end too early, which an old answer would explain. */
const ENDINGS = new Set([
  'stopped-halfway',
  'forgets-its-question',
  'answer-not-taken',
  'drops-later-pieces',
]);

/** Whether an event is a pull of this node, or an answer to one. */
export const isPullOf =
  (node: string) =>
  (event: Event): boolean =>
    event.on === 'say' &&
    (event.said.type === 'pull-request'
      ? event.node === node
      : event.said.type === 'pull-response' && event.to === node);

/** Whether the node delivers an entry or pulls again because of the message that it receives at this index. */
const actsOn = (events: readonly Event[], index: number): boolean => {
  for (const event of events.slice(index + 1)) {
    if (event.on === 'hear' || event.on === 'timer' || event.on === 'step') break;
    if (event.on === 'deliver') return true;
    if (event.on === 'say' && event.said.type === 'pull-request') return true;
  }
  return false;
};

/** Returns a more exact reason why a pull ended too early, if the node has acted on the answer to an earlier one. */
export const whyAfterOldAnswer = (
  { events }: WorldRun,
  node: string,
  entry: Entry,
  why: Why,
): Pick<Diagnosed, 'diagnosis' | 'because' | 'about'> | undefined => {
  if (!why || !ENDINGS.has(why.diagnosis)) return undefined;
  const pulls: { readonly peer: string; readonly nonce: string | undefined }[] = [];
  const answered = new Set<string | undefined>();
  for (const [index, event] of events.entries()) {
    if (event.on === 'say' && event.node === node && event.said.type === 'pull-request') {
      pulls.push({ peer: event.to, nonce: event.said.nonce });
    }
    if (event.on !== 'hear' || event.node !== node) continue;
    const { node: peer, said } = sendOf(events, event);
    if (said.type !== 'pull-response') continue;
    if (said.done) answered.add(said.nonce);
    const nonces = pulls.filter((pull) => pull.peer === peer).map(({ nonce }) => nonce);
    const isOld = nonces.includes(said.nonce) && said.nonce !== nonces.at(-1);
    if (!isOld || answered.has(nonces.at(-1)) || !actsOn(events, index)) continue;
    return {
      diagnosis: 'ended-by-an-old-answer',
      because: `${node} took the answer to an earlier pull (nonce ${nonceText(said.nonce)}) while a later one (${nonceText(nonces.at(-1))}) was open, and the pulling ended too early`,
      about: { node, entry, event: index },
    };
  }
  return undefined;
};
