/**
 * Lets a learner on the `play` page change what happened to an earlier message. It computes the steps that would have
 * delivered, lost, duplicated or delayed that message.
 */
import type { Event } from '#reference/picture/recording.ts';
import { settledBy, type Decision } from './letters.ts';
import type { Turn } from './turns.ts';

export interface Amendment {
  readonly decision: Decision;
  readonly steps: Turn;
}

const DECISIONS: readonly Decision[] = ['pass', 'lose', 'twice', 'late'];

/**
 * Returns the possible changes for the message that is sent, received or lost at this event. If the message waited, its
 * decision is replaced. Otherwise a deciding step is inserted before the step in which it was sent, or such a step is
 * removed.
 */
export const amendmentsOf = (
  events: readonly Event[],
  steps: Turn,
  event: number,
): readonly Amendment[] => {
  const happened = events[event];
  const of = happened?.on === 'hear' || happened?.on === 'miss' ? happened.of : event;
  const said = events[of];
  if (said?.on !== 'say' || said.fate === 'waits') return [];
  const stepEvents = events.flatMap((each, place) => (each.on === 'step' ? [place] : []));
  /** The step in which something happened. */
  const stepOf = (place: number): number => stepEvents.findLastIndex((each) => each < place);

  if (said.held) {
    const end = events.findIndex((each) => settledBy(each) === of);
    const place = stepOf(end);
    const [verb = '', ...message] = (steps[place] ?? '').split(' ');
    if (!DECISIONS.includes(verb as Decision)) return [];
    return DECISIONS.filter((decision) => decision !== verb).map((decision) => ({
      decision,
      steps: steps.with(place, [decision, ...message].join(' ')),
    }));
  }

  const place = stepOf(of);
  const way = `${said.node} ${said.to}`;
  if (place < 0) return [];
  if (said.fate === 'arrives') {
    const isOpen = (each: Event): boolean =>
      each.on === 'say' && `${each.node} ${each.to}` === way && each.fate === 'arrives';
    const count = events.slice(stepEvents[place], of + 1).filter(isOpen).length;
    const message = `${way}${count === 1 ? '' : ` ${count}`}`;
    return DECISIONS.slice(1).map((decision) => ({
      decision,
      steps: steps.toSpliced(place, 0, `${decision} ${message}`),
    }));
  }
  const decides = (step: string): boolean =>
    DECISIONS.slice(1).some((decision) => `${step} `.startsWith(`${decision} ${way} `));
  const cause = steps.slice(0, place + 1).findLastIndex(decides);
  return cause < 0 ? [] : [{ decision: 'pass', steps: steps.toSpliced(cause, 1) }];
};
