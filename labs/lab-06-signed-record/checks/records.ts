/** 06.5 and 06.6: an id is computed, and only the author signs. */
import type { Check } from '#checkpoint';
import type { RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { didOf } from '../reference/did.ts';
import { type Claim, opening } from './opening.ts';
import { drawDraft, drawHex, drawPeople, idOf, recordText, sealed, signed } from './people.ts';

const HONEST = {
  expected: 'accepted',
  because: 'the id belongs to the content, and ann has signed it',
} as const;

/** A record in a story. */
const nounOf = (isFirst: boolean): string =>
  isFirst ? 'a record with previous: null' : 'a record';

const ID_BECAUSE = 'the id is the hash of what ann wrote, and this is something else';

const idCheck = opening({
  id: '06.5',
  law: 'An id is computed, and never believed',
  points: 14,
  // 06.6 judges the signature.
  isRight: (verdict, expected) => (verdict === 'id_mismatch') === (expected === 'id_mismatch'),
  proves: (count) => `${count} records: honest ones, and others with one changed field each`,
  draw(random, isFirst) {
    const people = drawPeople(random);
    const draft = drawDraft(random, people, isFirst);
    const record = sealed(draft, people.ann);
    const noun = nounOf(isFirst);
    const { body } = draft;
    const changed = (action: string, change: Partial<SignedRecord>): Claim => ({
      record: { ...record, ...change },
      story: `ann signed ${noun}, and ben has ${action}`,
      expected: 'id_mismatch',
      because: ID_BECAUSE,
    });
    const renamed = (action: string, id: string): Claim => ({
      record: {
        ...record,
        id: id as RecordId,
        signature: signed(people.ann, recordText(id)),
      },
      story: `ann has ${action}, and signed this id`,
      expected: 'id_mismatch',
      because: 'one content would have two ids, and would count twice',
    });
    const [debit, credit] = body.accounts as [object, object];
    const accounts = [
      { ...debit, debit: '100000' },
      { ...credit, credit: '100000' },
    ] as unknown as typeof body.accounts;
    const { memo: _, ...withoutMemo } = body;
    return [
      {
        record,
        story: `ann signed ${noun}, and nobody has changed it`,
        expected: 'accepted',
        because: 'ann computed the id before the record had an id and a signature',
      },
      changed('changed the hours', { body: { ...body, accounts } }),
      changed('changed the memo', { body: { ...body, memo: 'a new roof' } }),
      changed('left out the memo', { body: withoutMemo }),
      changed('named himself as the author', { author: people.ben.did }),
      changed('changed the topic', { topic: 'ledger:euros' }),
      changed('changed the network', { network: drawHex(random) as typeof record.network }),
      changed('changed the sequence', { sequence: record.sequence + 1 }),
      changed('changed previous', { previous: drawHex(random) as RecordId }),
      changed('left out the parents', { parents: [] }),
      changed('changed the order of the parents', { parents: record.parents.toReversed() }),
      changed('changed the timestamp', { timestamp: record.timestamp + 1 }),
      changed('added the field floor', { floor: 2 }),
      {
        ...changed('put the id of another record in it', {
          id: idOf({ ...draft, sequence: draft.sequence + 1 }),
        }),
        because: 'others would store and ask for this record under a wrong name',
      },
      renamed(
        'changed the last letter of the id',
        record.id.slice(0, -1) + (record.id.endsWith('0') ? '1' : '0'),
      ),
      renamed('written the id in capital letters', record.id.toUpperCase()),
      renamed('left out the second half of the id', record.id.slice(0, 32)),
      renamed('added a letter to the id', `${record.id}0`),
      renamed('left the id empty', ''),
    ];
  },
});

const authorCheck = opening({
  id: '06.6',
  law: 'Only the author can sign a record',
  points: 12,
  after: ['06.3', '06.4', '06.5'],
  isRight: (verdict, expected) => verdict === expected,
  proves: (count) => `${count} records, signed by their author, by others, or for another purpose`,
  draw(random, isFirst) {
    const people = drawPeople(random);
    const { ann, ben } = people;
    const draft = drawDraft(random, people, isFirst);
    const noun = nounOf(isFirst);
    const record = sealed(draft, ann);
    const later = sealed({ ...draft, sequence: draft.sequence + 1 }, ann);
    const wrong = (story: string, because: string, signature: string): Claim => ({
      record: { ...record, signature },
      story,
      expected: 'signature_invalid',
      because,
    });
    const dora = {
      ...draft,
      author: didOf(Uint8Array.of(1, ...new Uint8Array(31))) as typeof ann.did,
    };
    const id = idOf(dora);
    return [
      { record, story: `ann is the author of ${noun}, and she has signed it`, ...HONEST },
      {
        record: sealed({ ...draft, author: ben.did }, ben),
        story: 'ben is the author of a record that says "ann owes ben", and he has signed it',
        expected: 'accepted',
        because: 'open finds out who wrote a record; whether ben may write this is for the ledger',
      },
      wrong(
        `ann is named as the author of ${noun}, and ben has signed it`,
        'everybody can write the name of ann into a record',
        signed(ben, recordText(record.id)),
      ),
      wrong(
        `ann is named as the author of ${noun}, and its signature is an empty text`,
        'everybody can leave out the signature',
        '',
      ),
      wrong(
        'ann has signed another record, and ben has copied the signature into this one',
        'the signature covers the id of the other record',
        later.signature,
      ),
      wrong(
        'ann has signed the id without icn/v1/record: in front, for another program',
        'without the purpose in front, a signature for something else can become one for a record',
        signed(ann, record.id),
      ),
      {
        record: { ...dora, id, signature: `AQ${'A'.repeat(84)}` },
        story: 'dora is the author of a record, and her signature fits every text',
        expected: 'signature_invalid',
        because: 'a signature that fits every text proves nothing (06.4)',
      },
      {
        record,
        story: 'ben has sent two forged copies of a record of ann, and now the honest one comes',
        expected: 'accepted',
        because: 'if a forged record changed this verdict, everybody could silence ann',
        forged: [
          { ...record, timestamp: record.timestamp + 1 },
          { ...record, signature: signed(ben, recordText(record.id)) },
        ],
      },
    ];
  },
});

export const recordChecks: readonly Check[] = [idCheck, authorCheck];
