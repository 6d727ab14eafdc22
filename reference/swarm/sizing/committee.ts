/**
 * Computes the size of a safe committee for a swarm, and draws its members. The committee decides for all agents, and
 * gossip spreads what it signed.
 *
 * Deterministic agreement among a million agents, of which a third are Byzantine, takes more than (f / 2)^2 messages,
 * 2.8 * 10^10 (Dolev and Reischuk, 1985). A sample that is drawn after the Byzantine agents are fixed is as good as the
 * whole swarm, unless it has more of them than its quorum tolerates. The probability of such a sample is computed here
 * exactly. The price is a safety margin: if nearly a third of the swarm is Byzantine, no size is safe, and from a share
 * of 0.30 on no committee is offered.
 */
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import type { AgentNumber } from '#contracts/swarm.ts';
import { blake3 } from '#reference/layers/swarm/blake3.ts';

/**
 * From this share of Byzantine agents on, a committee is refused: for a risk of 10^-9 it would need over 6 800 members.
 */
export const LIAR_SHARE_BOUND = 0.3;

/** The chance that a committee's quorum fails, at most. */
export const COMMITTEE_CHANCE_MAX = 1e-9;

/**
 * The logarithm of the binomial coefficient. It is a sum of `count` terms, which is exact enough for tails of 1e-300.
 */
const logChoose = (total: number, count: number): number => {
  let sum = 0;
  for (let each = 0; each < count; each++) sum += Math.log((total - each) / (each + 1));
  return sum;
};

/** The most Byzantine members that a committee tolerates: floor((members - 1) / 3), as in `contracts/swarm.ts`. */
const faultsMaxOf = (members: number): number => Math.floor((members - 1) / 3);

/**
 * The chance that more than `faultsMax` of a committee are liars, where it is drawn evenly, without
 * replacement: the tail of the hypergeometric distribution.
 */
export const unsafeChance = (agents: number, liars: number, members: number): number => {
  const most = Math.min(members, liars);
  const least = Math.max(0, members - (agents - liars));
  const from = Math.max(faultsMaxOf(members) + 1, least);
  if (from > most) return 0;
  let chance = Math.exp(
    logChoose(liars, from) + logChoose(agents - liars, members - from) - logChoose(agents, members),
  );
  let sum = 0;
  for (let lying = from; lying <= most && chance > 0; lying++) {
    sum += chance;
    chance *= (liars - lying) / (lying + 1);
    chance *= (members - lying) / (agents - liars - members + lying + 1);
  }
  return Math.min(1, sum);
};

/** The requirements for a committee. */
export interface CommitteeNeed {
  readonly agents: number;
  /** The most agents of the swarm that may be Byzantine. */
  readonly liars: number;
  /** The chance of an unsafe committee is at most this. */
  readonly chanceMax: number;
}

/**
 * The size of the smallest safe committee, or of the whole swarm if no smaller one is safe. Only sizes 3f + 1 are
 * tried, because the next two sizes tolerate no more Byzantine members.
 */
export const smallestCommittee = ({
  agents,
  liars,
  chanceMax,
}: CommitteeNeed): Outcome<number, 'liars_too_many'> => {
  if (liars >= LIAR_SHARE_BOUND * agents) {
    return refused(
      'liars_too_many',
      `expected a share of liars below ${LIAR_SHARE_BOUND}, came ${liars} of ${agents}: ` +
        'near a third no sample of a swarm is safe, whatever its size',
    );
  }
  for (let members = 1; members < agents; members += 3) {
    if (unsafeChance(agents, liars, members) <= chanceMax) return accepted(members);
  }
  return accepted(agents);
};

const TAG = new TextEncoder().encode('murmuration/committee/1');

/** The inputs for the draw of a committee. The seed is fixed only after the Byzantine agents are. */
export interface Sortition {
  readonly seed: number;
  readonly epoch: number;
}

/**
 * The members of the committee, sorted by number: the agents with the smallest BLAKE3 hashes of (seed, epoch, agent).
 * Anybody can recompute it. The first 53 bits are compared as a number, and the agent's number breaks a tie.
 */
export const committeeOf = (
  agents: number,
  members: number,
  { seed, epoch }: Sortition,
): readonly AgentNumber[] => {
  const message = new Uint8Array(TAG.length + 24);
  message.set(TAG);
  const view = new DataView(message.buffer);
  view.setBigUint64(TAG.length, BigInt(seed), true);
  view.setBigUint64(TAG.length + 8, BigInt(epoch), true);
  const ranks = Float64Array.from({ length: agents }, (_, agent) => {
    view.setUint32(TAG.length + 16, agent, true);
    const hash = new DataView(blake3(message).buffer);
    return hash.getUint32(0) * 2 ** 21 + (hash.getUint32(4) >>> 11);
  });
  const last = ranks.toSorted()[members - 1]!;
  const drawn = [...ranks.keys()].filter((agent) => ranks[agent]! <= last);
  return drawn
    .sort((left, right) => ranks[left]! - ranks[right]! || left - right)
    .slice(0, members)
    .sort((left, right) => left - right);
};
