/**
 * Layer 6, identity and signed records: proves who wrote a record, and that nobody has changed it.
 *
 * A record is the unit that authors sign. Its id is the hash of its content, and its signature covers the id. Its
 * fields `previous` and `parents` refer to the records that its author had seen.
 *
 * The node answers three questions separately:
 *
 * - Who is at the other end of the connection? The handshake proves that.
 * - Who wrote the record? The signature proves that.
 * - May the author publish it? The policy of the topic decides that.
 */
import type { RecordBodies, RecordKind } from './bodies.ts';
import type { Content } from './content.ts';
import type { Did, Json, NetworkId, RecordId, Topic } from './identifiers.ts';
import type { Outcome } from './outcome.ts';

export * from './bodies.ts';

/** Maximum number of parents of a record. */
export const PARENTS_MAX = 16;
/** Maximum size of a signed record, in canonical bytes. */
export const RECORD_BYTES_MAX = 65_536;
/** A record before it has an id and a signature. */
export interface Draft<Kind extends RecordKind = RecordKind> {
  readonly kind: Kind;
  readonly network: NetworkId;
  readonly topic: Topic;
  readonly author: Did;
  /** The number of this record among the author's records in this topic, from 1. */
  readonly sequence: number;
  /** The author's record before this one in this topic; null for sequence 1. */
  readonly previous: RecordId | null;
  /** The heads by other authors that the author had seen in this topic. Sorted, and at most `PARENTS_MAX`. */
  readonly parents: readonly RecordId[];
  /**
   * The time of signing, in milliseconds since 1970, by the author's clock. In a ledger, it is never earlier than the
   * timestamp of `previous`.
   */
  readonly timestamp: number;
  /**
   * Peers need not wait for records of this author whose sequence is below `floor`. The field is for topics with a
   * retention, which delete old records.
   */
  readonly floor?: number;
  /**
   * The id of a certificate (a decision of the council) that the author had seen. Only ledger entries have this field.
   * The grants of credit in this certificate and in all earlier ones count for the entry, and for all records that have
   * the entry in their causal history. The entry waits until this node holds the certificate with its votes.
   */
  readonly certificate?: RecordId;
  readonly body: RecordBodies[Kind];
}

/** A record with its id and the signature of its author. */
export interface SignedRecord<Kind extends RecordKind = RecordKind> extends Draft<Kind> {
  readonly id: RecordId;
  /** The Ed25519 signature over the domain tag and the id, in base64url without padding. */
  readonly signature: string;
}

/** The ids that a record refers to: first `previous`, if it has one, then its parents. */
export const linksOf = ({
  previous,
  parents,
}: Pick<SignedRecord, 'previous' | 'parents'>): readonly RecordId[] =>
  previous === null ? parents : [previous, ...parents];

/** The same record with the type of JSON, for messages and files. */
export const asJson = (record: SignedRecord): { readonly [key: string]: Json } =>
  record as unknown as { readonly [key: string]: Json };

/** Why an unverified value is refused, in order of precedence. A value with one of these statuses is not a record. */
export const RECORD_STATUSES = [
  'malformed',
  'network_mismatch',
  'id_mismatch',
  'signature_invalid',
] as const;
/** Why a value is not a record of this network: its shape, its network, its id or its signature is wrong. */
export type RecordStatus = (typeof RECORD_STATUSES)[number];

/** Signs with a secret key, and gives no other access to that key. */
export interface Signer {
  readonly did: Did;
  /** Returns an Ed25519 signature of 64 bytes (RFC 8032). */
  sign(message: Uint8Array): Uint8Array;
}

/** The fields that each side of a new connection sends in its Hello. */
export interface HelloFacts {
  readonly did: Did;
  readonly network: string;
  /** The name of the protocol, `icn/gossip/1`. */
  readonly protocol: string;
  /** 16 bytes in base64url, new for every connection. `Ping.nonce` describes the layout. */
  readonly nonce: string;
}

/** The data that the signature of a Hello covers: the Hellos of both sides, and the channel binding. */
export interface HelloTranscript {
  readonly mine: HelloFacts;
  readonly theirs: HelloFacts;
  /**
   * The channel binding: a value that is equal at both ends of this connection only. So a recorded Hello is not valid
   * on any other connection.
   */
  readonly binding: string;
}

/** Layer 6: DIDs, signatures and Hellos. Its only state is a cache of decoded keys. */
export interface Records {
  /** The DID of a 32-byte Ed25519 public key. */
  did(publicKey: Uint8Array): Did;

  /** The public key of a DID. Each key has exactly one valid spelling, and all other spellings are refused. */
  publicKey(did: string): Outcome<Uint8Array, 'did_invalid'>;

  /**
   * Signs a draft and gives it its id. Throws if the draft has no canonical form, because that is a bug of the caller.
   */
  sign<Kind extends RecordKind>(draft: Draft<Kind>, signer: Signer): SignedRecord<Kind>;

  /**
   * Checks an unverified value and returns it as a record. Checks the shape (a known kind, its body, no unknown
   * fields), the network, the id and the signature. The id is always recomputed, never taken from the value.
   */
  open(value: Json): Outcome<SignedRecord, RecordStatus>;

  /**
   * Runs `work`, which is expected to call `open` for the values in `claims`, in this order, and returns its result.
   * Meanwhile the layer may check their signatures on other cores. No result of `open` changes. A layer need not have
   * this method.
   */
  expecting?<Result>(claims: readonly Json[], work: () => Result): Result;

  /**
   * Whether a signature is valid. Every node uses the same rules: RFC 8032 with the cofactor, only canonical encodings
   * of points, and no key of small order. False if the DID does not encode a key.
   */
  verify(did: Did, message: Uint8Array, signature: Uint8Array): boolean;

  /**
   * This node's answer to the peer's Hello: a signature over both nonces and the channel binding.
   *
   * Throws in these cases, so the caller must check them first:
   *
   * - The two DIDs are equal, or the two nonces are equal.
   * - The networks differ, or the protocols differ.
   * - The DID of the signer is not `transcript.mine.did`.
   */
  proveHello(transcript: HelloTranscript, signer: Signer): string;

  /**
   * Whether `signature` is the peer's answer to this node's Hello on this connection. False for every transcript for
   * which `proveHello` throws.
   */
  checkHello(transcript: HelloTranscript, signature: string): boolean;
}

/** The arguments of one call of `verify` of `node:crypto`. */
export interface SignatureCheck {
  /** An Ed25519 public key as a `KeyObject`. */
  readonly key: object;
  /** The signed bytes are the UTF-8 of this text. */
  readonly message: string;
  /** The signature, in base64url. */
  readonly signature: string;
}

/** Checks that have begun on other cores. */
export interface Checking {
  /** Whether the check with this index has passed. If the result is undefined, the caller must run the check itself. */
  answer(index: number): boolean | undefined;
  /** Drops the checks that have not begun. */
  cancel(): void;
}

/** Begins these checks on other cores, in this order. */
export type CheckAhead = (checks: readonly SignatureCheck[]) => Checking;

/** The dependencies of layer 6, and the network whose records it accepts. */
export interface RecordsOptions {
  readonly content: Content;
  readonly network: NetworkId;
  /**
   * Replaces the signature check with a function that gives the same results. The simulator uses this option to share
   * one cache of results among all its nodes.
   */
  readonly verify?: Records['verify'];
  /** Checks signatures on other cores for `expecting`. By default, every signature is checked when `open` needs it. */
  readonly checkAhead?: CheckAhead | undefined;
}

/** Makes layer 6. */
export type CreateRecords = (options: RecordsOptions) => Records;
