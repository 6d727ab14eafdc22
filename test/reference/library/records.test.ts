import { describe, expect, it } from 'vitest';
import { create as createContent } from '#reference/layers/content/content.ts';
import {
  createRecords,
  createSigner,
  isDid,
  isKind,
  isRecordId,
  type Json,
  type SignedRecord,
} from '#reference/library/records.ts';
import { networkOf } from '#reference/node/genesis.ts';
import { genesis } from '#test/support/histories.ts';

const records = createRecords({ network: 'orchard' });
const [ann, ben] = [createSigner(), createSigner()];
const note = { topic: 'notes:garden', kind: 'icn/note/1', body: { text: 'Frost' } } as const;

const reread = (record: SignedRecord) => records.open(JSON.parse(JSON.stringify(record)));

describe('a new record', () => {
  it('follows the last one of its author, and names what the author has seen', () => {
    const first = records.write(ann, note);
    const others = [1, 2].map((hour) => records.write(ben, { ...note, timestamp: hour }));
    const next = records.write(ann, { ...note, previous: first, parents: others });
    expect(next).toMatchObject({ sequence: 2, previous: first.id, author: ann.did });
    expect(next.parents).toEqual(others.map(({ id }) => id).toSorted());
    expect(next.timestamp).toBeGreaterThanOrEqual(first.timestamp);
    expect(reread(next)).toEqual({ ok: true, value: next });
  });

  it('is never dated before the last one, even if the clock was set back', () => {
    const late = records.write(ann, { ...note, timestamp: Date.now() + 1e9 });
    expect(records.write(ann, { ...note, previous: late }).timestamp).toBe(late.timestamp);
  });

  it('is not signed if others would refuse it', () => {
    const bens = records.write(ben, note);
    const write = (changes: object) => () => records.write(ann, { ...note, ...changes });
    expect(write({ topic: 'garden' })).toThrow(
      /^topic: expected .* such as notes:garden, got garden/,
    );
    expect(write({ body: { text: 'x'.repeat(20_000) } })).toThrow(RangeError);
    expect(write({ previous: bens })).toThrow('previous: expected a record by the signer');
    expect(write({ parents: [records.write(ann, note)] })).toThrow('records by others');
    expect(write({ topic: 'notes:house', parents: [bens] })).toThrow('records in notes:house');
  });
});

it('refuses the records of another network', () => {
  const others = createRecords({ network: 'vineyard' });
  expect(reread(others.write(ann, note))).toMatchObject({ ok: false, status: 'network_mismatch' });
});

it('names a network by what its members agreed on, as a node does', () => {
  const networkFor = (network: Json) => createRecords({ network }).write(ann, note).network;
  expect(networkFor({ name: 'a', members: 2 })).toBe(networkFor({ members: 2, name: 'a' }));
  expect(networkFor(JSON.parse(JSON.stringify(genesis)) as Json)).toBe(
    networkOf(genesis, createContent()).id,
  );
  expect(() => createRecords({ network: Number.NaN })).toThrow(TypeError);
});

it('has the same signer for the same seed, and else a new one', () => {
  const seed = new Uint8Array(32).fill(7);
  expect(createSigner(seed).did).toBe(createSigner(seed).did);
  expect(ann.did).not.toBe(ben.did);
  expect(() => createSigner(new Uint8Array(31))).toThrow(RangeError);
});

it('tells names and kinds from others', () => {
  const record: SignedRecord = records.write(ann, note);
  expect(isDid(ann.did)).toBe(true);
  expect(isDid(ann.did.replace(/.$/, '0'))).toBe(false);
  expect(isRecordId(record.id)).toBe(true);
  expect(isRecordId(record.id.toUpperCase())).toBe(false);
  expect(isKind(record, 'icn/note/1') && record.body.text).toBe('Frost');
  expect(isKind(record, 'icn/entry/1')).toBe(false);
});
