/**
 * Counts the votes of a swarm by (epoch, version, id). The result depends only on the set of votes, never on their
 * order. That is why a member that votes for two states of one version counts for both. It is also listed as an
 * equivocator.
 *
 * A tally grows by one number for each vote, so its caller must limit the votes that it adds. An agent adds votes only
 * for the states that it has room for, and drops the tally when it is done with the version.
 */
import assert from 'node:assert/strict';
import type { AgentNumber, Tally, Vote } from '#contracts/swarm.ts';

/** The votes of one version: for the id of each state, the members that voted for it. */
type VotersById = Map<string, Set<AgentNumber>>;

/** Creates an empty tally. The caller must check the signature of a vote before it adds the vote. */
export const createTally: (electorate: {
  readonly members: number;
  readonly votesMin: number;
}) => Tally = ({ members, votesMin }) => {
  assert(
    Number.isSafeInteger(votesMin) && votesMin >= 1,
    `expected at least one vote to decide, came ${votesMin}`,
  );
  const versions = new Map<string, VotersById>();
  const liars = new Set<AgentNumber>();

  const ofVersion = (epoch: number, version: number): VotersById | undefined =>
    versions.get(`${epoch}/${version}`);

  const getOrCreate = ({ epoch, version, id }: Pick<Vote, 'epoch' | 'version' | 'id'>) => {
    const key = `${epoch}/${version}`;
    const ids = versions.getOrInsertComputed(key, () => new Map());
    const voters = ids.getOrInsertComputed(id, () => new Set());
    return { ids, voters };
  };

  return {
    add(vote) {
      const { voter } = vote;
      if (!Number.isSafeInteger(voter) || voter < 0 || voter >= members) return 'not_a_member';
      const { ids, voters } = getOrCreate(vote);
      if (voters.has(voter)) return 'duplicate';
      const isSecond = hasVoted(ids, voter);
      voters.add(voter);
      if (!isSecond) return 'counted';
      liars.add(voter);
      return 'equivocation';
    },
    voters: (epoch, version, id) => sorted(ofVersion(epoch, version)?.get(id) ?? []),
    // Returns the ids that have a quorum. There are several only if more members are Byzantine than the quorum
    // tolerates.
    decided(epoch, version) {
      const found: string[] = [];
      for (const [id, { size }] of ofVersion(epoch, version) ?? []) {
        if (size >= votesMin) found.push(id);
      }
      return found.sort();
    },
    equivocators: () => sorted(liars),
  };
};

/** Whether a member has voted for any of these states. It runs for every vote, so it builds no array. */
const hasVoted = (ids: VotersById, voter: AgentNumber): boolean => {
  for (const voters of ids.values()) if (voters.has(voter)) return true;
  return false;
};

const sorted = (agents: Iterable<AgentNumber>): readonly AgentNumber[] =>
  [...agents].sort((left, right) => left - right);
