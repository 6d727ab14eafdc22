/** Given: the tools and types of lab 06. The lab page explains them. */
export { decodeBase58 as fromBase58, encodeBase58 as toBase58 } from '#reference/layers/records/base58.ts';

/** Your code can import nothing that hashes or checks signatures, so both come as an argument. */
export interface Tools {
  /** The hash of everything that you give it. The order of keys does not matter. */
  readonly idOf: (content: object) => string;
  /** Whether this signature fits this key and this text. `false` also for a signature that is none. Takes milliseconds. */
  readonly fits: (key: Uint8Array, text: string, signature: string) => boolean;
}

/** How `open` judges a record. */
export type Verdict = 'accepted' | 'id_mismatch' | 'signature_invalid';

/** What a node says of itself in its Hello. */
export type Facts = {
  readonly did: string;
  /** The id of its cooperative. */
  readonly network: string;
  /** The version of the language in which nodes talk. */
  readonly protocol: string;
  /** 22 random letters, new for each Hello. */
  readonly nonce: string;
};

type Answer<Question, Value> = Value | ((question: Question) => Value);

/** What ben does with a record of ann, in this order. */
export type Deed =
  'changes the hours' | 'names himself as the author' | 'computes the id again' | 'signs the id';

/** 06.8 The verdict of `open` about each record, by its letter. A function is called with what ben did. */
export type Trace = Answer<
  { readonly [letter: string]: readonly Deed[] },
  { readonly [letter: string]: Verdict }
>;

/** A Hello that cleo sends. Network and protocol are the same for everybody. */
export interface Said {
  readonly did: 'ann' | 'ben' | 'cleo';
  readonly nonce: string;
}

/** 06.9 The Hellos that cleo sends. A function is called with the nonces of the question. */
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
