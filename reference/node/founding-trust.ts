/** Adds the initial trust between members to a network's founding document, as far as its size limit allows. */
import { CONTENT_BYTES_MAX } from '#contracts/content.ts';
import type { Genesis, TrustEdge } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { networkText } from './genesis.ts';

/** The initial trust score. It puts the members of one cooperative into the trust class Partner. */
const FOUNDING_TRUST = 0.6;

/** With more members, trust between all pairs does not fit into the document, because it grows quadratically. */
const MUTUAL_MEMBERS_MAX = 70;

/** Yields the possible sets of trust edges, the best one first. */
function* choicesFor(members: readonly Did[], steward: Did): Generator<TrustEdge[]> {
  const edge = (from: Did, to: Did): TrustEdge => ({ from, to, score: FOUNDING_TRUST });
  const othersThan = (one: Did): Did[] => members.filter((each) => each !== one);
  // Everybody trusts everybody.
  if (members.length <= MUTUAL_MEMBERS_MAX) {
    yield members.flatMap((from) => othersThan(from).map((to) => edge(from, to)));
  }
  // The first steward trusts everybody, and everybody trusts the first steward.
  yield othersThan(steward).flatMap((each) => [edge(steward, each), edge(each, steward)]);
  // Even without trust edges, a member has the trust class Known, because it has a grant of credit.
  yield [];
}

/**
 * Returns the document with trust edges among these members. Refuses if the document is too large even without any
 * edges. The reason then estimates how many members would fit.
 */
export const withFoundingTrust = (
  genesis: Genesis,
  members: readonly Did[],
): Outcome<Genesis, 'too_large'> => {
  let bytes = 0;
  for (const trust of choicesFor(members, genesis.stewards[0]!)) {
    const whole = { ...genesis, trust };
    bytes = Buffer.byteLength(networkText(whole));
    if (bytes <= CONTENT_BYTES_MAX) return accepted(whole);
  }
  const fitting = Math.floor((members.length * CONTENT_BYTES_MAX) / bytes / 100) * 100;
  return refused(
    'too_large',
    `one founding document has room for about ${fitting}, got ${members.length}`,
  );
};
