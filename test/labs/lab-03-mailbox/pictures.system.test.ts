/** The pictures of lab 03 mark the right event, and show what became of each message. */
import { afterAll, expect, it } from 'vitest';
import { marksIn, openPictures, timelinesIn } from '../pictures/drawn.ts';
import { barsIn } from '../pictures/lanes.ts';

const drawn = await openPictures('03');
afterAll(drawn.close);

it('follows each message of the example to its answer', async () => {
  expect(barsIn(timelinesIn(await drawn.showcase())[0]!)).toEqual({
    'message 1, deadline 100 ms': ['waits', 'runs', 'done', 'handled'],
    'message 2, deadline 110 ms': ['waits', 'runs', 'runs, answered', 'deadline_exceeded'],
    'message 3': ['refused'],
    'slots taken': ['1 of 1', '0 of 1', '1 of 1', '0 of 1'],
  });
});

it('shows that the handler is still busy when the next message begins', async () => {
  const failure = await drawn.mutant('free-after-a-deadline');
  expect(marksIn(failure)).toEqual([
    'begin 2 (5 ms of work): expected: message 2 waits until done is called',
  ]);
  expect(timelinesIn(failure)[0]!.rows.at(-1)!.states[0]!.text).toBe('runs, answered');
});

it('marks a missing answer at its deadline, in the lane of its message', async () => {
  const [timeline] = timelinesIn(await drawn.mutant('counts-from-the-begin'));
  expect(timeline!.rows.at(-1)).toMatchObject({
    time: '100 ms',
    states: [null, { text: 'runs', isWrong: true }, {}],
  });
});

it('marks the second of two answers', async () => {
  const bars = barsIn(timelinesIn(await drawn.mutant('two-answers'))[0]!);
  expect(bars['message 1, deadline 100 ms']!.slice(-2)).toEqual(['deadline_exceeded', 'handled!']);
});

it('shows goodput collapse, and the first message that begins too late', async () => {
  const failure = await drawn.mutant('full-by-places-only');
  expect(barsIn(timelinesIn(failure)[0]!)).toMatchObject({
    served: ['190 of 200'],
    'begun, too late': ['10 of 200', '180 of 200'],
  });
  expect(marksIn(failure)).toEqual([expect.stringMatching(/^begin 191 .*one of 1630/)]);
});

it('plays a schedule on the mailbox with the fault', async () => {
  const [timeline] = timelinesIn(await drawn.mutant('one-slow-message-is-enough'));
  expect(timeline!.title).toBe('Your steps on counts-from-the-begin');
  expect(timeline!.rows[1]!.text).toBe('begin 1 (150 ms of work)');
});
