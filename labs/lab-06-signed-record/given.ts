/** Given in lab 06 (signed records): the tools and the types. The lab page explains them. */
import type { SignedRecord } from '#contracts/records.ts';

export { decodeBase58 as fromBase58, encodeBase58 as toBase58 } from '#reference/layers/records/base58.ts';

/** The functions for hashing and verification, which your functions get as an argument. */
export interface Tools {
  /** The hash of the whole object, with no field left out. The order of keys does not matter. */
  readonly idOf: (content: object) => string;
  /** Whether the verification equation holds; `false` for a malformed signature. A call takes milliseconds. */
  readonly fits: (key: Uint8Array, text: string, signature: string) => boolean;
}

/** A member with a key pair. All values are the same in every run. */
export interface Member {
  /** The 32 bytes of the public key. */
  readonly key: Uint8Array;
  readonly did: string;
  /** A genuine record by this member. */
  readonly record: SignedRecord;
  readonly hello: Facts;
  /** The member's signature for any message. */
  sign(message: string): string;
}

/** Example values with which you can try each of your functions. */
export interface Examples {
  readonly tools: Tools;
  readonly ann: Member;
  readonly ben: Member;
  readonly dora: { readonly key: Uint8Array; readonly signature: string };
}

/** The path is a variable, so that the grader does not bundle the cryptography with your code. */
const EXAMPLES = './examples.ts';

/** Loads the tools, and members with keys, records and Hellos. Use it only in your own tests. */
export const loadExamples = (): Promise<Examples> => import(EXAMPLES);

/** The verdict of `open` about a record. */
export type Verdict = 'accepted' | 'id_mismatch' | 'signature_invalid';

/** The facts that a node sends about itself in its Hello. */
export type Facts = {
  readonly did: string;
  /** The id of its cooperative. */
  readonly network: string;
  /** The version of the protocol. */
  readonly protocol: string;
  /** 22 random characters, new for each Hello. */
  readonly nonce: string;
};

type Answer<Question, Value> = Value | ((question: Question) => Value);

/** One thing that ben does to a record of ann. A list has them in the order in which he does them. */
export type Deed =
  'changes the hours' | 'names himself as the author' | 'computes the id again' | 'signs the id';

/**
 * The answer to question 06.8: the verdict of `open` about each record, by its letter. If the answer is a function, it
 * gets what ben did to each record.
 */
export type Trace = Answer<
  { readonly [letter: string]: readonly Deed[] },
  { readonly [letter: string]: Verdict }
>;

/** A Hello that cleo sends. Network and protocol are the same for everybody. */
export interface Said {
  readonly did: 'ann' | 'ben' | 'cleo';
  readonly nonce: string;
}

/** The answer to question 06.9: the Hellos that cleo sends. If it is a function, it gets the question's nonces. */
export type Explain = Answer<
  {
    readonly 'no-binding': { readonly ann: string; readonly ben: string };
    readonly 'no-peer-nonce': {
      readonly ann: string;
      readonly ben: string;
      readonly benToday: string;
    };
  },
  {
    readonly 'no-binding': { readonly toAnn: Said; readonly toBen: Said };
    readonly 'no-peer-nonce': { readonly toBen: Said };
  }
>;
