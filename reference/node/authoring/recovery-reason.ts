/**
 * Writes the message that the operator reads while the node waits to recover its own records (`recovery.ts`): which
 * members it waits for, why other peers do not count, and how to end the wait.
 */
import type { Members } from '#contracts/council.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Membership } from '#contracts/joining.ts';
import type { CommandLines } from '../command-lines.ts';

const NAMES_MAX = 3;

export interface RecoveryWait {
  readonly self: Did;
  readonly membership: Membership;
  readonly isKeyCopied: boolean;
  readonly isRunning: boolean;
  readonly members: Members;
  readonly isStale: (peer: Did) => boolean;
  /** The peers that are connected at the moment. */
  readonly peers: readonly Did[];
}

const DIRECTORY_COPIED =
  'this directory was copied, moved or restored, so it may lack records that this key has signed. ' +
  'A new record could get the number of a missing one, and this account would stop.';

const KEY_COPIED =
  'this key may have signed before, and this directory is new, so it may lack those records. ' +
  'A new record or vote could get the number of a missing one. If you have a backup, restore it.';

/** Members may have records of a key that is no member, but do not send them. So `claim` would risk a fork. */
const NOT_SERVED: { readonly [Each in Exclude<Membership, 'member'>]: string } = {
  unadmitted:
    'No admission of this key has reached this node, and only members get records. ' +
    'The wait can end when a steward has admitted the key, and the node links with a member.',
  replaced: 'The stewards have replaced this key, so it gets no records. Use your new key.',
  frozen: 'This account is frozen, so its key gets no records. Ask a steward to replace the key.',
};

/** The reason that is shown with the refusal `home_copied`. */
export const recoveryReason = (
  { self, membership, isKeyCopied, isRunning, members, isStale, peers }: RecoveryWait,
  { claimAnyway, dialPeer }: Pick<CommandLines, 'claimAnyway' | 'dialPeer'>,
): string => {
  const cause = isKeyCopied ? KEY_COPIED : DIRECTORY_COPIED;
  if (membership !== 'member') return `${cause} ${NOT_SERVED[membership]}`;

  const named = (dids: readonly Did[], conjunction: 'and' | 'or'): string => {
    const names = dids.slice(0, NAMES_MAX).map((did) => members.get(did) ?? `...${did.slice(-8)}`);
    const last = dids.length > NAMES_MAX ? `${dids.length - NAMES_MAX} more` : names.pop()!;
    return names.length > 0 ? `${names.join(', ')} ${conjunction} ${last}` : last;
  };
  const others = [...members.keys()].filter((did) => did !== self);
  const awaited = others.filter((did) => !isStale(did));
  const stale = others.filter(isStale);
  const strangers = peers.filter((did) => !members.has(did));

  const sentences = [
    cause,
    awaited.length > 0
      ? `The node waits for a member who can know what is missing: ${named(awaited, 'or')}.`
      : 'The node waits for a member who can know what is missing, but knows of none.',
    isRunning && awaited.length > 0 && `It needs a direct link with that peer: "${dialPeer}".`,
    stale.length > 0 &&
      `The node cannot rely on ${named(stale, 'and')}, who lacked records of this directory when they first linked.`,
    stale.length > 0 && 'If those records had never been sent, waiting does not help.',
    strangers.length > 0 && `Linked, but not known as a member: ${named(strangers, 'and')}.`,
    !isRunning && 'Start the node, so that it can ask a peer.',
    `If this key has signed nothing that is missing here, or nobody has it: "${claimAnyway}"`,
  ];
  return sentences.filter(Boolean).join(' ');
};
