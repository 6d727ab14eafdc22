/** Lists the members: the keys that the founding document or a certificate admits, without the replaced keys. */
import type { Certified } from '#contracts/certificates.ts';
import type { Members } from '#contracts/council.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Facts } from './facts.ts';

/** The members after these certificates. `facts` must have read the same certificates. */
export const membersAfter = (certificates: readonly Certified[], facts: Facts): Members => {
  const { names, stewards, grants } = facts.genesis();
  const replacements = [...facts.replacements().values()];
  const decided = certificates.flatMap(({ decision }) => {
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
