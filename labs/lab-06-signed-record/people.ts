/** Generates the test data of lab 06 (signed record): people with key pairs, and records that they sign. */
import type { NetworkId, RecordId } from '#contracts/identifiers.ts';
import type { Draft, SignedRecord, Signer } from '#contracts/records.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createRecords } from '#reference/layers/records/records.ts';
import { encodeSignature } from '#reference/layers/records/signature.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import type { Random } from '#reference/sim/random.ts';
import { bytesOf } from './tools.ts';

export interface People {
  readonly ann: Signer;
  readonly ben: Signer;
  readonly cleo: Signer;
}

export const drawPeople = (random: Random): People => ({
  ann: createSigner(random.bytes(32)),
  ben: createSigner(random.bytes(32)),
  cleo: createSigner(random.bytes(32)),
});

/** A signature over a message, as records carry it. */
export const signed = (signer: Signer, text: string): string =>
  encodeSignature(signer.sign(bytesOf(text)));

export const drawHex = (random: Random): string => Buffer.from(random.bytes(32)).toString('hex');

const MEMOS = ['roof repair', 'bread', 'bicycle', 'piano lessons', 'firewood'];

/** Generates an unsigned entry in which ann owes ben some hours. Amounts are in hundredths. */
export const drawDraft = (
  random: Random,
  { ann, ben }: People,
  isFirst = false,
): Draft<'icn/entry/1'> => {
  const amount = String(100 * (1 + random.integer(9)));
  return {
    kind: 'icn/entry/1',
    network: drawHex(random) as NetworkId,
    topic: 'ledger:hours',
    author: ann.did,
    sequence: isFirst ? 1 : 2 + random.integer(8),
    previous: isFirst ? null : (drawHex(random) as RecordId),
    parents: [drawHex(random), drawHex(random)].sort() as RecordId[],
    timestamp: 1_750_000_000_000 + random.integer(1_000_000),
    body: {
      accounts: [
        { account: ben.did, debit: amount },
        { account: ann.did, credit: amount },
      ],
      memo: random.pick(MEMOS),
    },
  };
};

const content = createContent();

/** Computes the id of a record from its content. */
export const idOf = (draft: object): RecordId => {
  const id = content.id({ ...draft });
  if (!id.ok) throw new Error(id.reason);
  return id.value as RecordId;
};

/** Adds the id and the signature of `signer` to a draft. */
export const sealed = (draft: Draft, signer: Signer): SignedRecord =>
  createRecords({ content, network: draft.network }).sign(draft, signer);

export const recordText = (id: string): string => `icn/v1/record:${id}`;
