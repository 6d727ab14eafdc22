/**
 * Council recovery: a restored steward signs nothing in the council until enough other stewards have answered.
 *
 * One peer is not enough, because it may have missed the same decisions as the backup. So the node waits for a _read
 * quorum_: any n - quorum + 1 other stewards include one who has voted for each certificate.
 *
 * The answer is a digest of the council's topic, which nodes of every version send when a link opens. It counts when
 * this node holds all records that it lists. These may elect other stewards, whose answers are then needed. A steward
 * who lists records that do not exist loses only its own answer.
 *
 * A member who is no steward collects answers too, because the backup may be older than the member's election.
 */
import type { CouncilWait } from '#contracts/acknowledged.ts';
import type { CouncilLayer } from '#contracts/council.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Digest } from '#contracts/messages.ts';
import type { CommandLines } from '../command-lines.ts';
import type { Acknowledging } from '../durable/acknowledging.ts';

export interface CouncilRecoveryOptions {
  readonly council: Pick<CouncilLayer, 'self' | 'chain' | 'succession'>;
  readonly home: Pick<Acknowledging, 'answeredStewards' | 'saveAnswers'>;
  /** How many records of each author this node holds in the council's topic. */
  readonly clock: () => ReadonlyMap<Did, number>;
  /** Peers linked now. */
  readonly peers: () => readonly Did[];
  readonly commandLines: Pick<CommandLines, 'claimHome' | 'dialPeer'>;
}

export interface CouncilRecovery {
  /** A peer has sent its digest of the council's topic. */
  onDigest(peer: Did, digest: Digest): void;
  /** Notes new answers. With `mayEnd`, enough answers end the recovery, whichever stewards are elected later. */
  review(mayEnd: boolean): void;
  /** Undefined if this node is no steward, or needs no further answer. */
  view(): CouncilWait | undefined;
}

export const createCouncilRecovery = (options: CouncilRecoveryOptions): CouncilRecovery => {
  const { council, home, clock, peers, commandLines } = options;
  const { self, chain, succession } = council;
  /** From the last digest of each peer. Records that are still on their way may show that the peer is a steward. */
  const clocks = new Map<Did, Digest['clock']>();

  const others = (): readonly Did[] => chain.office.stewards.filter((did) => did !== self);

  const holdsAllOf = (peer: Did): boolean => {
    const listed = clocks.get(peer);
    if (!listed) return false;
    const held = clock();
    return Object.entries(listed).every(([did, length]) => length <= (held.get(did as Did) ?? 0));
  };

  const missingAfter = (answered: readonly Did[]): number => {
    const { stewards, quorum } = chain.office;
    const needed = Math.min(others().length, stewards.length - quorum + 1);
    return needed - others().filter((did) => answered.includes(did)).length;
  };

  const reasonFor = (stewards: readonly Did[], answersMissing: number): string => {
    const named = Object.entries(succession.genesis().names);
    const names = stewards.map((did) => named.find(([, each]) => each === did)?.[0] ?? did);
    const whom = `${answersMissing < names.length ? `${answersMissing} of ` : ''}${names.join(', ')}`;
    return (
      'this directory was restored, copied or damaged, so it may lack votes of this steward. ' +
      `It waits for an answer from ${whom}. ` +
      `An answer needs a direct link while both nodes run: "${commandLines.dialPeer}". ` +
      `If that is not possible: "${commandLines.claimHome}"`
    );
  };

  return {
    onDigest(peer, digest) {
      if (!clocks.has(peer)) {
        const kept = new Set([...peers(), ...others()]);
        for (const did of clocks.keys()) if (!kept.has(did)) clocks.delete(did);
      }
      clocks.set(peer, digest.clock);
    },
    review(mayEnd) {
      const before = home.answeredStewards;
      if (!before) return;
      const answered = others().filter((did) => before.includes(did) || holdsAllOf(did));
      if (mayEnd && missingAfter(answered) <= 0) home.saveAnswers(undefined);
      else if (answered.some((did) => !before.includes(did))) home.saveAnswers(answered);
    },
    view() {
      const answered = home.answeredStewards;
      if (!answered || !chain.office.stewards.includes(self)) return undefined;
      const answersMissing = missingAfter(answered);
      if (answersMissing <= 0) return undefined;
      const stewards = others().filter((did) => !answered.includes(did));
      return { stewards, answersMissing, reason: reasonFor(stewards, answersMissing) };
    },
  };
};
