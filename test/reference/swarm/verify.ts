/** Checks the certificates and the proofs of equivocation that agents produce, as an outsider with their keys would. */
import type {
  Equivocation,
  Quorum,
  QuorumCertificate,
  SignedState,
  SwarmKeys,
  Vote,
} from '#contracts/swarm.ts';
import { isAuthentic } from '#reference/layers/swarm/state.ts';
import { isVoteAuthentic } from '#reference/swarm/vote.ts';

/** What a certificate proves, or why it proves nothing; in order of precedence. */
const CERTIFICATE_STATUSES = [
  'valid',
  /** A vote for another state than the one it is to certify. */
  'vote_differs',
  'not_a_member',
  /** Two votes of one member, or votes that are not sorted by member. */
  'signer_repeated',
  'quorum_short',
  /** The id is not that of the fields, or the writer did not sign it. */
  'state_invalid',
  'vote_invalid',
] as const;
type CertificateStatus = (typeof CERTIFICATE_STATUSES)[number];

/** Counting comes before signatures: a certificate that is too short costs no verification. */
export const checkCertificate = (
  keys: SwarmKeys,
  electorate: Pick<Quorum, 'members' | 'votesMin'>,
  { state, votes }: QuorumCertificate,
): CertificateStatus => {
  if (votes.some((vote) => !isFor(state, vote))) return 'vote_differs';
  if (votes.some(({ voter }) => !isMember(voter, electorate.members))) return 'not_a_member';
  const isRepeated = votes.some(({ voter }, at) => at > 0 && voter <= votes[at - 1]!.voter);
  if (isRepeated) return 'signer_repeated';
  if (votes.length < electorate.votesMin) return 'quorum_short';
  if (!isAuthentic(keys, state)) return 'state_invalid';
  return votes.every((vote) => isVoteAuthentic(keys, vote)) ? 'valid' : 'vote_invalid';
};

const isFor = (state: SignedState, vote: Vote): boolean =>
  vote.epoch === state.epoch && vote.version === state.version && vote.id === state.id;

const isMember = (voter: number, members: number): boolean =>
  Number.isSafeInteger(voter) && voter >= 0 && voter < members;

/** What evidence proves, or why it proves nothing; in order of precedence. */
const EVIDENCE_STATUSES = [
  'proven',
  /** One statement, shown twice. */
  'same_word',
  /** Not both statements are of the accused. */
  'speaker_differs',
  /** Two statements for two versions, or in two epochs, are no lie. */
  'version_differs',
  'signature_invalid',
] as const;
type EvidenceStatus = (typeof EVIDENCE_STATUSES)[number];

/** Judges evidence offline. */
export const checkEvidence = (keys: SwarmKeys, evidence: Equivocation): EvidenceStatus => {
  if ('votes' in evidence) {
    const statements = evidence.votes.map(({ voter, ...vote }) => ({ ...vote, signer: voter }));
    const status = compare(evidence.by, statements);
    if (status !== 'proven') return status;
    return evidence.votes.every((vote) => isVoteAuthentic(keys, vote))
      ? status
      : 'signature_invalid';
  }
  const statements = evidence.states.map(({ writer, ...state }) => ({ ...state, signer: writer }));
  const status = compare(evidence.by, statements);
  if (status !== 'proven') return status;
  return evidence.states.every((state) => isAuthentic(keys, state)) ? status : 'signature_invalid';
};

interface Statement {
  readonly epoch: number;
  readonly version: number;
  readonly id: string;
  readonly signer: number;
}

const compare = (by: number, statements: readonly Statement[]): EvidenceStatus => {
  const [one, other] = statements as readonly [Statement, Statement];
  if (one.id === other.id) return 'same_word';
  if (one.signer !== by || other.signer !== by) return 'speaker_differs';
  return one.epoch === other.epoch && one.version === other.version ? 'proven' : 'version_differs';
};
