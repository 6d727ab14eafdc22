/**
 * Makes the ledger entries for the simulated network of lab 07 (gossip). Their authors have names such as ann, and sign
 * without public-key cryptography.
 *
 * The reference's records layer validates an entry's shape, network, id and topic. A keyed hash replaces the Ed25519
 * signature, and detects forgeries too. Signatures are the subject of lab 06, and real ones would slow lab 07 down by a
 * second.
 */
import { createHash } from 'node:crypto';
import type { Did, Json, NetworkId, RecordId, Topic } from '#contracts/identifiers.ts';
import type { EntryLine, Records, SignedRecord, Signer } from '#contracts/records.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createRecords } from '#reference/layers/records/records.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import type { Name } from './step.ts';

export const TOPIC: Topic = 'ledger:hours';
const NETWORK = createHash('sha256').update('a world of labs').digest('hex') as NetworkId;

export const content = createContent();

const seal = (did: Did, message: Uint8Array): Buffer =>
  createHash('sha512').update(did).update(message).digest();

const judge: Records = createRecords({
  content,
  network: NETWORK,
  verify: (did, message, signature) => seal(did, message).equals(signature),
});

type Opened = ReturnType<Records['open']>;
const opened = new WeakMap<object, { readonly outcome: Opened; readonly json: string }>();

/** Validates a record. All nodes share a cache of the results. A result that a node has mutated is computed again. */
const open = (claim: Json): Opened => {
  const known = typeof claim === 'object' && claim !== null ? opened.get(claim) : undefined;
  if (known && JSON.stringify(known.outcome) === known.json) return known.outcome;
  const outcome = judge.open(claim);
  if (outcome.ok) Object.freeze(outcome.value);
  if (typeof claim === 'object' && claim !== null)
    opened.set(Object.freeze(claim), { outcome, json: JSON.stringify(outcome) });
  return outcome;
};

/** The records layer that all nodes share. It is frozen, so that no node can change it. */
export const records: Records = Object.freeze({ ...judge, open });

const signers = new Map<string, Signer>();

/** The signer of that name: the same in every run. */
export const signerOf = (name: string): Signer => {
  const known = signers.get(name);
  if (known) return known;
  const { did } = createSigner(createHash('sha256').update(`world ${name}`).digest());
  const signer: Signer = { did, sign: (message) => seal(did, message) };
  signers.set(name, signer);
  return signer;
};

/** Returns the name that belongs to a DID. An unknown DID is shown as `stranger` and its last letters. */
export const nameOf = (did: unknown): string => {
  for (const [name, signer] of signers) if (signer.did === did) return name;
  return `stranger ${String(did).slice(-6)}`;
};

/** The author of an entry: a node, the Byzantine outsider `mallory`, or `outlaw`, who may not publish. */
export type Author = Name | 'mallory' | 'outlaw';

/** The fields of an entry that its author chooses; `write` fills in the rest. */
export interface EntryDraft {
  readonly sequence: number;
  readonly previous: RecordId | null;
  readonly parents?: readonly RecordId[];
  readonly topic?: Topic;
  readonly memo?: string;
  /** The entry's debits and credits. By default it has none. */
  readonly lines?: readonly EntryLine[];
}

/** Signs an entry. If it has no lines, gossip carries it like any other, but it changes no balance. */
export const write = (author: Author, draft: EntryDraft): SignedRecord => {
  const signer = signerOf(author);
  return records.sign(
    {
      kind: 'icn/entry/1',
      network: NETWORK,
      topic: draft.topic ?? TOPIC,
      author: signer.did,
      sequence: draft.sequence,
      previous: draft.previous,
      parents: [...(draft.parents ?? [])].sort(),
      timestamp: draft.sequence,
      body: { accounts: draft.lines ?? [], memo: draft.memo ?? '' },
    },
    signer,
  );
};

/** Returns an id that no record has. */
export const inventedId = (text: string): RecordId =>
  createHash('sha256').update(`invented ${text}`).digest('hex') as RecordId;
