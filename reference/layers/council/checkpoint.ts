/**
 * Computes and verifies the council's checkpoints, the decisions that make entries final. A node uses only the entries
 * that it stores for that, and trusts no other node.
 *
 * A checkpoint covers each author's chain up to one entry, its head. The entries are sorted by id, and the balances by
 * topic and account. So two nodes with the same entries have the same two lists, and the two Merkle roots prove it with
 * 64 bytes. Each computation builds both trees anew, which costs about two hashes for each record and each balance.
 */
import type { Checkpoint } from '#contracts/certificates.ts';
import type { Finding } from '#contracts/council.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { Cut, Ledger } from '#contracts/ledger.ts';
import type { Merkle } from '#contracts/swarm.ts';

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Makes the checkpoint with these heads. The caller must pass the `Cut` that the ledger returns for the same heads. */
export const checkpointOf = (
  merkle: Pick<Merkle, 'root'>,
  heads: readonly RecordId[],
  { ids, balances }: Cut,
): Checkpoint => ({
  kind: 'checkpoint',
  heads: [...heads].sort(),
  count: ids.length,
  entriesRoot: merkle.root(ids.map((id) => Uint8Array.fromHex(id))).toHex(),
  balancesRoot: merkle
    .root(balances.map(({ topic, account, balance }) => bytesOf(`${topic} ${account} ${balance}`)))
    .toHex(),
});

/** Recomputes a checkpoint from its heads, and compares the result with it. */
export const examine = (
  merkle: Pick<Merkle, 'root'>,
  ledger: Pick<Ledger, 'cut' | 'standing'>,
  checkpoint: Checkpoint,
): Finding => {
  const missing = checkpoint.heads.filter((id) => ledger.standing(id) === undefined);
  if (missing.length > 0) return { finding: 'waits', missing };
  const cut = ledger.cut(checkpoint.heads);
  if (!cut.ok) return { finding: 'wrong', reason: cut.reason };
  const own = checkpointOf(merkle, checkpoint.heads, cut.value);
  for (const name of ['count', 'entriesRoot', 'balancesRoot'] as const) {
    if (own[name] === checkpoint[name]) continue;
    return {
      finding: 'wrong',
      reason: `${name} is ${own[name]} on this node, but ${checkpoint[name]} in the proposal`,
    };
  }
  return { finding: 'right' };
};
