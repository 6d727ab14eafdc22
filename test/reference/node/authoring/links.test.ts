/** Links: where an author's next record goes, from what its node holds. */
import { describe, expect, it } from 'vitest';
import type { RecordId } from '#contracts/identifiers.ts';
import { PARENTS_MAX, type SignedRecord } from '#contracts/records.ts';
import { create as createLog } from '#reference/layers/gossip/topic-log.ts';
import { createWindowLog } from '#reference/layers/gossip/retention/window-log.ts';
import { linksAfter, linksFor } from '#reference/node/authoring/links.ts';
import { HOURS, chain, idOf, siblings, signerOf, write } from '#test/support/village.ts';

const [ann, ben] = [signerOf('ann'), signerOf('ben')];

/** The links of Ann's next record where these are held, and the ids that were read for them. */
const linksAmong = (...held: readonly SignedRecord[]) => {
  const log = createLog(HOURS);
  const stored = new Map(held.map((record) => [record.id, record]));
  for (const record of held) expect(log.add(record)).toBe(true);
  const reads: RecordId[] = [];
  const read = (id: RecordId): SignedRecord | undefined => {
    reads.push(id);
    return stored.get(id);
  };
  return { links: linksFor(log, ann.did, read), reads };
};

describe('the next record of an author', () => {
  it('is the first where none is held', () => {
    const nothing = { sequence: 1, previous: null, parents: [], previousTimestamp: 0 };
    expect(linksAmong().links).toEqual(nothing);
  });

  it('follows its own last one and names the heads of others, sorted', () => {
    const own = chain(ann, 2);
    const others = [...chain(ben, 1), write(signerOf('cem')), write(signerOf('dia'))];
    const { links } = linksAmong(...own, ...others);
    expect(links).toEqual({
      sequence: 3,
      previous: own[1]!.id,
      parents: others.map(idOf).sort(),
      previousTimestamp: own[1]!.timestamp,
    });
  });

  it('names nothing that is named already, and its own last one only once', () => {
    const [first] = chain(ben, 1) as [SignedRecord];
    const own = write(ann, { seeing: [first] });
    expect(linksAmong(first, own).links).toMatchObject({ previous: own.id, parents: [] });
  });

  it('follows the longest of its branches, and of two as long the one with the smaller id', () => {
    const pair = siblings(ann, 2) as [SignedRecord, SignedRecord];
    expect(linksAmong(...pair).links).toMatchObject({
      sequence: 2,
      previous: pair[0].id,
      parents: [],
    });
    const longer = write(ann, { after: pair[1] });
    expect(linksAmong(...pair, longer).links).toMatchObject({
      sequence: 3,
      previous: longer.id,
      parents: [],
    });
  });

  it('names so many parents as a record may, the smallest ids, and reads few records for it', () => {
    const others = Array.from({ length: 300 }, (_, index) => write(signerOf(`other ${index}`)));
    const [own] = chain(ann, 1) as [SignedRecord];
    const { links, reads } = linksAmong(own, ...others);
    expect(links.parents).toEqual(others.map(idOf).sort().slice(0, PARENTS_MAX));
    expect(reads.length).toBeLessThanOrEqual(PARENTS_MAX + 2);
  });
});

describe('the next record where own ones may have left', () => {
  const own = chain(ann, 5);
  const end = own.at(-1)!;

  /** The sequence and the floor of Ann's sixth record where these of the first five are held. */
  const placeAmong = (...sequences: readonly number[]) => {
    const log = createWindowLog(HOURS);
    const held = sequences.map((sequence) => own[sequence - 1]!);
    for (const record of held) {
      for (const id of log.missing(record)) log.pass(id);
      expect(log.add(record)).toBe(true);
    }
    const read = (id: RecordId) => held.find((record) => record.id === id);
    const { sequence, previous, floor } = linksAfter(end, log, ann.did, read);
    return { sequence, previous, floor };
  };

  it.each([
    ['all', [1, 2, 3, 4, 5], 1],
    ['the last three', [3, 4, 5], 3],
    ['the last alone', [5], 5],
    ['all but one in the middle', [1, 2, 4, 5], 4],
    ['all but the last', [1, 2, 3, 4], 6],
    ['none', [], 6],
  ])('lets others wait for what it can give them: %s held', (_what, held, floor) => {
    const place = { sequence: 6, previous: end.id, floor: floor === 1 ? undefined : floor };
    expect(placeAmong(...held)).toEqual(place);
  });
});
