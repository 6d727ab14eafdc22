/**
 * The Ed25519 keys of the swarm's agents, computed by OpenSSL. An agent has the same key in every run. A key is made
 * when it is first needed, because making a thousand takes longer than a run with them.
 */
import assert from 'node:assert/strict';
import { createPrivateKey, createPublicKey, sign, verify, type KeyObject } from 'node:crypto';
import type { AgentNumber, SwarmKeys } from '#contracts/swarm.ts';
import { SIGNATURE_BYTES } from '../certificate.ts';
import { blake3 } from '#reference/layers/swarm/hash.ts';

/**
 * Keys that can sign for any of the agents. The caller restricts them with `keysOf` before it gives them to an agent.
 */
export const createKeys = (agents: number): SwarmKeys => {
  assert(agents <= KEYS_MAX, `expected at most ${KEYS_MAX} agents, came ${agents}`);

  const pairOf = (agent: AgentNumber): Pair | undefined => {
    if (!Number.isSafeInteger(agent) || agent < 0 || agent >= agents) return undefined;
    return pairs.getOrInsertComputed(agent, () => createPair(`key/${agent}`));
  };

  return {
    sign(agent, message) {
      const pair = pairOf(agent);
      if (pair === undefined) throw new RangeError(`no agent has the number ${agent}`);
      return sign(null, message, pair.privateKey);
    },
    verify(agent, message, signature) {
      const pair = pairOf(agent);
      if (pair === undefined || signature.length !== SIGNATURE_BYTES) return false;
      return verify(null, message, pair.publicKey, signature);
    },
  };
};

/** Restricts the keys so that they sign only for `owners`, because no agent may have another's secret key. */
export const keysOf = (keys: SwarmKeys, owners: ReadonlySet<AgentNumber>): SwarmKeys => ({
  sign(agent, message) {
    if (!owners.has(agent)) throw new RangeError(`the key of agent ${agent} is not in this hand`);
    return keys.sign(agent, message);
  },
  verify: keys.verify,
});

/** The key that signs the audit of one run. Everybody who knows the name of the run can make it again. */
export const aggregatorOf = (
  run: string,
): { readonly publicKey: Uint8Array; sign(message: Uint8Array): Uint8Array } => {
  const { privateKey, publicKey } = createPair(`aggregator/${run}`);
  return {
    publicKey: publicKey.export({ format: 'der', type: 'spki' }).subarray(SPKI_PREFIX.length),
    sign: (message) => sign(null, message, privateKey),
  };
};

/** Checks all signatures with this one public key of 32 bytes, whichever agent is named. */
export const verifierOf = (publicKey: Uint8Array): Pick<SwarmKeys, 'verify'> => {
  const der = Buffer.concat([SPKI_PREFIX, publicKey]);
  const key = createPublicKey({ key: der, format: 'der', type: 'spki' });
  return { verify: (_agent, message, signature) => verify(null, message, key, signature) };
};

const KEYS_MAX = 10_000;

const pairs = new Map<AgentNumber, Pair>();

interface Pair {
  readonly privateKey: KeyObject;
  readonly publicKey: KeyObject;
}

const createPair = (name: string): Pair => {
  const secret = blake3(Buffer.from(`murmuration/swarm/${name}`));
  const der = Buffer.concat([PKCS8_PREFIX, secret]);
  const privateKey = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });
  return { privateKey, publicKey: createPublicKey(privateKey) };
};

/** The bytes before the 32 bytes of an Ed25519 secret key in PKCS #8 (RFC 8410, 7). */
const PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex');
/** The bytes before an Ed25519 public key in a SubjectPublicKeyInfo (RFC 8410, 4). */
const SPKI_PREFIX = Buffer.from('302a300506032b6570032100', 'hex');
