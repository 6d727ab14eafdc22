import { describe, expect, it } from 'vitest';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import { chronicleOf } from '#reference/node/operator/chronicle.ts';

const MINUTE_MS = 60_000;
const DAY_MS = 1_440 * MINUTE_MS;
const NOW = 1_000 * DAY_MS;

/** A record as `ann1`: its author, its date in days, and what it cites. Records stand after those that they cite. */
type Row = readonly [id: string, days: number, ...links: readonly string[]];

const chronicle = (rows: readonly Row[], now = NOW) =>
  chronicleOf(
    rows.map(([id, days, ...links]) => ({
      id: id as RecordId,
      author: id.replace(/\d+$/, '') as Did,
      timestamp: days * DAY_MS,
      links: links as unknown as readonly RecordId[],
    })),
    now,
  );

/** The order, and the records with a wrong date: the day on which they were signed, as far as others show. */
const read = (rows: readonly Row[], now?: number) => {
  const { ids, estimates } = chronicle(rows, now);
  const days = [...estimates].map(([id, timeMs]) => [id, timeMs / DAY_MS] as const);
  return [ids.join(' '), Object.fromEntries(days)];
};

describe('the chronicle of a topic', () => {
  it('goes by date where records do not know of each other', () => {
    expect(
      read([
        ['ann1', 3],
        ['ben1', 1],
        ['cem1', 2],
      ]),
    ).toEqual(['ben1 cem1 ann1', {}]);
  });

  it('has causes first, whatever their dates are', () => {
    const rows: Row[] = [
      ['ann1', 5],
      ['cem1', 4],
      ['ben1', 3, 'ann1'],
    ];
    expect(read(rows)).toEqual(['cem1 ann1 ben1', {}]);
  });

  it('sees from the records of two others that a date was ahead, also when it has passed', () => {
    const rows: Row[] = [
      ['ann1', 800],
      ['ben1', 10, 'ann1'],
      ['cem1', 11, 'ben1'],
      ['dora1', 12],
      ['ann2', 800, 'ann1', 'cem1'],
      ['ben2', 13, 'ben1', 'ann2'],
      ['cem2', 14, 'cem1', 'ben2'],
    ];
    const order = 'ann1 ben1 cem1 ann2 dora1 ben2 cem2';
    expect(read(rows)).toEqual([order, { ann1: 10, ann2: 11 }]);
    expect(read(rows, 20 * DAY_MS)).toEqual([order, { ann1: 10, ann2: 11 }]);
  });

  it('sees from the records of two others that a date was behind', () => {
    const rows: Row[] = [
      ['ann1', 100],
      ['ben1', 101, 'ann1'],
      ['pi1', 0, 'ben1'],
      ['ann2', 102, 'pi1'],
    ];
    expect(read(rows)).toEqual(['ann1 ben1 pi1 ann2', { pi1: 101 }]);
    const [, ...others] = rows;
    expect(read([['ben0', 100], ...others])).toEqual(['ben0 ben1 pi1 ann2', {}]);
  });

  it('gives an entry with a date in the future a time that stands still', () => {
    const rows: Row[] = [
      ['ben1', 990],
      ['ann1', 2_000, 'ben1'],
    ];
    for (const now of [NOW, NOW + DAY_MS])
      expect(read(rows, now)).toEqual(['ben1 ann1', { ann1: 990 }]);
    const cited: Row[] = [...rows, ['ben2', 1_002, 'ann1']];
    expect(read(cited, 1_002 * DAY_MS)).toEqual(['ben1 ann1 ben2', { ann1: 990 }]);
  });

  it('believes no single clock that is behind', () => {
    const rows: Row[] = [
      ['ann1', 100],
      ['ben1', 101, 'ann1'],
      ['pi1', 0, 'ben1'],
      ['cem1', 102, 'pi1'],
    ];
    expect(read(rows)).toEqual(['ann1 ben1 pi1 cem1', { pi1: 101 }]);
  });

  it('takes the word of one other author, or the time now, for a date in the future', () => {
    const rows: Row[] = [
      ['ann1', 2_000],
      ['ben1', 990, 'ann1'],
      ['ann2', 2_000, 'ann1', 'ben1'],
    ];
    expect(read(rows)).toEqual(['ann1 ben1 ann2', { ann1: 990, ann2: 990 }]);
  });

  it('leaves dates alone that are ahead by a few minutes', () => {
    const few = 4 / 1_440;
    const rows: Row[] = [
      ['ann1', 10 + few],
      ['ben1', 10, 'ann1'],
      ['cem1', 10, 'ben1'],
      ['ann2', 1_000 + few, 'ann1'],
    ];
    expect(read(rows)).toEqual(['ann1 ben1 cem1 ann2', {}]);
  });
});
