/**
 * Verifies a file with a chain of certificates for `node council verify FILE`, using only the founding document. Every
 * record is verified as untrusted input, and the council's state is built from these records alone.
 *
 * This proves who decided what. It does not prove that the Merkle roots in checkpoints match the entries: that takes a
 * replay of the entries (`node verify`).
 */
import * as z from 'zod';
import type { Json } from '#contracts/identifiers.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Network } from '#contracts/node.ts';
import { refused, type Outcome } from '#contracts/outcome.ts';

const schema = z.strictObject({
  kind: z.literal('icn/certificates/1'),
  network: z.string(),
  certificates: z
    .array(z.strictObject({ proposal: z.unknown(), votes: z.array(z.unknown()).max(4_096) }))
    .max(1_000_000),
});

export const VERIFY_STATUSES = [
  'file_malformed',
  'network_other',
  'record_refused',
  'certificate_unproven',
] as const;
export type VerifyStatus = (typeof VERIFY_STATUSES)[number];

/** What a file of certificates proves. */
export interface Proven {
  /** The certificates, in the order of the chain. */
  readonly certificates: readonly {
    readonly number: number;
    readonly id: string;
    readonly kind: string;
    /** The number of stewards who voted for it. */
    readonly votes: number;
  }[];
  /** The epoch, the stewards and the quorum are those in force after the last certificate. */
  readonly epoch: number;
  readonly stewards: readonly string[];
  readonly quorum: number;
}

/** Verifies every record again, and counts the votes. */
export const verifyCertificates = (
  layers: NodeLayers,
  network: Network,
  bytes: Uint8Array,
): Outcome<Proven, VerifyStatus> => {
  let value: unknown;
  try {
    value = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes));
  } catch {
    return refused('file_malformed', 'expected JSON in UTF-8');
  }
  const file = schema.safeParse(value);
  if (!file.success) {
    const [issue] = file.error.issues;
    return refused('file_malformed', `${issue?.path.join('.') ?? ''}: ${issue?.message ?? ''}`);
  }
  if (file.data.network !== network.id) {
    return refused(
      'network_other',
      `the file is of network ${file.data.network.slice(0, 64)}, this is ${network.id}`,
    );
  }
  const { genesis, id } = network;
  const content = layers.content();
  const records = layers.records({ content, network: id });
  const council = layers.council({
    self: genesis.stewards[0]!,
    genesis,
    content,
    ledger: layers.ledger({ genesis }),
    swarm: layers.swarm(),
    isDid: (text) => records.publicKey(text).ok,
    history: () => [],
  });
  const { chain } = council;
  for (const [index, { proposal, votes }] of file.data.certificates.entries()) {
    for (const claim of [proposal, ...votes]) {
      const opened = records.open(claim as Json);
      if (!opened.ok) {
        return refused(
          'record_refused',
          `certificate ${index + 1}: ${opened.status}: ${opened.reason}`,
        );
      }
      council.add(opened.value);
    }
    if (chain.certificates(index)[0]?.proposal.id !== (proposal as { readonly id?: unknown }).id) {
      const { stewards: inOffice, quorum: needed } = chain.office;
      return refused(
        'certificate_unproven',
        chain.obstacle ??
          `certificate ${index + 1} does not follow the one before it, or lacks the votes of ${needed} of ${inOffice.length} stewards`,
      );
    }
  }
  const { office } = chain;
  return {
    ok: true,
    value: {
      certificates: chain.certificates().map(({ proposal, votes }) => ({
        number: proposal.body.number,
        id: proposal.id,
        kind: proposal.body.decision.kind,
        votes: new Set(votes.map(({ author }) => author)).size,
      })),
      epoch: office.epoch,
      stewards: office.stewards,
      quorum: office.quorum,
    },
  };
};
