/** Signs and verifies the swarm's votes. A vote is one member's signature for one state of a version. */
import type { AgentNumber, SignedState, SwarmKeys, Vote } from '#contracts/swarm.ts';
import { fromHex, HASH_BYTES, isHash } from '#reference/layers/swarm/hash.ts';
import { MEMBERS_MAX } from '#reference/layers/swarm/quorum.ts';
import { isCount, VERSION_MAX } from '#reference/layers/swarm/state.ts';

/** What a voter signs: tag, epoch, version, id. The tag keeps a vote from ever being read as a state. */
export const voteMessage = ({
  epoch,
  version,
  id,
}: Pick<Vote, 'epoch' | 'version' | 'id'>): Uint8Array => {
  const bytes = Buffer.alloc(VOTE_TAG.length + 2 * 8 + HASH_BYTES);
  VOTE_TAG.copy(bytes);
  let at = VOTE_TAG.length;
  at = bytes.writeBigUInt64BE(BigInt(epoch), at);
  at = bytes.writeBigUInt64BE(BigInt(version), at);
  bytes.set(fromHex(id), at);
  return bytes;
};

/** Creates the signed vote of `voter` for a state. */
export const signVote = (
  keys: SwarmKeys,
  voter: AgentNumber,
  { epoch, version, id }: Pick<SignedState, 'epoch' | 'version' | 'id'>,
): Vote => ({
  epoch,
  version,
  id,
  voter,
  signature: keys.sign(voter, voteMessage({ epoch, version, id })),
});

/** Whether every field is one that the layout can hold. */
export const isVoteWellFormed = (vote: Vote): boolean =>
  isCount(vote.epoch, VERSION_MAX) &&
  isCount(vote.version, VERSION_MAX) &&
  isHash(vote.id) &&
  isCount(vote.voter, MEMBERS_MAX - 1);

/** Whether the voter signed the vote. It does not check that the voter is a member. */
export const isVoteAuthentic = (keys: SwarmKeys, vote: Vote): boolean =>
  isVoteWellFormed(vote) && keys.verify(vote.voter, voteMessage(vote), vote.signature);

const VOTE_TAG = Buffer.from('murmuration/swarm/vote/1\0');
