/**
 * The identifiers of accounts, records, topics and networks. DIDs and ids have branded types, so the compiler reports a
 * mix-up.
 */

declare const brand: unique symbol;
type Branded<Name extends string> = string & { readonly [brand]: Name };

/**
 * The identifier of an account, an author or a peer: `did:key:z6Mk...`. It is the only valid spelling of an Ed25519
 * public key (W3C did:key, multicodec 0xed01, base58btc).
 */
export type Did = Branded<'Did'>;

/**
 * The shape of a `Did`. 34 bytes that begin with 0xed01 have 47 base58 digits, and the first three are `6Mk`. A match
 * does not prove that the text encodes a key. That is checked together with a signature of the DID.
 */
export const DID_PATTERN = /^did:key:z6Mk[1-9A-HJ-NP-Za-km-z]{44}$/;

/** The id of a record: the SHA-256 of its canonical bytes without `id` and `signature`, in 64 lower-case hex digits. */
export type RecordId = Branded<'RecordId'>;

/** The id of a network: the SHA-256 of the canonical text of its genesis, in 64 lower-case hex digits. */
export type NetworkId = Branded<'NetworkId'>;

/** The name of a set of records that nodes share, such as `ledger:hours`. */
export type Topic = string;

/** The code of a currency: 1 to 32 letters from A to Z, digits, `_` or `-`. */
export const CURRENCY_PATTERN = /^[A-Za-z0-9_-]{1,32}$/;

/** The shape of a ledger's topic: `ledger:` and the code of a currency. */
export const LEDGER_TOPIC_PATTERN = /^ledger:[A-Za-z0-9_-]{1,32}$/;

/** The topic that carries a currency. */
export const ledgerTopic = (currency: string): Topic => `ledger:${currency}`;

/** The currency that a ledger topic carries. */
export const currencyIn = (topic: Topic): string => topic.slice('ledger:'.length);

/** The topic of attestations, in which members state how far they trust each other. */
export const TRUST_TOPIC: Topic = 'trust:attestations';

/** 64 lower-case hexadecimal digits: the shape of a RecordId and of a NetworkId. */
export const HASH_PATTERN = /^[0-9a-f]{64}$/;

/** A value that JSON can represent. */
export type Json =
  null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };
