/**
 * `murmuration-kit/records`: signed records. Anybody can check who wrote a record, that nothing in it was changed, and
 * which records its author had seen.
 */
import { randomBytes } from 'node:crypto';
import type { EntryBody, NoteBody } from '#contracts/bodies.ts';
import { HASH_PATTERN, type Did, type Json, type RecordId } from '#contracts/identifiers.ts';
import { asJson, type Draft, type RecordStatus, type Signer } from '#contracts/records.ts';
import { decodeDid } from '#reference/records/did.ts';
import { createSigner as signerOf } from '#reference/records/signer.ts';
import { openNetwork } from './replicas/network.ts';
import { checkTopic } from './replicas/topic.ts';

export type { EntryBody, EntryLine, NoteBody } from '#contracts/bodies.ts';
export type { Did, Json, RecordId } from '#contracts/identifiers.ts';
export type { RecordStatus, Signer } from '#contracts/records.ts';

/** What a record says, for each kind that you can write. */
export interface RecordBodies {
  /** Any text of up to 16 KiB, such as JSON of your own. */
  readonly 'icn/note/1': NoteBody;
  /** A payment: see `payment` in `murmuration-kit/ledger`. Its topic is `ledger:` and a currency. */
  readonly 'icn/entry/1': EntryBody;
}

/** The kinds of records that you can write. */
export type RecordKind = keyof RecordBodies;

/** A record that its author signed. It is JSON. To store or send it, keep every field, also those not listed here. */
export interface SignedRecord<Body = unknown> {
  /** The hash of everything except the signature. */
  readonly id: RecordId;
  /** The hash of the `network` that was given to `createRecords`. */
  readonly network: string;
  readonly topic: string;
  /** `isKind` tells TypeScript what the body is. Others may write kinds that you cannot write. */
  readonly kind: string;
  readonly author: Did;
  /** Counts the records of the author in this topic, from 1. */
  readonly sequence: number;
  /** The record of the author before this one. */
  readonly previous: RecordId | null;
  /** The newest records by others that the author had seen. */
  readonly parents: readonly RecordId[];
  /** Milliseconds since 1970, by the clock of the author. */
  readonly timestamp: number;
  readonly body: Body;
  readonly signature: string;
}

/** A new record, in the words of its author. */
export interface NewRecord<Kind extends RecordKind = RecordKind> {
  /** A prefix and a name, such as `notes:garden`. */
  readonly topic: string;
  readonly kind: Kind;
  readonly body: RecordBodies[Kind];
  /** The last record of the same author in this topic. The first record has none. */
  readonly previous?: SignedRecord | undefined;
  /** The newest records by others that the author has seen in this topic, at most 16. */
  readonly parents?: readonly SignedRecord[] | undefined;
  /** Milliseconds since 1970. By default the present, but not before `previous`. */
  readonly timestamp?: number | undefined;
}

/** A record, or why a value is none: `status` for your program, `reason` for people. */
export type Opened =
  | { readonly ok: true; readonly value: SignedRecord }
  | { readonly ok: false; readonly status: RecordStatus; readonly reason: string };

/** Writes and reads the records of one network. */
export interface Records {
  /**
   * Signs a new record. Throws a RangeError if others would refuse the record, and says why.
   * Keep the result: two records after the same `previous` are a fork, which everybody can prove.
   */
  write<Kind extends RecordKind>(
    signer: Signer,
    record: NewRecord<Kind>,
  ): SignedRecord<RecordBodies[Kind]>;
  /** Checks what came from a file or from a stranger. Never throws. */
  open(value: unknown): Opened;
}

/** What `createRecords` needs to know. */
export interface RecordsOptions {
  /**
   * What the members agreed on: a name, or any other JSON. Records of other networks are refused. For the records of a
   * node, this is the content of its `networkFile`.
   */
  readonly network: Json;
}

/** Writes and reads the records of one network. Throws a TypeError if `network` is no JSON. */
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
      return record as SignedRecord as SignedRecord<RecordBodies[typeof kind]>;
    },
  };
};

/**
 * A signer with an Ed25519 key. The seed is the secret: 32 random bytes that you keep. Without a seed the key is new, and
 * it is lost with the signer. Throws a RangeError if the seed has another length.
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
