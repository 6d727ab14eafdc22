/** Generates the genuine, changed and forged records on which lab 06 (signed record) tests the learner's `open`. */
import type { RecordId } from '#contracts/identifiers.ts';
import type { Draft, SignedRecord } from '#contracts/records.ts';
import type { Random } from '#reference/sim/random.ts';
import { didOf } from '../reference/did.ts';
import type { Claim } from './opening.ts';
import { drawDraft, drawHex, drawPeople, idOf, recordText, sealed, signed } from '../people.ts';

const HONEST = {
  expected: 'accepted',
  because: 'the id belongs to the content, and ann has signed it',
} as const;

/** Returns the words for a record in the description of an input. */
const nounOf = (isFirst: boolean): string =>
  isFirst ? 'a record with previous: null' : 'a record';

const ID_BECAUSE = 'the id is the hash of what ann wrote, and this is something else';

/** Genuine records with further fields, with empty and falsy values, and of another kind. */
export const drawUnusual = (random: Random): readonly Claim[] => {
  const people = drawPeople(random);
  const draft = drawDraft(random, people);
  const changes: { readonly [words: string]: Partial<Draft> } = {
    'with the further field certificate': { certificate: drawHex(random) as RecordId },
    'with parents: [] and timestamp: 0': { parents: [], timestamp: 0 },
    'with spaces around its memo': { body: { ...draft.body, memo: ' Caf\u00E9 ' } },
    'of the kind icn/note/1, without accounts and with the further field floor': {
      kind: 'icn/note/1',
      topic: 'garden:notes',
      floor: 1,
      body: { text: 'hello' },
    },
  };
  const claims = Object.entries(changes).map(([words, change]) => ({
    record: sealed({ ...draft, ...change }, people.ann),
    story: `ann signed a record ${words}, and nobody has changed it`,
    ...HONEST,
  }));
  const reversed = Object.fromEntries(Object.entries(sealed(draft, people.ann)).reverse());
  const story = 'ann signed a record, and its fields come in another order: signature and id first';
  return [...claims, { record: reversed as unknown as SignedRecord, story, ...HONEST }];
};

/** The records of `drawUnusual`, and each again with a signature that was made for another record. */
export const drawUnusualForgeries = (random: Random): readonly Claim[] => {
  const claims = drawUnusual(random);
  const forgeries = claims.map(({ record, story }, index): Claim => ({
    record: { ...record, signature: claims.at(index - 1)!.record.signature },
    story: `${story.replace(', and nobody has changed it', '')}; ben has put the signature of another record into it`,
    expected: 'signature_invalid',
    because: 'every record needs the signature of its author for its own id',
    genuine: record,
  }));
  return [...claims, ...forgeries];
};

/** Records with small changes, which code misses if it normalises a record before hashing it. */
export const drawSubtle = (random: Random): readonly Claim[] => {
  const people = drawPeople(random);
  const draft = drawDraft(random, people);
  const genuine = sealed(draft, people.ann);
  const { body, parents } = draft;
  const changes = {
    'changed the kind': { kind: 'icn/note/1' },
    'added the field floor: 0': { floor: 0 },
    'repeated a parent': { parents: [parents[0], ...parents] },
    'changed the order of the accounts': {
      body: { ...body, accounts: body.accounts.toReversed() },
    },
    'added a field id to the body': { body: { ...body, id: genuine.id } },
    'changed the timestamp and signed the old id': {
      timestamp: 1,
      signature: signed(people.ben, recordText(genuine.id)),
    },
    'added the field certificate': { certificate: genuine.id },
    'added the field signatures: []': { signatures: [] },
    'added the field note: null to the body': { body: { ...body, note: null } },
    'put a space behind the memo': { body: { ...body, memo: `${body.memo} ` } },
    'written the topic in capital letters': { topic: draft.topic.toUpperCase() },
  };
  return Object.entries(changes).map(([deed, change]) => ({
    record: { ...genuine, ...change } as SignedRecord,
    story: `ann signed a record, and ben has ${deed}`,
    expected: 'id_mismatch',
    because: `${ID_BECAUSE}; the id is checked first`,
    genuine,
  }));
};

/** A genuine record, and copies with one change each. With `isFirst`, it is its author's first record. */
export const drawChanged = (random: Random, isFirst: boolean): readonly Claim[] => {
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
    genuine: record,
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
      because: 'others would store and ask for this record under a wrong id',
    },
    renamed(
      'changed the last character of the id',
      record.id.slice(0, -1) + (record.id.endsWith('0') ? '1' : '0'),
    ),
    renamed('written the id in capital letters', record.id.toUpperCase()),
    renamed('left out the second half of the id', record.id.slice(0, 32)),
    renamed('added a character to the id', `${record.id}0`),
    renamed('left the id empty', ''),
  ];
};

/** Records with the right id, signed by their author or not. */
export const drawSigned = (random: Random, isFirst: boolean): readonly Claim[] => {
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
    genuine: record,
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
      'everybody can write the DID of ann into a record',
      signed(ben, recordText(record.id)),
    ),
    wrong(
      `ann is named as the author of ${noun}, and its signature is an empty string`,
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
      'without domain separation, a signature for another purpose becomes one for a record',
      signed(ann, record.id),
    ),
    {
      record: { ...dora, id, signature: `AQ${'A'.repeat(84)}` },
      story: 'dora is the author of a record, and has a small-order key',
      described: 'whose signature is valid for every message',
      expected: 'signature_invalid',
      because: 'a signature that is valid for every message proves nothing (06.4)',
      genuine: record,
    },
  ];
};
