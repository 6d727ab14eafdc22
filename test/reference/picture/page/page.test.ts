import { describe, expect, it } from 'vitest';
import { momentsOf, type NodeState } from '#reference/picture/moments.ts';
import { differenceOf } from '#reference/picture/page/difference.ts';
import { labelOf } from '#reference/picture/page/labels.ts';
import { layoutOf } from '#reference/picture/page/layout.ts';
import { lookOf } from '#reference/picture/page/look.ts';
import { compactSlot, slotsOf } from '#reference/picture/page/slots.ts';
import type { Recording } from '#reference/picture/recording.ts';
import { recorded } from '#test/support/recordings.ts';

const node = (changes: Partial<NodeState>): NodeState => ({
  name: 'ben',
  runs: true,
  cutFrom: [],
  rows: [],
  waiting: [],
  dropped: [],
  ...changes,
});

const row = (upTo: number, ...beyond: readonly string[]) => ({
  author: 'ann',
  from: 1,
  upTo,
  beyond,
});

const textOf = (slots: ReturnType<typeof slotsOf>): string =>
  slots.map(({ text, as }) => `${text} ${as}`).join(', ');

const sizes = { widthPx: 800, notePx: 0, buttonsPx: 0 };

describe('slots of a card', () => {
  it('are the entries of an author, with a gap where one is missing', () => {
    const ben = node({ rows: [row(1, 'ann#3', 'ann#3b')], waiting: ['ann#4'] });
    expect(textOf(slotsOf(ben, 'ann', 5, 8))).toBe(
      '1 held, 2 empty, 3 held, 4 waiting, 5 empty, 3b held',
    );
    expect(textOf(slotsOf(ben, 'ann', 5, 8, 'ann#2'))).toContain('2 wrong');
  });

  it('are joined where there is no room for all', () => {
    const ben = node({ rows: [row(37)], waiting: ['ann#39'] });
    expect(textOf(slotsOf(ben, 'ann', 39, 5))).toBe('1–37 held, 38 empty, 39 waiting');
    expect(textOf(slotsOf(ben, 'ann', 60, 5))).toBe('1–37 held, 38 empty, 39 waiting, +21 behind');
  });

  it('are one for each author on a narrow card', () => {
    expect(compactSlot(node({ rows: [row(3)] }), 'ann', 3)).toEqual({ text: '3', as: 'held' });
    expect(compactSlot(node({ rows: [row(3)] }), 'ann', 4)).toEqual({ text: '3', as: 'behind' });
    expect(compactSlot(node({}), 'ann', 4, 'ann#1')).toEqual({ text: '0', as: 'wrong' });
  });
});

describe('what stands on an arrow', () => {
  const digest = { type: 'digest', entries: [], ids: [], clock: { ann: 2, cleo: 1 } };

  it('is only the difference, for a digest', () => {
    expect(labelOf(digest, node({ rows: [row(1)] })).words).toBe('has ann 2 and cleo 1');
    expect(labelOf({ ...digest, clock: {} }, node({ rows: [row(1)] })).words).toBe('has no ann');
  });

  it('is the initial and the number where there is little room, if initials differ', () => {
    expect(lookOf(['ann', 'ben'], true).textOf('ann#2')).toBe('a2');
    expect(lookOf(['ann', 'ben'], false).textOf('ann#2')).toBe('ann#2');
    expect(lookOf(['n1', 'n2'], true).textOf('n1#2')).toBe('n1#2');
  });
});

describe('the places of a drawing', () => {
  it('has an arrow for each message with news, to where it ends', () => {
    const all = momentsOf(
      recorded({ steps: ['lose ann ben', 'write ann', 'write ann', 'wait 3'] }),
    );
    const { arrows, rows, heightPx } = layoutOf(all, sizes);
    expect(arrows.map(({ ends }) => ends.map(({ as }) => as))).toEqual([
      ['lost'],
      ['arrives'],
      ['arrives'],
      ['arrives'],
    ]);
    expect(rows).toHaveLength(all.moments.length);
    for (const [place, each] of rows.entries()) {
      const next = rows[place + 1]?.top ?? heightPx;
      expect(each.top + each.height).toBeLessThanOrEqual(next);
    }
  });

  it('has two ends for a message that arrives twice, and a later one for a late message', () => {
    const all = momentsOf(
      recorded({ steps: ['twice ann ben', 'write ann', 'late ann ben', 'write ann', 'wait 3'] }),
    );
    const { arrows } = layoutOf(all, sizes);
    expect(arrows[0]!.ends).toHaveLength(2);
    const late = arrows.find(({ event }) => {
      const said = all.recording.events[event];
      return said?.on === 'say' && said.fate === 'comes late';
    });
    expect(all.moments[late!.ends[0]!.moment]).toMatchObject({ kind: 'hear', atMs: 500 });
  });

  it('has lanes for the nodes that matter, and one row for what happens elsewhere', () => {
    const names = Array.from({ length: 200 }, (_, index) => `n${index + 1}`);
    const events = names.map((name) => ({ atMs: 0, on: 'print', node: name, text: 'x' }) as const);
    const recording: Recording = {
      format: 'run/1',
      title: 'Many',
      names,
      written: {},
      events,
      endMs: 0,
      finding: { headline: 'n7#1 never reaches n150', about: { node: 'n150', entry: 'n7#1' } },
    };
    const { lanes, folded, rows } = layoutOf(momentsOf(recording), sizes);
    const shown = lanes.map(({ name }) => name);
    expect(shown).toContain('n150');
    expect(shown).toContain('n7');
    expect(folded).toBe(200 - lanes.length);
    expect(rows.length).toBeLessThan(2 * lanes.length + 3);
  });
});

describe('two runs of one schedule', () => {
  const take = (label: string, ...steps: Parameters<typeof recorded>[0]['steps']) => ({
    label,
    recording: recorded({ steps }),
  });

  it('differ from the first event on that is not the same', () => {
    const [one, same] = [take('one', 'write ann'), take('same', 'write ann')];
    const { events } = one.recording;
    const last = events.findLastIndex(({ on }) => on === 'say');
    const other = {
      label: 'other',
      recording: { ...one.recording, events: events.filter((_, at) => at !== last) },
    };
    expect(differenceOf(one, same)).toBeUndefined();
    expect(differenceOf(one, other)).toEqual({
      event: last,
      words: 'from here on "other" differs',
    });
  });

  it('are not compared if the schedules differ', () => {
    expect(differenceOf(take('one', 'write ann'), take('other', 'write ben'))).toBeUndefined();
  });
});
