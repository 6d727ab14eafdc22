/** Steps that decide about a message which waits, in words that say which message: `ann#1 arrives at ben`. */
import type { Event } from '#reference/picture/recording.ts';
import { listed } from '#reference/picture/sentences.ts';
import { settledBy, type Letter } from './letters.ts';

type Say = Extract<Event, { readonly on: 'say' }>;
type Message = Pick<Letter, 'from' | 'said'>;

/** What a message is, and whether that is more than one thing. */
const subjectOf = ({ from: node, said }: Message): readonly [string, boolean] => {
  if (said.text?.startsWith(`${node}#`)) return [`the command ${said.text}`, false];
  if (said.text !== undefined) return [`${said.text} from ${node}`, false];
  if (said.entries.length > 0) return [listed(said.entries), said.entries.length > 1];
  if (said.type === 'digest') return [`the digest of ${node}`, false];
  if (said.type.endsWith('request')) return [`the question of ${node}`, false];
  return [`the message of ${node}`, false];
};

/** `ann#1`, `the digest of ann`. */
export const messageOf = (message: Message): string => subjectOf(message)[0];

const wordsOf = (verb: string, say: Say): string | undefined => {
  const [subject, areSeveral] = subjectOf({ from: say.node, said: say.said });
  const { to } = say;
  switch (verb) {
    case 'pass':
      return `${subject} ${areSeveral ? 'arrive' : 'arrives'} at ${to}`;
    case 'lose':
      return `${subject} to ${to} ${areSeveral ? 'are' : 'is'} lost`;
    case 'twice':
      return `${subject} ${areSeveral ? 'arrive' : 'arrives'} at ${to} twice`;
    case 'late':
      return `${subject} ${areSeveral ? 'come' : 'comes'} late to ${to}`;
    default:
      return undefined;
  }
};

/** A recording has this in place of a step that had no effect. The world of `explore` writes it by itself. */
export const SKIP = 'skip';

/** The events with such words. A step about a message that is sent later keeps its own, and a `pass` is then skipped. */
export const withDecisions = (events: readonly Event[]): readonly Event[] => {
  /** The places of messages that wait, in the order in which they were sent. */
  let waiting: readonly number[] = [];
  const settle = (of?: number): void => void (waiting = waiting.filter((each) => each !== of));
  return events.map((event, place) => {
    if (event.on === 'say' && event.held) waiting = [...waiting, place];
    if (event.on === 'hear' || event.on === 'miss') settle(settledBy(event));
    if (event.on !== 'step') return event;
    const [verb = '', from, to, count = '1'] = event.step.split(' ');
    const open = waiting.filter((of) => {
      const say = events[of] as Say;
      return say.node === from && say.to === to;
    });
    const meant = open[Number(count) - 1];
    if (verb === 'pass' && meant === undefined)
      return { ...event, step: SKIP, words: `"${event.step}" is skipped: no such message waits` };
    const words = meant === undefined ? undefined : wordsOf(verb, events[meant] as Say);
    if (meant === undefined || words === undefined) return event;
    settle(meant);
    return { ...event, words };
  });
};
