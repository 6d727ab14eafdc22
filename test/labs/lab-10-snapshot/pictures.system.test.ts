/** The pictures of lab 10 mark the right event, and show what is durable. */
import { afterAll, expect, it } from 'vitest';
import { marksIn, openPictures, timelinesIn } from '../pictures/drawn.ts';
import { barsIn } from '../pictures/lanes.ts';

const drawn = await openPictures('10');
afterAll(drawn.close);

it('shows content and name become durable, one after the other', async () => {
  expect(barsIn(timelinesIn(await drawn.showcase())[0]!)).toEqual({
    'file new': ['S2, content and name cached', 'S2, name cached', 'no file'],
    'file state': ['S1', 'S2, name cached', 'S2'],
    'load after a power cut': ['S1', 'S1 or S2', 'S2'],
  });
});

it('shows what a power cut leaves of a file that is renamed before its fsync', async () => {
  const failure = await drawn.mutant('syncs-after-the-rename');
  expect(barsIn(timelinesIn(failure)[0]!)['file state']).toEqual([
    'S1',
    'S2, content and name cached',
    'empty',
  ]);
  expect(marksIn(failure)).toEqual(['load reads state, and gives undefined: expected: S1 or S2']);
});

it('marks a save that returns after a failed fsync, whose content stays cached', async () => {
  const failure = await drawn.mutant('syncs-again');
  expect(barsIn(timelinesIn(failure)[0]!)['file state']).toContain('S2, content cached');
  expect(marksIn(failure)).toEqual(['save returns: expected: save throws']);
});

it('keeps the page cache over SIGKILL, and leaves out the rest of a killed save', async () => {
  const [timeline] = timelinesIn(await drawn.mutant('forgets-kills'));
  const events = timeline!.rows.slice(1, -1).map(({ text }) => text.split(' = ')[0]);
  expect(events.join(', ')).toBe(
    'save S2, write three, SIGKILL, save S2, write one, SIGKILL, save S3, write two, power cut',
  );
  expect(barsIn(timeline!)['file three']).toEqual(['S2, content and name cached', 'no file']);
});

it('calls the copy of a torn file torn', async () => {
  const [timeline] = timelinesIn(await drawn.mutant('copies-the-old-state'));
  expect(barsIn(timeline!)['file copy']!.slice(-3)).toEqual(['S1', 'torn, content cached', 'torn']);
});
