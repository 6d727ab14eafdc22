/**
 * `murmuration-kit/records`: writes and verifies signed records. Anybody can check who wrote a record, that nothing in
 * it was changed, and which records its author had seen.
 */
import { randomBytes } from 'node:crypto';
import type { EntryBody, NoteBody } from '#contracts/bodies.ts';
import { HASH_PATTERN, type Did, type Json, type RecordId } from '#contracts/identifiers.ts';
import { asJson, type Draft, type RecordStatus, type Signer } from '#contracts/records.ts';
import { decodeDid } from '#reference/layers/records/did.ts';
import { createSigner as signerOf } from '#reference/layers/records/signer.ts';
import { copyRecord } from './copy.ts';
import { openNetwork } from './replicas/network.ts';
import { checkTopic } from './replicas/topic.ts';

export type { EntryBody, EntryLine, NoteBody } from '#contracts/bodies.ts';
export type { Did, Json, RecordId } from '#contracts/identifiers.ts';
export type { RecordStatus, Signer } from '#contracts/records.ts';

/** The body of each kind of record that you can write. */
export interface RecordBodies {
  /** Any text of up to 16 KiB, such as JSON of your own. */
  readonly 'icn/note/1': NoteBody;
  /** A payment: see `payment` in `murmuration-kit/ledger`. Its topic is `ledger:` and a currency. */
  readonly 'icn/entry/1': EntryBody;
}

/** The kinds of records that you can write. */
export type RecordKind = keyof RecordBodies;

/** A record that its author signed. It is JSON. To store or send it, keep every field, including unlisted ones. */
export interface SignedRecord<Body = unknown> {
  /** The hash of everything except the signature. */
  readonly id: RecordId;
  /** The hash of the `network` that was given to `createRecords`. */
  readonly network: string;
  readonly topic: string;
  /** The kind of the record. `isKind` narrows the type of the body. Other nodes may write kinds that you cannot. */
  readonly kind: string;
  readonly author: Did;
  /** The number of this record among the author's records in this topic, from 1. */
  readonly sequence: number;
  /** The id of the author's previous record in this topic. Null for the first record. */
  readonly previous: RecordId | null;
  /** The newest records by others that the author had seen. */
  readonly parents: readonly RecordId[];
  /** Milliseconds since 1970, by the clock of the author. */
  readonly timestamp: number;
  readonly body: Body;
  readonly signature: string;
}

/** The fields that an author chooses for a new record. */
export interface NewRecord<Kind extends RecordKind = RecordKind> {
  /** The topic: a prefix and a name, such as `notes:garden`. */
  readonly topic: string;
  readonly kind: Kind;
  readonly body: RecordBodies[Kind];
  /** The last record of the same author in this topic. The first record has none. */
  readonly previous?: SignedRecord | undefined;
  /** The newest records by others that the author has seen in this topic, at most 16. */
  readonly parents?: readonly SignedRecord[] | undefined;
  /**
   * The time, in milliseconds since 1970. Default: the current time, or the timestamp of `previous` if that is later.
   */
  readonly timestamp?: number | undefined;
}

/** A record, or the reason why a value is not a record. `status` is for your program, and `reason` is for people. */
export type Opened =
  | { readonly ok: true; readonly value: SignedRecord }
  | { readonly ok: false; readonly status: RecordStatus; readonly reason: string };

/** Writes and reads the records of one network. */
export interface Records {
  /**
   * Signs a new record. If other nodes would refuse the record, throws a RangeError with the reason. The caller must
   * store the result and pass it as the next `previous`, because two records with the same `previous` are a fork, which
   * everybody can prove.
   */
  write<Kind extends RecordKind>(
    signer: Signer,
    record: NewRecord<Kind>,
  ): SignedRecord<RecordBodies[Kind]>;
  /** Checks an untrusted value, such as one from a file or a peer, and returns it as a record. Never throws. */
  open(value: unknown): Opened;
}

/** The options of `createRecords`. */
export interface RecordsOptions {
  /**
   * Identifies the network: a name, or any other JSON that the members agreed on. Records of other networks are
   * refused. For the records of a node, use the content of its `networkFile`.
   */
  readonly network: Json;
}

/** Makes the functions that write and read the records of one network. Throws a TypeError if `network` is not JSON. */
export const createRecords = (options: RecordsOptions): Records => {
  const { network, layer } = openNetwork(options.network);
  return {
    open: (value) => layer.open(value as Json),
    write(signer, { topic, kind, body, previous, parents = [], timestamp }) {
      checkTopic(topic);
      const isOwn = (record: SignedRecord): boolean => record.author === signer.did;
      if (previous && !isOwn(previous))
        throw new RangeError('previous: expected a record by the signer');
      if (parents.some(isOwn)) throw new RangeError('parents: expected records by others');
      if ([previous, ...parents].some((link) => link && link.topic !== topic)) {
        throw new RangeError(`previous and parents: expected records in ${topic}`);
      }
      const draft: Draft = {
        kind,
        network,
        topic,
        author: signer.did,
        sequence: (previous?.sequence ?? 0) + 1,
        previous: previous?.id ?? null,
        parents: [...new Set(parents.map(({ id }) => id))].sort(),
        timestamp: timestamp ?? Math.max(Date.now(), previous?.timestamp ?? 0),
        body,
      };
      const record = layer.sign(draft, signer);
      const opened = layer.open(asJson(record));
      if (!opened.ok) throw new RangeError(`${opened.status}, ${opened.reason}`);
      return copyRecord(record) as SignedRecord as SignedRecord<RecordBodies[typeof kind]>;
    },
  };
};

/**
 * Makes a signer with an Ed25519 key. The seed is the secret: 32 random bytes that you must store. Without a seed, the
 * key is new and is lost with the signer. Throws a RangeError if the seed has another length.
 */
export const createSigner = (seed: Uint8Array = randomBytes(32)): Signer => signerOf(seed);

/** Whether a text is the DID of an Ed25519 key, such as `did:key:z6Mk...`. */
export const isDid = (text: string): text is Did => decodeDid(text).ok;

/** Whether a text has the form of a record id: 64 lower-case hex digits. */
export const isRecordId = (text: string): text is RecordId => HASH_PATTERN.test(text);

/** Whether a record is of this kind. If it is, TypeScript knows its body. */
export const isKind = <Kind extends RecordKind>(
  record: SignedRecord,
  kind: Kind,
): record is SignedRecord<RecordBodies[Kind]> => record.kind === kind;
