/**
 * Council recovery: a steward whose data was restored from a backup signs nothing in the council's topic until enough
 * other stewards have answered. The stewards are the members who vote on final decisions, and together they are the
 * council.
 *
 * One peer is not enough, because it may have missed the same decisions as the backup. So the node waits for a _read
 * quorum_: with n stewards, any n - quorum + 1 of the others include a voter of each certificate.
 *
 * The answer is a digest of the council's topic, which nodes of every version send when a connection opens. It counts
 * when this node has all records that the digest lists. Those records may elect other stewards, whose answers are then
 * needed. If a steward lists records that do not exist, the only effect is that its own answer does not count.
 *
 * A member who is not a steward collects answers too, because the backup may be older than the member's election.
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
  /** The peers that are connected at the moment. */
  readonly peers: () => readonly Did[];
  readonly commandLines: Pick<CommandLines, 'claimHome' | 'dialPeer'>;
}

export interface CouncilRecovery {
  /** Remembers a peer's digest. The caller must pass only digests of the council's topic. */
  onDigest(peer: Did, digest: Digest): void;
  /**
   * Stores new answers. If `mayEnd` is true and there are enough answers, the recovery ends. Stewards who are elected
   * after that need not answer.
   */
  review(mayEnd: boolean): void;
  /** The answers that are still missing. Undefined if this node is not a steward, or needs no further answer. */
  view(): CouncilWait | undefined;
}

export const createCouncilRecovery = (options: CouncilRecoveryOptions): CouncilRecovery => {
  const { council, home, clock, peers, commandLines } = options;
  const { self, chain, succession } = council;
  /**
   * The version vector from each peer's last digest. Those of non-stewards are kept too, because records that have not
   * arrived yet may show that the peer is a steward.
   */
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
