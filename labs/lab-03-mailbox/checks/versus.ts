/**
 * Defines what `npm run lab 03 versus` compares between the learner's mailbox and the reference: which caller gets
 * which answer, and when. Correct mailboxes agree on this as long as no caller times out.
 */
import { comparison, type Comparison, type Point } from '#checkpoint';
import { storyText, timeLine } from './feedback.ts';
import { createOf, play, type Event, type Story } from './play.ts';

/**
 * Sorts consecutive effects of one moment into a fixed order: answers by message number, and then begins. No property
 * requires an order of answers.
 */
const inOneOrder = (events: readonly Event[]): readonly Event[] => {
  const rank = ({ on }: Event): number => (on === 'end' ? 1 : on === 'begin' ? 2 : 0);
  let turn = 0;
  return events
    .map((event, index) => {
      const before = events[index - 1];
      if (rank(event) === 0 || !before || rank(before) === 0 || before.atMs !== event.atMs)
        turn += 1;
      return { event, turn, message: event.on === 'end' ? event.message : 0 };
    })
    .toSorted(
      (left, right) =>
        left.turn - right.turn ||
        rank(left.event) - rank(right.event) ||
        left.message - right.message,
    )
    .map(({ event }) => event);
};

export const versus: Comparison = comparison<Story>({
  noun: 'schedule',
  place: { file: 'mailbox.ts', symbol: 'create' },
  inputs: ({ random }) =>
    Array.from({ length: 20 }, (_, index) => {
      let atMs = 0;
      const calls = Array.from({ length: 8 }, () => {
        atMs += random.integer(20);
        return { atMs, workMs: 1 + random.integer(30), isFailing: random.next() < 0.2 };
      });
      const how = index % 2 === 0 ? ('finish' as const) : ('give up' as const);
      const closes = index % 4 < 2 ? [] : [{ atMs: random.integer(100), how }];
      return { placesMax: 1 + random.integer(4), patienceMs: 60_000, calls, closes };
    }),
  observe(parts, story) {
    const events = inOneOrder(play(createOf(parts), story));
    const lines = timeLine(events);
    const points = events.flatMap((event, index): Point[] => {
      if (event.on !== 'begin' && event.on !== 'end' && event.on !== 'post') return [];
      const { text } = lines[index]!;
      const before = lines.slice(Math.max(0, index - 4), index);
      return [{ at: `${event.atMs} ms`, shows: { event: text }, before }];
    });
    return { points };
  },
  inputText: storyText,
  smaller: (story) =>
    story.calls.length < 2
      ? []
      : story.calls.map((_, index) => ({ ...story, calls: story.calls.toSpliced(index, 1) })),
});
