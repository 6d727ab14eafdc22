import { describe, expect, it } from 'vitest';
import { holds, momentAt, momentsOf, type Moments } from '#reference/picture/moments.ts';
import type { Event, Happening, Recording } from '#reference/picture/recording.ts';
import { recorded } from '#test/support/recordings.ts';

const linesOf = ({ moments }: Moments): readonly string[] => moments.map(({ words }) => words);

const stateOf = ({ moments }: Moments, at: number, name: string) =>
  moments.at(at)!.nodes.find((node) => node.name === name)!;

/** A recording by hand, all of it at one time. */
const byHand = (events: readonly Happening[], more: Partial<Recording> = {}): Recording => ({
  format: 'run/1',
  title: 'By hand',
  names: ['ann', 'ben'],
  written: {
    'ann#1': { author: 'ann', sequence: 1, links: [] },
    'ann#2': { author: 'ann', sequence: 2, links: ['ann#1'] },
  },
  events: events.map((event): Event => ({ atMs: 0, ...event })),
  endMs: 0,
  ...more,
});

const sent = { type: 'announce', entries: ['ann#1'], ids: [] };

const sending = (
  fate: 'arrives' | 'waits' | 'is lost',
  ...entries: readonly string[]
): Happening => ({
  on: 'say',
  node: 'ann',
  to: 'ben',
  said: { type: 'announce', entries, ids: [] },
  fate,
});

describe('moments of a run', () => {
  it('has one sentence for each thing that happens', () => {
    const moments = momentsOf(
      recorded({ steps: ['lose ann ben', 'write ann', 'write ann', 'wait 3'] }),
    );
    expect(linesOf(moments)).toEqual([
      'ann and ben tell each other that they hold the same.',
      'The next message from ann to ben is lost.',
      'ann writes an entry: ann#1.',
      'ann announces ann#1 to ben. The message is lost.',
      'ann writes an entry: ann#2.',
      'ann announces ann#2 to ben.',
      'ann#2 waits at ben for ann#1.',
      'ben asks ann for ann#1.',
      'ann receives the question from ben.',
      'ann sends ben ann#1.',
      'ben takes ann#1 and ann#2.',
      '3 s pass.',
      'Every node holds every entry.',
    ]);
    expect(moments.bad).toBeUndefined();
    expect(stateOf(moments, 6, 'ben')).toMatchObject({ rows: [], waiting: ['ann#2'] });
    expect(stateOf(moments, 10, 'ben')).toMatchObject({
      rows: [{ author: 'ann', from: 1, upTo: 2, beyond: [] }],
      waiting: [],
    });
  });

  it('finds the moment of an event, and counts steps', () => {
    const recording = recorded({ steps: ['write ann', 'write ben'] });
    const { moments } = momentsOf(recording);
    const step = recording.events.findLastIndex(({ on }) => on === 'step');
    const moment = moments[momentAt(moments, step)]!;
    expect(moment).toMatchObject({ kind: 'write', node: 'ben', steps: 2 });
  });

  it('shares the states of nodes to which nothing happens', () => {
    const moments = momentsOf(recorded({ steps: ['write ann', 'cut ann ben', 'write ann'] }));
    const cut = moments.moments.findIndex(({ words }) => words.includes('breaks'));
    expect(stateOf(moments, -1, 'ben')).toBe(stateOf(moments, cut, 'ben'));
    expect(stateOf(moments, -1, 'ann')).not.toBe(stateOf(moments, cut, 'ann'));
  });

  it('knows which nodes are cut off from each other', () => {
    const moments = momentsOf(recorded({ steps: ['cut ann ben', 'mend ann ben'] }));
    const cuts = moments.moments.map(({ nodes }) => nodes[1]!.cutFrom);
    expect(cuts).toEqual([[], ['ann'], [], []]);
  });
});

describe('the first moment that is wrong', () => {
  const events: readonly Happening[] = [
    sending('arrives', 'ann#2'),
    { on: 'hear', node: 'ben', of: 0 },
    sending('arrives', 'ann#1'),
    { on: 'hear', node: 'ben', of: 2 },
    { on: 'deliver', node: 'ben', entry: 'ann#1' },
    { on: 'state', node: 'ben', state: { clock: { ann: 1 }, count: 1, waiting: 1 } },
  ];
  const headline = 'ann#2 never reaches ben';

  it('is where a missing entry could have entered', () => {
    const about = { node: 'ben', entry: 'ann#2' };
    const moments = momentsOf(byHand(events, { finding: { headline, about } }));
    expect(linesOf(moments)[moments.bad!]).toBe(
      'ben takes ann#1. ann#2 could enter now, and does not.',
    );
    expect(linesOf(moments).at(-1)).toBe('ben still lacks ann#2.');
    expect(stateOf(moments, -1, 'ben').waiting).toEqual(['ann#2']);
  });

  const about = { node: 'ben', entry: 'ann#2' };
  const badOf = (...happened: readonly Happening[]): string => {
    const all = momentsOf(byHand(happened, { finding: { headline, about } }));
    return linesOf(all)[all.bad!]!;
  };
  const write: Happening = { on: 'write', node: 'ann', entry: 'ann#2' };
  const later: Happening = { on: 'print', node: 'ben', text: 'x' };

  it('is where the node hears of a missing entry last, or asks for it', () => {
    const announce: Happening = {
      on: 'say',
      node: 'ann',
      to: 'ben',
      said: { type: 'announce', entries: [], ids: ['ann#2'] },
      fate: 'arrives',
    };
    const heard: Happening = { on: 'hear', node: 'ben', of: 1 };
    const ask: Happening = {
      on: 'say',
      node: 'ben',
      to: 'ann',
      said: { type: 'request', entries: [], ids: ['ann#2'] },
      fate: 'is lost',
    };
    expect(badOf(write, announce, heard, later)).toBe('ben receives the message from ann.');
    expect(badOf(write, announce, heard, ask, later)).toBe(
      'ben asks ann for ann#2. The message is lost.',
    );
  });

  it('is the last step of a pull that does not bring the entry', () => {
    const exchange = (node, to, of, said): Happening[] => [
      { on: 'say', node, to, said: { entries: [], ids: [], ...said }, fate: 'arrives' },
      { on: 'hear', node: to, of },
    ];
    const digest = exchange('ann', 'ben', 1, { type: 'digest', clock: { ann: 2 } });
    const pull = exchange('ben', 'ann', 3, { type: 'pull-request', ranges: ['ann 1..2'] });
    const answer = exchange('ann', 'ben', 5, { type: 'pull-response', entries: ['ann#3'] });
    expect(badOf(write, ...digest, later)).toBe('ben learns what ann holds.');
    expect(badOf(write, ...digest, ...pull, later)).toBe('ben asks ann for ann 1..2.');
    expect(badOf(write, ...digest, ...pull, ...answer, later)).toMatch(/^ben .* ann#3/);
  });

  it('is where the push of a missing entry is lost, or a link begins to work after that', () => {
    const lost = sending('is lost', 'ann#2');
    const meet: Happening = { on: 'step', step: 'meet ann ben', mended: [['ann', 'ben']] };
    expect(badOf(meet, write, lost, later)).toMatch(/^ann announces ann#2 to ben/);
    expect(badOf(write, lost, meet, later)).toMatch(/meet ann ben/i);
  });

  it('is where a missing entry is written of which the node never hears, or else the end', () => {
    expect(badOf(write, later)).toBe('ann writes an entry: ann#2.');
    expect(badOf(later)).toBe('ben still lacks ann#2.');
  });

  it('is where the node changed last, if what it says that it holds is wrong', () => {
    const state = { clock: { ann: 1 }, count: 1, waiting: 1 };
    const again: readonly Happening[] = [
      { on: 'say', node: 'ben', to: 'ann', said: sent, fate: 'arrives' },
      { on: 'hear', node: 'ann', of: 3 },
      { on: 'state', node: 'ben', state },
    ];
    const happened: readonly Happening[] = [
      { on: 'deliver', node: 'ann', entry: 'ann#1' },
      sending('arrives', 'ann#1'),
      { on: 'hear', node: 'ben', of: 1 },
      ...again,
    ];
    const all = momentsOf(
      byHand(happened, { finding: { headline, about: { node: 'ben', event: 5 } } }),
    );
    expect(linesOf(all)[all.bad!]).toBe('ann#1 waits at ben.');
  });

  it('is the one of the event that the finding names, even if it says nothing new', () => {
    const digest = { type: 'digest', entries: [], ids: [], clock: {} };
    const say = { on: 'say', node: 'ann', to: 'ben', said: digest, fate: 'arrives' } as const;
    const about = { node: 'ann', event: 1 };
    const moments = momentsOf(byHand([say, say, say], { finding: { headline: 'x', about } }));
    expect(moments.moments.map(({ kind }) => kind)).toEqual(['quiet', 'say', 'quiet', 'end']);
    expect(moments.bad).toBe(1);
  });
});

describe('digests without news', () => {
  const names = ['ann', 'ben', 'cleo', 'dora', 'eve'];
  const digests = (...pairs: readonly string[]): readonly Happening[] =>
    pairs.map((pair) => {
      const [node = '', to = ''] = pair.split(' ');
      const said = { type: 'digest', entries: [], ids: [], clock: {} };
      return { on: 'say', node, to, said, fate: 'arrives' };
    });
  const first = (...pairs: readonly string[]): string =>
    linesOf(momentsOf(byHand(digests(...pairs), { names, held: 'x' })))[0]!;

  it('are one moment that names the nodes that sent one, and no other', () => {
    expect(first('ann ben', 'ann cleo')).toBe('ann tells ben and cleo that it holds the same.');
    expect(first('ann ben', 'ben ann')).toBe(
      'ann and ben tell each other that they hold the same.',
    );
    expect(first('ann ben', 'ann cleo', 'ben ann')).toBe(
      'ann tells ben and cleo that it holds the same. ben tells ann the same.',
    );
    expect(first('ann eve', 'ben eve', 'cleo eve', 'dora eve')).toBe(
      'ann, ben, cleo and dora tell other nodes that they hold the same.',
    );
  });

  it('are moments of their own where a reader looks for the fault', () => {
    const { moments } = momentsOf(byHand(digests('ann ben', 'ben ann'), { names }));
    expect(moments.map(({ kind }) => kind)).toEqual(['say', 'say', 'end']);
  });
});

describe('what a node holds', () => {
  it('loses what it did not store when it starts again', () => {
    const step = (changes: object): Happening => ({ on: 'step', step: 'x', ...changes });
    const moments = momentsOf(
      byHand([
        { on: 'store', node: 'ben', entry: 'ann#1' },
        { on: 'deliver', node: 'ben', entry: 'ann#1' },
        { on: 'deliver', node: 'ben', entry: 'ann#2' },
        step({ stopped: ['ben'] }),
        step({ started: ['ben'] }),
      ]),
    );
    expect(moments.moments.map(({ nodes }) => nodes[1]!.runs)).toEqual([true, false, true, true]);
    expect(holds(stateOf(moments, 1, 'ben'), 'ann#2')).toBe(true);
    expect(holds(stateOf(moments, 2, 'ben'), 'ann#1')).toBe(true);
    expect(holds(stateOf(moments, 2, 'ben'), 'ann#2')).toBe(false);
  });

  it('does not contain a message that is held back, and then lost', () => {
    const moments = momentsOf(
      byHand([sending('waits', 'ann#1'), { on: 'miss', node: 'ben', of: 0 }]),
    );
    expect(linesOf(moments).slice(0, 2)).toEqual([
      'ann announces ann#1 to ben. The message is held back.',
      'The message to ben that was held back is lost.',
    ]);
    expect(stateOf(moments, -1, 'ben').rows).toEqual([]);
  });

  it('has gaps, forked entries and strange names', () => {
    const entries = ['ann#1', 'ann#3', 'ann#4', 'ann#2b', '__proto__#1', 'no number'];
    const events = entries.map((entry) => ({ on: 'deliver', node: 'ben', entry }) as const);
    const later = [...events, { on: 'deliver', node: 'ben', entry: 'ann#2' } as const];
    const before = stateOf(momentsOf(byHand(events)), -1, 'ben');
    const after = stateOf(momentsOf(byHand(later)), -1, 'ben');
    expect(before.rows[0]).toMatchObject({ upTo: 1, beyond: ['ann#3', 'ann#4', 'ann#2b'] });
    expect(after.rows[0]).toMatchObject({ upTo: 4, beyond: ['ann#2b'] });
    for (const entry of entries) expect(holds(after, entry)).toBe(true);
    expect(holds(after, 'ann#5')).toBe(false);
  });
});
