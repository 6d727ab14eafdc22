/** The pictures of lab 11 mark the right event, and show how long each address lasts. */
import { afterAll, expect, it } from 'vitest';
import { marksIn, openPictures, timelinesIn } from '../pictures/drawn.ts';
import { barsIn } from '../pictures/lanes.ts';

const drawn = await openPictures('11');
afterAll(drawn.close);

it('marks the address that is gone, and not that of the goodbye', async () => {
  expect(barsIn(timelinesIn(await drawn.mutant('goodbye-by-the-name'))[0]!)).toEqual({
    'ann 10.0.0.1:7001': ['until 4500100 ms', 'not in table!'],
    'ann 10.0.0.66:7001': ['not in table'],
  });
});

it('shows the room that an expired address has made', async () => {
  expect(barsIn(timelinesIn(await drawn.mutant('somebody-cleans-up'))[0]!)).toEqual({
    'ann 10.0.0.1:7001': ['until 10000 ms', 'expired at 10000 ms'],
    'ben 10.0.0.9:7001': ['not in table!'],
    peers: ['255 of 256', '256 of 256', '255 of 256'],
  });
});

it('shows an evicted peer from the beginning', async () => {
  const { lanes, rows } = timelinesIn(await drawn.mutant('new-is-better-than-old'))[0]!;
  const lane = lanes.indexOf('sybil 001 10.0.66.0:7001');
  expect(rows.map(({ states }) => states[lane]?.text)).toEqual([
    'until 4500000 ms',
    'until 4500000 ms',
    'not in table',
  ]);
});

it('marks the spoofed packet that takes the last slot, in the loss that breaks the limit', async () => {
  const failure = await drawn.mutant('four-newest');
  expect(marksIn(failure)).toEqual([
    expect.stringMatching(/^spoofed at 10.0.0.66:8265.* at 275 s/),
  ]);
  const { states } = timelinesIn(failure)[0]!.rows.find(({ wrong }) => wrong)!;
  expect(states.map((chip) => chip!.text.split(' ')[0]!).sort()).toEqual([
    ':8250',
    ':8255',
    ':8260',
    ':8265',
    'missing',
  ]);
});

it('keeps the address that ann has left until it expires', async () => {
  const { rows } = timelinesIn(await drawn.showcase())[0]!;
  const after = (event: string) => rows.find(({ text }) => text === event)!.states[0];
  expect(after('ann has moved')).toEqual({ text: 'until 205 s', tone: 'off' });
  expect(after('an address expires')).toBeNull();
});
