/** What becomes of entries that arrive: they enter, they wait, or the node throws them away. */
import { expect, it } from 'vitest';
import { createNodes } from '#reference/picture/nodes.ts';
import type { Entry, Event, Happening } from '#reference/picture/recording.ts';

/** Messages to ben, each with these entries and the number that wait at ben afterwards. */
const arriving = (...messages: readonly (readonly [waiting: number, ...entries: Entry[]])[]) => {
  const events = messages.flatMap(([waiting, ...entries], turn): readonly Happening[] => [
    {
      on: 'say',
      node: 'ann',
      to: 'ben',
      said: { type: 'announce', entries, ids: [] },
      fate: 'arrives',
    },
    { on: 'hear', node: 'ben', of: 3 * turn },
    { on: 'state', node: 'ben', state: { clock: {}, count: 0, waiting } },
  ]);
  const recording = {
    format: 'run/1',
    title: 'By hand',
    names: ['ann', 'ben'],
    written: {},
    events: events.map((event): Event => ({ atMs: 0, ...event })),
    endMs: 0,
  } as const;
  const nodes = createNodes(recording);
  return recording.events.flatMap((event, place) => {
    if (event.on === 'state') nodes.claim(event.node, event.state);
    if (event.on !== 'hear') return [];
    const { waiting, dropped } = nodes.settle(event.node, place);
    return [{ waiting, dropped }];
  });
};

it('lets only so many entries wait as the node says', () => {
  expect(arriving([1, 'ann#5'], [1, 'ann#2', 'ann#3'], [2, 'ann#7'])).toEqual([
    { waiting: ['ann#5'], dropped: [] },
    { waiting: [], dropped: ['ann#2', 'ann#3'] },
    { waiting: ['ann#7'], dropped: [] },
  ]);
});

it('lets an entry wait that arrives again', () => {
  expect(arriving([1, 'ann#5'], [1, 'ann#5', 'ann#3'])[1]).toEqual({
    waiting: ['ann#5'],
    dropped: ['ann#3'],
  });
});
