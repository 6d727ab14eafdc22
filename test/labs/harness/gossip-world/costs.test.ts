/** What a pass says of costs, and whom a node can reach: read off runs and schedules. */
import { describe, expect, it } from 'vitest';
import { besideReference, costsOf } from '#labs/harness/gossip-world/costs.ts';
import { reachable } from '#labs/harness/gossip-world/links.ts';
import type { Event, WorldRun } from '#labs/harness/gossip-world/run.ts';

const say = (atMs: number, to: string, entries: readonly string[]): Event => ({
  atMs,
  on: 'say',
  node: 'ann',
  to,
  said: { type: 'announce', entries, ids: [] },
  fate: 'arrives',
});

const run: WorldRun = {
  names: ['ann', 'ben'],
  events: [
    { atMs: 0, on: 'step', step: 'write ann' },
    say(0, 'ben', ['ann#1']),
    { atMs: 0, on: 'step', step: 'wait 30' },
    say(2_000, 'ben', ['ann#1', 'ann#2']),
    { atMs: 3_000, on: 'deliver', node: 'ben', entry: 'ann#2' },
  ],
  written: {},
  end: {},
  endless: false,
};

describe('the costs of a run', () => {
  it('are its messages, what was sent to somebody again, and the time until all was there', () => {
    expect(costsOf(run)).toEqual({ messages: 2, copies: 1, seconds: 3 });
  });

  it('stand beside those of the reference: sums, and the longest time', () => {
    const quick = { ...run, events: run.events.slice(0, 2) };
    expect(besideReference([run, quick], [quick, quick])).toBe(
      'last 2 schedules, this code: 3 messages, 1 entry sent again, agreed after 3 s\n' +
        'last 2 schedules, reference: 2 messages, 0 entries sent again, agreed at once',
    );
  });
});

describe('whom a node can reach', () => {
  const names = ['ann', 'ben', 'cleo'] as const;

  it.each([
    [['part ann ben'], ['ann', 'ben', 'cleo']],
    [['part ann ben', 'part ann cleo'], ['ann']],
    [
      ['part ann ben', 'part ann cleo', 'meet ben ann'],
      ['ann', 'ben', 'cleo'],
    ],
    // Nobody is told of a cut, so it is no end of a link.
    [
      ['cut ann ben', 'part ann cleo'],
      ['ann', 'ben', 'cleo'],
    ],
  ] as const)('after %j', (steps, reached) => {
    expect([...reachable({ names, steps }).get('ann')!].sort()).toEqual(reached);
  });
});
