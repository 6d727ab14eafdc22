/**
 * Finds the messages that wait at each step on the `play` page, and describes a step that decides about one of them:
 * `ann#1 arrives at ben`.
 */
import type { Event, Recording } from '#reference/picture/recording.ts';
import { listed } from '#reference/picture/sentences.ts';
import { lettersOf, settledBy, type Letter } from './letters.ts';

type Say = Extract<Event, { readonly on: 'say' }>;
type Message = Pick<Letter, 'from' | 'said'>;

/** Returns a noun phrase for a message, and whether that phrase is plural. */
const subjectOf = ({ from: node, said }: Message): readonly [string, boolean] => {
  if (said.text?.startsWith(`${node}#`)) return [`the command ${said.text}`, false];
  if (said.text !== undefined) return [`${said.text} from ${node}`, false];
  if (said.entries.length > 0) return [listed(said.entries), said.entries.length > 1];
  if (said.type === 'digest') return [`the digest of ${node}`, false];
  if (said.type.endsWith('request')) return [`the question of ${node}`, false];
  return [`the message of ${node}`, false];
};

/** Returns a noun phrase for a message, such as `ann#1` or `the digest of ann`. */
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

/**
 * Tracks the waiting messages through these events. In the world of `explore`, every message waits at first.
 *
 * @returns the event indexes of the messages that wait in the end, and for each step the event index of the message
 * that it decides about.
 */
const follow = (
  events: readonly Event[],
  doAllWait = false,
): { readonly waiting: readonly number[]; readonly decided: ReadonlyMap<number, number> } => {
  let waiting: readonly number[] = [];
  const decided = new Map<number, number>();
  const settle = (of?: number): void => void (waiting = waiting.filter((each) => each !== of));
  for (const [place, event] of events.entries()) {
    if (event.on === 'say' && (event.held ?? doAllWait)) waiting = [...waiting, place];
    if (event.on === 'hear' || event.on === 'miss') settle(settledBy(event));
    if (event.on !== 'step') continue;
    const [verb = '', from, to, count = '1'] = event.step.split(' ');
    const open = waiting.filter((of) => {
      const say = events[of] as Say;
      return say.node === from && say.to === to;
    });
    const meant = open[Number(count) - 1];
    if (meant === undefined || wordsOf(verb, events[meant] as Say) === undefined) continue;
    decided.set(place, meant);
    settle(meant);
  }
  return { waiting, decided };
};

/**
 * Returns the events, with a description in each step that decides about a waiting message. A step about a message that
 * is sent later keeps its own words, but a `pass` of such a message is marked as skipped.
 */
export const withDecisions = (events: readonly Event[]): readonly Event[] => {
  const { decided } = follow(events);
  return events.map((event, place) => {
    if (event.on !== 'step') return event;
    const [verb = ''] = event.step.split(' ');
    const meant = decided.get(place);
    if (meant !== undefined) return { ...event, words: wordsOf(verb, events[meant] as Say)! };
    const words = `"${event.step}" is skipped: no such message waits`;
    return verb === 'pass' ? { ...event, step: SKIP, words } : event;
  });
};

/** Returns the messages that waited after the first `steps` steps of the run, whatever became of them later. */
export const lettersAfter = (
  { events, stepStarts, cards }: Recording,
  steps: number,
): readonly Letter[] => {
  const starts = stepStarts ?? events.flatMap(({ on }, place) => (on === 'step' ? [place] : []));
  const { waiting } = follow(events.slice(0, starts[steps]), cards !== undefined);
  const sent = waiting.map((place) => ({ ...(events[place] as Say), fate: 'waits' as const }));
  return lettersOf({ events: sent }).map((letter) => ({
    ...letter,
    event: waiting[letter.event]!,
  }));
};
