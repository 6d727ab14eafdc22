/**
 * Lists the members: the keys that belong to the cooperative according to the founding document and the certificates
 * that this node has accepted.
 */
import type { CouncilLayer } from '#contracts/council.ts';
import type { Did } from '#contracts/identifiers.ts';

type Council = Pick<CouncilLayer, 'accepted' | 'succession'>;

/** Each member's name, if it has one. */
export type Members = ReadonlyMap<Did, string | undefined>;

const membersOf = ({ accepted, succession }: Council): Members => {
  const { names, stewards, grants } = succession.genesis();
  const replacements = succession.views();
  const decided = accepted.flatMap(({ decision }) => {
    if (decision.kind === 'grant') return decision.grants.map(({ account }) => account);
    return decision.kind === 'stewards' ? decision.stewards : [];
  });
  const accounts = [...grants, ...replacements].map(({ account }) => account);
  const members = new Map<Did, string | undefined>();
  for (const did of [...stewards, ...accounts, ...decided]) members.set(did, undefined);
  for (const [name, did] of Object.entries(names)) members.set(did, members.get(did) ?? name);
  // A key that was replaced may be in the hands of a thief.
  for (const { replaces } of replacements) members.delete(replaces);
  return members;
};

/** Makes a function that lists the members. It computes them again only after a new certificate. */
export const createMembers = (council: Council): (() => Members) => {
  let cached: { readonly certificates: number; readonly members: Members } | undefined;
  return () => {
    const certificates = council.accepted.length;
    if (cached?.certificates !== certificates)
      cached = { certificates, members: membersOf(council) };
    return cached.members;
  };
};
