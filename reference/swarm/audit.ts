/**
 * Encodes and verifies the swarm's audit proof: a Merkle proof that the aggregator, which collects a report from every
 * agent, counted an agent with a certain state. It is smaller than a kibibyte for up to 2^28 agents: 752 bytes for a
 * million, of which 640 are the path.
 *
 * It shows what was reported to the aggregator, not that the report is right. If all agents agree, the leaves differ
 * only in the agent's number. The quorum certificate is what proves agreement.
 *
 * The layout, in bytes: state id 32, version 8, siblings 32 each, leaf number 4, number of leaves 4, the aggregator's
 * signature 64. The leaf is (agent, version, id), so the signature covers every field.
 */
import type { AgentNumber, StateId, SwarmKeys } from '#contracts/swarm.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { SIGNATURE_BYTES } from './certificate.ts';
import { fromHex, HASH_BYTES, isHash, toHex } from '#reference/layers/swarm/hash.ts';
import {
  LEAVES_MAX,
  rootOf,
  siblingsCount,
  treeOver,
  type MerkleTree,
} from '#reference/layers/swarm/merkle.ts';
import { isCount, VERSION_MAX } from '#reference/layers/swarm/state.ts';

/** What one agent reported. */
export interface Report {
  readonly agent: AgentNumber;
  readonly version: number;
  readonly id: StateId;
}

/** The bytes of a leaf, before the tree hashes them as in RFC 6962. */
export const reportLeaf = ({ agent, version, id }: Report): Uint8Array => {
  // `allocUnsafe` takes the bytes from a pool, which is faster for a million leaves.
  const bytes = Buffer.allocUnsafe(4 + 8 + HASH_BYTES).fill(0);
  bytes.writeUInt32BE(agent, 0);
  bytes.writeBigUInt64BE(BigInt(version), 4);
  bytes.write(id, 12, 'hex');
  return bytes;
};

/** What the aggregator signs once for all proofs: tag, root, number of leaves. */
export const rootMessage = (root: Uint8Array, leaves: number): Uint8Array => {
  const bytes = Buffer.alloc(ROOT_TAG.length + HASH_BYTES + 4);
  ROOT_TAG.copy(bytes);
  bytes.set(root, ROOT_TAG.length);
  bytes.writeUInt32BE(leaves, ROOT_TAG.length + HASH_BYTES);
  return bytes;
};

/** The size of the longest proof in a swarm of this size: 112 bytes plus the path. */
export const auditBytesMax = (agents: number): number =>
  FIXED_BYTES + HASH_BYTES * Math.ceil(Math.log2(agents));

/** The proof of one report, with the aggregator's signature of the root. */
export const encodeAudit = (
  tree: MerkleTree,
  { agent, version, id }: Report,
  signature: Uint8Array,
): Uint8Array => {
  const { siblings, leaves } = tree.prove(agent);
  const bytes = Buffer.alloc(FIXED_BYTES + HASH_BYTES * siblings.length);
  bytes.set(fromHex(id), 0);
  bytes.writeBigUInt64BE(BigInt(version), HASH_BYTES);
  siblings.forEach((sibling, level) => bytes.set(sibling, PATH_AT + HASH_BYTES * level));
  const after = PATH_AT + HASH_BYTES * siblings.length;
  bytes.writeUInt32BE(agent, after);
  bytes.writeUInt32BE(leaves, after + 4);
  bytes.set(signature, after + 8);
  return bytes;
};

/** Builds the tree over the reports of all agents, signs its root, and returns the proof for one agent. */
export const proveReport = (
  agents: number,
  reportOf: (agent: AgentNumber) => Report,
  agent: AgentNumber,
  sign: (message: Uint8Array) => Uint8Array,
): Uint8Array => {
  const tree = treeOver(agents, (each) => reportLeaf(reportOf(each)));
  return encodeAudit(tree, reportOf(agent), sign(rootMessage(tree.root, agents)));
};

/** The reasons for which a proof is invalid, in order of precedence. */
export const AUDIT_STATUSES = ['length_wrong', 'leaf_out_of_range', 'signature_invalid'] as const;
export type AuditStatus = (typeof AUDIT_STATUSES)[number];

/** Decodes and verifies a proof. Returns the report only if the aggregator has signed it, and otherwise a refusal. */
export const openAudit = (
  keys: Pick<SwarmKeys, 'verify'>,
  aggregator: AgentNumber,
  bytes: Uint8Array,
): Outcome<Report, AuditStatus> => {
  const pathBytes = bytes.length - FIXED_BYTES;
  if (pathBytes < 0 || pathBytes % HASH_BYTES !== 0 || bytes.length > PROOF_BYTES_MAX) {
    const size = bytes.length > PROOF_BYTES_MAX ? `more than ${PROOF_BYTES_MAX}` : bytes.length;
    return refused(
      'length_wrong',
      `it has ${size} bytes, but a proof has ${FIXED_BYTES} to ${PROOF_BYTES_MAX}, in steps of ${HASH_BYTES}`,
    );
  }
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const after = PATH_AT + pathBytes;
  const [agent, leaves] = [buffer.readUInt32BE(after), buffer.readUInt32BE(after + 4)];
  const id = toHex(buffer.subarray(0, HASH_BYTES));
  const version = Number(buffer.readBigUInt64BE(HASH_BYTES));
  if (agent >= leaves)
    return refused('leaf_out_of_range', `it names agent ${agent}, but only ${leaves} agents`);
  const levels = pathBytes / HASH_BYTES;
  if (levels !== siblingsCount(agent, leaves)) {
    return refused('length_wrong', `its ${levels} hashes do not fit agent ${agent} of ${leaves}`);
  }
  const siblings = Array.from({ length: levels }, (_, level) =>
    buffer.subarray(PATH_AT + HASH_BYTES * level, PATH_AT + HASH_BYTES * (level + 1)),
  );
  const report: Report = { agent, version, id };
  const isReport = isCount(version, VERSION_MAX) && isHash(id);
  const root = isReport && rootOf(reportLeaf(report), { leaf: agent, leaves, siblings });
  const signature = buffer.subarray(after + 8);
  if (!root || !keys.verify(aggregator, rootMessage(root, leaves), signature)) {
    return refused(
      'signature_invalid',
      'the proof was changed, or the key is not that of its aggregator',
    );
  }
  return accepted(report);
};

const ROOT_TAG = Buffer.from('murmuration/swarm/root/1\0');
const PATH_AT = HASH_BYTES + 8;
const FIXED_BYTES = PATH_AT + 4 + 4 + SIGNATURE_BYTES;
/** The longest proof that the layout allows. */
export const PROOF_BYTES_MAX = auditBytesMax(LEAVES_MAX);
