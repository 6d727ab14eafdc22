/**
 * Founds a simulated cooperative: makes the keys of its members, its genesis (the founding document), and one signature
 * verifier for all nodes.
 *
 * Each signature is verified only once for the whole cluster, because the result of the strict verifier is cached by
 * key, message and signature. Each node still calls the verifier.
 */
import { createHash } from 'node:crypto';
import type { Genesis, Grant } from '#contracts/genesis.ts';
import { BASELINE_DEFAULT, CAP_DEFAULT } from '#contracts/genesis.ts';
import { ledgerTopic, type Did, type NetworkId, type Topic } from '#contracts/identifiers.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Network as Cooperative } from '#contracts/node.ts';
import { accepted } from '#contracts/outcome.ts';
import type { Records, Signer } from '#contracts/records.ts';
import { withFoundingTrust } from '#reference/node/founding-trust.ts';
import { networkOf } from '#reference/node/genesis.ts';
import { createSigner } from '#reference/layers/records/signer.ts';

/** The currency of simulated cooperatives. */
export const CURRENCY = 'hours';
/** The ledger of the simulated cooperative. */
export const TOPIC: Topic = ledgerTopic(CURRENCY);

/** Who takes part in a simulated cooperative. */
export interface Membership {
  readonly seed: string;
  readonly nodes: number;
  /** How many of the first nodes are stewards. Their quorum is the smallest safe one. The default is 1. */
  readonly stewards?: number;
  /** How many of the liars, counted from the first, are stewards too. The default is 0. */
  readonly lyingStewards?: number;
  /** How many of the last nodes have no grant in the genesis. The default is 0. */
  readonly newcomers?: number;
  /**
   * How many of the last nodes the genesis does not name, so that they have no grant and no trust. The default is 0.
   */
  readonly unlisted?: number;
  /** The number of Byzantine members. They have no node, and come last in `places`. The default is 0. */
  readonly liars?: number;
  /** The names of the first places in the founding document. By default nobody has a name there. */
  readonly names?: readonly string[];
  /** What every member may owe, in minor units. By default a limit grows with what the member has provided. */
  readonly fixedLimit?: number;
  /** The places whose addresses a node gets at each start, by default all. Neighbours trust each other. */
  readonly neighboursOf?: (index: number) => readonly number[];
}

export interface Founded {
  /** The keys of all members: first the nodes, then the liars. */
  readonly signers: readonly Signer[];
  readonly cooperative: Cooperative;
  readonly verify: Records['verify'];
}

export const foundCooperative = (membership: Membership, layers: NodeLayers): Founded => {
  const {
    seed,
    nodes,
    stewards = 1,
    lyingStewards = 0,
    newcomers = 0,
    unlisted = 0,
    liars = 0,
    fixedLimit,
    neighboursOf,
  } = membership;
  const content = layers.content();
  const signers = Array.from({ length: nodes + liars }, (_, index) => keyOf(seed, index));
  const dids = signers.map(({ did }) => did);
  const meet = (from: number, to: number): boolean =>
    neighboursOf !== undefined &&
    (neighboursOf(from).includes(to) || neighboursOf(to).includes(from));
  const isAmongLast = (count: number, index: number): boolean =>
    index < nodes && index >= nodes - count;
  const isNewcomer = (index: number): boolean => isAmongLast(Math.max(newcomers, unlisted), index);
  const listed = dids.filter((_, index) => !isAmongLast(unlisted, index));
  const names = Object.fromEntries((membership.names ?? []).map((name, at) => [name, dids[at]!]));
  const office = [...dids.slice(0, stewards), ...dids.slice(nodes, nodes + lyingStewards)];
  const usual = genesisOf(dids, office, isNewcomer, meet);
  const limit = fixedLimit !== undefined && { baseline: fixedLimit, cap: fixedLimit };
  const genesis = {
    ...usual,
    grants: usual.grants.map((grant) => ({ ...grant, ...limit })),
    names,
  };
  // Without `neighboursOf`, the members trust each other like those of any new cooperative.
  const founded = neighboursOf ? accepted(genesis) : withFoundingTrust(genesis, listed);
  if (!founded.ok) throw new Error(`no such cooperative: ${founded.reason}`);
  const { verify } = layers.records({ content, network: '' as NetworkId });
  return {
    signers,
    cooperative: networkOf(founded.value, content),
    verify: rememberedVerify(verify),
  };
};

/** The same seed and index give the same key. */
export const keyOf = (seed: string, index: number): Signer =>
  createSigner(createHash('sha256').update(`murmuration key ${seed} ${index}`).digest());

/** The default grant of credit, which never ends. */
export const grantFor = (account: Did): Grant => ({
  account,
  currency: CURRENCY,
  baseline: BASELINE_DEFAULT,
  cap: CAP_DEFAULT,
  untilSequence: Number.MAX_SAFE_INTEGER,
});

/** A genesis in which all but newcomers hold the default grant, and neighbours trust each other as Partners. */
const genesisOf = (
  dids: readonly Did[],
  stewards: readonly Did[],
  isNewcomer: (index: number) => boolean,
  meet: (from: number, to: number) => boolean,
): Omit<Genesis, 'names'> => ({
  kind: 'icn/genesis/1',
  name: 'simulated cooperative',
  stewards,
  quorum: Math.floor((stewards.length + Math.floor((stewards.length - 1) / 3)) / 2) + 1,
  currencies: [{ name: CURRENCY, decimals: 2 }],
  grants: dids.filter((_, index) => !isNewcomer(index)).map(grantFor),
  trust: dids.flatMap((from, index) =>
    dids
      .filter((to, other) => to !== from && meet(index, other))
      .map((to) => ({ from, to, score: 0.6 })),
  ),
});

/** Wraps the strict verifier with a cache of its results. */
const rememberedVerify = (verify: Records['verify']): Records['verify'] => {
  const answers = new Map<string, boolean>();
  return (did, message, signature) => {
    const key = `${did} ${message.toBase64()} ${signature.toBase64()}`;
    return answers.getOrInsertComputed(key, () => verify(did, message, signature));
  };
};
