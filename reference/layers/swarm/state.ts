/**
 * Hashes, signs and validates a _state_: the versioned value that the writer of a swarm broadcasts.
 *
 * The id is the BLAKE3 hash of a domain tag and all fields, in a fixed layout. If it covered only the value, anybody
 * could rewrite the other fields, such as the version and the writer. A state has no timestamp.
 */
import assert from 'node:assert/strict';
import {
  GENESIS_STATE_ID,
  type AgentNumber,
  type SignedState,
  type Standing,
  type StateId,
  type SwarmKeys,
  type VersionedState,
} from '#contracts/swarm.ts';
import { blake3, fromHex, HASH_BYTES, isHash, toHex } from './hash.ts';
import { MEMBERS_MAX } from './quorum.ts';

/** The highest version. 2^53 - 1 is excluded, because the number after it is not a safe integer. */
export const VERSION_MAX = Number.MAX_SAFE_INTEGER - 1;

/** The `Standing` of an agent that has accepted no state yet. An epoch is a period with one fixed writer. */
export const genesis = (writer: AgentNumber, epoch = 0): Standing => ({
  epoch,
  version: 0,
  id: GENESIS_STATE_ID,
  writer,
});

/** The results of `judgeSuccessor`: `fits`, or why a state is not the next one, in order of precedence. */
export const STATE_STATUSES = [
  /** The state may follow the accepted one. */
  'fits',
  'malformed',
  'epoch_differs',
  /** The state's writer is not the writer of this epoch. */
  'writer_differs',
  /** The agent has already accepted this version or a newer one. */
  'stale',
  /** The version is more than one above the accepted version. */
  'version_jumps',
  'link_differs',
] as const;
export type StateStatus = (typeof STATE_STATUSES)[number];

/** The bytes that are hashed: tag, epoch, version, previous hash, value hash, writer. Throws for a malformed state. */
export const stateBytes = (state: VersionedState): Uint8Array => {
  assert(isWellFormed(state), `no state: ${JSON.stringify(state)}`);
  const bytes = Buffer.alloc(STATE_BYTES);
  STATE_TAG.copy(bytes);
  let at = STATE_TAG.length;
  at = bytes.writeBigUInt64BE(BigInt(state.epoch), at);
  at = bytes.writeBigUInt64BE(BigInt(state.version), at);
  bytes.set(fromHex(state.previousHash), at);
  bytes.set(fromHex(state.valueHash), at + HASH_BYTES);
  bytes.writeUInt32BE(state.writer, at + 2 * HASH_BYTES);
  return bytes;
};

/** The id of a state: the BLAKE3 hash of `stateBytes`, in hex. Throws for a malformed state. */
export const stateId = (state: VersionedState): StateId => toHex(blake3(stateBytes(state)));

/** Signs a state with the key of its writer. */
export const signState = (keys: SwarmKeys, state: VersionedState): SignedState => {
  const id = stateId(state);
  return { ...state, id, signature: keys.sign(state.writer, stateMessage(id)) };
};

/** Whether the id matches the fields, and the writer signed it. It does not check that the state is the next one. */
export const isAuthentic = (keys: SwarmKeys, state: SignedState): boolean =>
  isWellFormed(state) &&
  state.id === stateId(state) &&
  keys.verify(state.writer, stateMessage(state.id), state.signature);

/**
 * Checks that a state has the next version, links to the accepted state, and names the right writer. It computes no
 * hash, so the caller must also check `isAuthentic`.
 */
export const judgeSuccessor = (standing: Standing, state: SignedState): StateStatus => {
  if (!isWellFormed(state)) return 'malformed';
  if (state.epoch !== standing.epoch) return 'epoch_differs';
  if (state.writer !== standing.writer) return 'writer_differs';
  if (state.version <= standing.version) return 'stale';
  if (state.version !== standing.version + 1) return 'version_jumps';
  return state.previousHash === standing.id ? 'fits' : 'link_differs';
};

/** Whether every field is valid and fits into the layout of `stateBytes`. */
export const isWellFormed = (state: VersionedState): boolean =>
  isCount(state.epoch, VERSION_MAX) &&
  isCount(state.version, VERSION_MAX) &&
  state.version >= 1 &&
  isHash(state.previousHash) &&
  isHash(state.valueHash) &&
  isCount(state.writer, MEMBERS_MAX - 1);

/** The bytes that a writer signs: a domain tag and the id. */
export const stateMessage = (id: StateId): Uint8Array =>
  Buffer.concat([STATE_SIGNATURE_TAG, fromHex(id)]);

/** Whether a value is a whole number from 0 to `max`. */
export const isCount = (value: unknown, max: number): value is number =>
  Number.isSafeInteger(value) && (value as number) >= 0 && (value as number) <= max;

const STATE_TAG = Buffer.from('murmuration/swarm/state/1\0');
const STATE_SIGNATURE_TAG = Buffer.from('murmuration/swarm/state-signature/1\0');
const STATE_BYTES = STATE_TAG.length + 2 * 8 + 2 * HASH_BYTES + 4;
