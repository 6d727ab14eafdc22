/** The chapter "Network and Gossip": one run with Lamport clocks and vector clocks. */
import { events, NAMES, vectorOf } from '../../modules/run/08-three-clocks.ts';
import { arrow, circle, figure, text } from './parts/shapes.ts';
import { spaceTime } from './parts/space-time.ts';

/** The events whose timestamps stand above their line, out of the way of the arrows. */
const ABOVE = ['a', 'b', 'f', 'h'];

/** The figure as SVG. */
export const draw = (): string => {
  const { lanes, at } = spaceTime({
    names: NAMES,
    origin: [44, 56],
    duration: 6,
    stepWidth: 57,
    laneHeight: 76,
  });
  const placed = events.map((event) => ({ ...event, lane: NAMES.indexOf(event.node) }));
  const messages = placed.flatMap(({ lane, seconds, sentAt }) =>
    placed
      .filter(({ name }) => name === sentAt)
      .map((sender) =>
        arrow(
          at(sender.lane, sender.seconds),
          at(lane + 0.11 * (sender.lane - lane), seconds - 0.08),
        ),
      ),
  );
  const stamps = placed.flatMap((event) => {
    const { name, lane, seconds, lamport } = event;
    const top = lane + (ABOVE.includes(name) ? -0.48 : 0.26);
    return [
      circle(at(lane, seconds), 9, 'solid'),
      text(at(lane - 0.01, seconds), name, 'inverse strong'),
      text(at(top, seconds), `L = ${lamport}`, 'amber strong'),
      text(at(top + 0.22, seconds), vectorOf(event), 'blue strong'),
    ];
  });
  return figure('Eight events with Lamport clocks and vector clocks', 290, [
    ...lanes,
    ...messages,
    ...stamps,
    text([14, 274], 'L: Lamport clock', 'start amber'),
    text([386, 274], 'vector clock: [ann, ben, cleo]', 'end blue'),
  ]);
};
