/**
 * Pure functions that find where two runs of one schedule begin to differ, so that the page of a run can compare them.
 */
import { momentAt } from '../moments.ts';
import type { Take } from '../recording.ts';
import { momentsOf, opening } from './moments.ts';

/** Where a run begins to differ from another one. */
export interface Difference {
  /** The index of the first event that differs. */
  readonly event: number;
  /** The text of the mark, such as `from here on "Reference" differs`. */
  readonly words: string;
}

const stepsOf = ({ recording: { events } }: Take): string =>
  JSON.stringify(events.flatMap((event) => (event.on === 'step' ? [event.step] : [])));

/** Whether both are runs of one schedule, so that their moments can be compared. */
const areAlike = (one: Take, other: Take): boolean => stepsOf(one) === stepsOf(other);

/**
 * The parts of a run that are compared. Outside of gossip, two correct programs send different messages, so only states
 * and answers count.
 */
const sightsOf = ({
  recording,
}: Take): readonly { readonly event: number; readonly text: string }[] =>
  (recording.replicas ?? recording.cards)
    ? recording.events.flatMap((each, event) => {
        if (each.on === 'return') return { event, text: `${each.node} ${each.text}` };
        const replica = 'reaction' in each && each.reaction.replica;
        return replica ? { event, text: JSON.stringify([each.node, replica]) } : [];
      })
    : momentsOf(recording)
        .moments.slice(0, -1)
        .map(({ event, words }) => ({ event, text: words }));

/**
 * Finds where a run visibly differs from another one of the same schedule. Returns undefined if it does not, or if
 * there is no such run. A different name of a request or a timer does not count, because it changes no moment.
 */
export const differenceOf = (one: Take, other: Take | undefined): Difference | undefined => {
  if (!other || one === other || !areAlike(one, other)) return undefined;
  const [sights, others] = [sightsOf(one), sightsOf(other)];
  const first = sights.find(({ text }, at) => text !== others[at]?.text);
  if (!first && others.length <= sights.length) return undefined;
  return {
    event: first?.event ?? one.recording.events.length,
    words: `from here on "${other.label}" differs`,
  };
};

/** The moment of another run to compare with this one: in gossip at the same event, or else at the end of the same step. */
export const counterpartOf = (one: Take, at: number, other: Take): number => {
  const { event, steps } = momentsOf(one.recording).moments[at]!;
  const { moments } = momentsOf(other.recording);
  if (other.recording.replicas ?? other.recording.cards)
    return Math.max(
      0,
      moments.findLastIndex((each) => each.steps <= steps),
    );
  return areAlike(one, other) ? momentAt(moments, event) : opening(other.recording);
};
