/**
 * Chooses the picture for each check of lab 03 (mailbox). Most show a run as a timeline, with a lane for each message.
 */
import type { Picture, Pictures } from '#labs/pictures.ts';
import type { Played } from '../checks/blame.ts';
import { FAULTS } from '../checks/faults.ts';
import type { Load, Served } from '../checks/load.ts';
import { isLoad } from '../checks/overload.ts';
import type { Story } from '../checks/play.ts';
import { harmsIn, playWith, readSchedule, storyOf, type Shown } from '../checks/questions.ts';
import { afterZero } from '../checks/queue.ts';
import { drawLoad } from './load.ts';
import { drawBreach, drawMessages, drawStory } from './messages.ts';

const overload: Picture<Load | Story, Served | Played> = {
  detailed: (input) => (isLoad(input) ? { ...input, isDetailed: true } : input),
  draw: (input, seen, finding) =>
    isLoad(input)
      ? drawLoad(input, seen as Served, finding)
      : drawStory(input, seen as Played, finding),
  example: (inputs) => inputs.find(isLoad)!,
};

const stories: Picture<Story, Played> = {
  draw: drawStory,
  example: (inputs) => inputs.find(({ calls }) => calls.length > 1)!,
};

/** The learner's own steps, on the faulty mailbox that the finding is about. */
const schedules: Picture<Shown> = {
  draw(asked, answer, finding) {
    const read = readSchedule(asked, answer);
    const steps = 'witness' in read ? read.witness : [];
    const isOther = finding?.diagnosis === 'witness-of-two-faults';
    const fault = Object.keys(FAULTS).find((each) => (each !== asked.fault) === isOther)!;
    const [story, events] = [storyOf(steps), playWith(fault, steps)];
    const title = `Your steps on ${fault}`;
    const [harm] = isOther ? harmsIn(story, events) : [];
    if (harm)
      return [{ ...drawBreach(story, events, harm, `expected: ${finding!.expected}`), title }];
    const drawing = drawMessages(story, events, { index: 0 });
    const end = finding
      ? [
          {
            text: finding.saw,
            states: drawing.lanes.map(() => null),
            wrong: `expected: ${finding.expected}`,
          },
        ]
      : [];
    return [{ ...drawing, title, rows: [...drawing.rows, ...end] }];
  },
};

/** The example of the lab page: one caller is served, one times out, and one is refused. */
const EXAMPLE: Story = afterZero({
  placesMax: 1,
  patienceMs: 100,
  calls: [30, 90, 10].map((workMs, index) => ({ atMs: 10 * index, workMs })),
});

export const pictures: Pictures = {
  checks: {
    '03.1': stories,
    '03.2': stories,
    '03.3': stories,
    '03.4': stories,
    '03.5': { ...stories, example: () => EXAMPLE },
    '03.6': stories,
    '03.7': overload,
    '03.9': schedules,
  },
  showcase: '03.5',
};
