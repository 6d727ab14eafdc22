/**
 * Signing and verifying in a consensus run: Ed25519 with the keys of the swarm, and the signed requests of the client.
 *
 * Each signature is really verified once. `checked` still counts every check that an agent asks for, because each agent
 * on a real machine would make its own.
 */
import type { AgentNumber, SwarmKeys } from '#contracts/swarm.ts';
import { SIGNATURE_BYTES } from '../certificate.ts';
import { createChecks, type Checks } from '../engines/checks.ts';
import { createKeys, keysOf } from '../engines/keys.ts';
import { MESSAGE_AGENTS_MAX } from '../engines/options.ts';
import { blake3, toHex } from '#reference/layers/swarm/hash.ts';

export interface Signature {
  readonly signer: AgentNumber;
  readonly bytes: Uint8Array;
}

export interface ClientRequest {
  readonly value: string;
  /** The client's signature of the value, if the request is genuine. */
  readonly signature: Uint8Array;
}

/** What one agent can sign and check. */
export interface Signing {
  sign(statement: string): Signature;
  /** Whether one of the agents signed the statement. */
  verify(statement: string, signature: Signature): boolean;
  /** Whether at least `votesMin` different agents signed the statement, and every signature is valid. */
  verifyQuorum(statement: string, signatures: readonly Signature[], votesMin: number): boolean;
  /** Whether the client signed the request. */
  isGenuine(request: ClientRequest): boolean;
  /** The hash by which votes name a request. */
  digestOf(request: ClientRequest): string;
  /** The same key and checks, for the states and votes of gossip. */
  readonly keys: SwarmKeys;
  readonly checks: Checks;
}

export interface Signatures {
  /** Signs a request as the client, or as a liar who pretends to be the client. */
  request(value: string, signer?: AgentNumber): ClientRequest;
  signingOf(agent: AgentNumber, checked: (signatures: number) => void): Signing;
}

/** The bytes of a signer's number and its signature. */
export const SIGNED_BYTES = 4 + SIGNATURE_BYTES;

export const requestBytes = ({ value }: ClientRequest): number => value.length + SIGNATURE_BYTES;

/**
 * Votes name a request by this hash. It covers the client's signature, so a liar cannot replace that in a certificate.
 * The length says where the signature ends. Without it, a liar could move bytes between the parts and keep the hash.
 */
export const digestOf = ({ value, signature }: ClientRequest): string =>
  toHex(
    blake3(Buffer.concat([Buffer.from(`${signature.length}:`), signature, Buffer.from(value)])),
  );

/** Puts `own` in place of the signature of the same signer, if the list has one. */
export const withOwn = (own: Signature, signatures: readonly Signature[]): readonly Signature[] =>
  signatures.map((signature) => (signature.signer === own.signer ? own : signature));

/** The client has the first number that no agent can have. */
const CLIENT: AgentNumber = MESSAGE_AGENTS_MAX;

const bytesOf = (statement: string): Uint8Array =>
  Buffer.from(`murmuration/swarm/statement/1\0${statement}`);

/** Keys that remember their results. Ed25519 is deterministic, so many runs can share them. */
export const createSharedKeys = (): SwarmKeys => {
  const keys = createKeys(CLIENT + 1);
  const signed = new Map<string, Uint8Array>();
  const verified = new Map<string, boolean>();
  return {
    sign: (agent, message) =>
      signed.getOrInsertComputed(`${agent} ${toHex(message)}`, () => keys.sign(agent, message)),
    verify: (agent, message, signature) =>
      verified.getOrInsertComputed(`${agent} ${toHex(message)} ${toHex(signature)}`, () =>
        keys.verify(agent, message, signature),
      ),
  };
};

export const createSignatures = (keys: SwarmKeys, agents: number): Signatures => {
  const checks = createChecks(keys);
  /** For a signature or a list of signatures, the statement for which it was found valid. */
  const proved = new WeakMap<object, string>();

  const proves = (proof: object, statement: string, check: () => boolean): boolean => {
    if (proved.get(proof) === statement) return true;
    if (!check()) return false;
    proved.set(proof, statement);
    return true;
  };

  const verify = (statement: string, signature: Signature): boolean =>
    signature.signer < agents &&
    proves(signature, statement, () =>
      keys.verify(signature.signer, bytesOf(statement), signature.bytes),
    );

  const verifyAll = (statement: string, signatures: readonly Signature[]): boolean =>
    proves(
      signatures,
      statement,
      () =>
        new Set(signatures.map(({ signer }) => signer)).size === signatures.length &&
        signatures.every((signature) => verify(statement, signature)),
    );

  return {
    request: (value, signer = CLIENT) => ({
      value,
      signature: keys.sign(signer, bytesOf(`request ${value}`)),
    }),
    signingOf(agent, checked) {
      const counted = (signatures: number, isValid: boolean): boolean => {
        checked(signatures);
        return isValid;
      };
      return {
        sign: (statement) => ({ signer: agent, bytes: keys.sign(agent, bytesOf(statement)) }),
        verify: (statement, signature) => counted(1, verify(statement, signature)),
        verifyQuorum: (statement, signatures, votesMin) =>
          signatures.length >= votesMin &&
          counted(signatures.length, verifyAll(statement, signatures)),
        isGenuine: ({ value, signature }) =>
          counted(1, keys.verify(CLIENT, bytesOf(`request ${value}`), signature)),
        digestOf,
        keys: keysOf(keys, new Set([agent])),
        checks: {
          proposal: (proposal) => counted(1, checks.proposal(proposal)),
          vote: (vote) => counted(1, checks.vote(vote)),
          costs: checks.costs,
        },
      };
    },
  };
};
