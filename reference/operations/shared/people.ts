/**
 * Finds the members of a network, and the name under which people see a key: a member's name, or the end of the DID.
 */
import type { Genesis } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { foldedName } from '#reference/layers/shared/names/names.ts';

/** Characters of a DID that tables show of somebody without a name. */
export const END_LENGTH = 8;

interface Names {
  /** The first of the names that each DID has. */
  readonly byDid: ReadonlyMap<Did, string>;
  readonly byFolded: ReadonlyMap<string, Did>;
}

const namesOf = new WeakMap<Genesis, Names>();

/** Indexes the names of a founding document. The result is cached, because one table looks up thousands of names. */
const namesIn = (genesis: Genesis): Names => {
  const known = namesOf.get(genesis);
  if (known) return known;
  const named = Object.entries(genesis.names).reverse();
  const names = {
    byDid: new Map(named.map(([name, did]) => [did, name])),
    byFolded: new Map(named.map(([name, did]) => [foldedName(name), did])),
  };
  namesOf.set(genesis, names);
  return names;
};

/** A name where there is one, else the DID's end, which is where DIDs differ. */
export const nameOf = (did: Did, genesis: Genesis): string =>
  namesIn(genesis).byDid.get(did) ?? `...${did.slice(-END_LENGTH)}`;

/** The person of that name, in any spelling and case. */
export const personNamed = (name: string, genesis: Genesis): Did | undefined =>
  namesIn(genesis).byFolded.get(foldedName(name));

/** Everybody in the founding document and in the grants of the stewards. */
export const membersOf = (node: Node): ReadonlySet<Did> => {
  const { genesis } = node.network;
  const granted = node.council
    .certificates()
    .map(({ proposal }) => proposal.body.decision)
    .flatMap((decision) => (decision.kind === 'grant' ? decision.grants : []));
  return new Set([
    ...Object.values(genesis.names),
    ...genesis.stewards,
    ...[...genesis.grants, ...granted].map(({ account }) => account),
  ]);
};

/** The linked peers that get this node's records. */
export const linkedMembers = (node: Node): readonly Did[] =>
  node.peers().flatMap(({ did }) => (node.membership(did) === 'member' ? did : []));
