/**
 * The `versus` comparison of lab 06 (signed record). It compares the results on which all correct implementations
 * agree: DIDs, keys, and the verdicts about signatures and records.
 */
import { comparison, type Comparison } from '#checkpoint';
import type { SignedRecord } from '#contracts/records.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { tools } from '../tools.ts';
import { drawDraft, drawPeople, recordText, sealed, signed } from '../people.ts';

interface Sent {
  readonly record: SignedRecord;
  readonly story: string;
}

export const versus: Comparison = comparison<Sent>({
  noun: 'record',
  place: { file: 'record.ts', symbol: 'open' },
  inputs: ({ random }) =>
    Array.from({ length: 40 }, (): Sent => {
      const people = drawPeople(random);
      const record = sealed(drawDraft(random, people, random.next() < 0.5), people.ann);
      const { ben } = people;
      return random.pick<Sent>([
        { record, story: 'a record as ann signed it' },
        {
          record: { ...record, sequence: 1 + record.sequence },
          story: 'a record with another number',
        },
        { record: { ...record, author: ben.did }, story: 'a record with another author' },
        {
          record: { ...record, signature: signed(ben, recordText(record.id)) },
          story: 'a record with the signature of ben',
        },
        { record: { ...record, signature: '' }, story: 'a record without a signature' },
      ]);
    }),
  observe(parts, { record }) {
    const { didOf, keyOf, isSignedBy, open } = functionsOf(parts);
    const key = keyOf(record.author);
    const did = key instanceof Uint8Array ? didOf(key) : undefined;
    const isSigned = isSignedBy(tools, record.author, recordText(record.id), record.signature);
    return {
      points: [
        { at: 'keyOf of the author', shows: { key: wordsOf(key) } },
        { at: 'didOf of this key', shows: { did: wordsOf(did) } },
        { at: 'isSignedBy', shows: { answer: wordsOf(isSigned) } },
        { at: 'open', shows: { verdict: wordsOf(open(tools, record)) } },
        { at: 'open of the same record again', shows: { verdict: wordsOf(open(tools, record)) } },
      ],
    };
  },
  inputText: ({ record, story }) =>
    record.previous === null ? `${story}, with previous: null` : story,
});
