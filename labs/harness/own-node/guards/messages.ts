/** Guards for what is sent. A peer closes the link after a malformed message, and the learner would not see why. */
import type { TopicMessage } from '#contracts/messages.ts';
import type { Pull, Reconciliation } from '#contracts/reconciliation.ts';
import { canonicalize } from '#reference/layers/content/canonical.ts';
import { readMessage } from '#reference/layers/frames/message.ts';
import { fragmentsOf } from '#reference/node/peers/fragmentation.ts';
import type { Reporter } from './reporter.ts';

/** Why a peer would refuse a message, if it would. */
export const malformation = (message: TopicMessage): string | undefined =>
  fragmentsOf(message)
    .flatMap((fragment) => [readMessage({ ...fragment }), canonicalize(fragment)])
    .find((outcome) => !outcome.ok)?.reason;

/** The fields that gossip adds to a pull. */
const AROUND_PULL = { type: 'pull-request', maxBytes: 65_536, nonce: 'A'.repeat(22) } as const;

export const guardReconciliation = (own: Reconciliation, reporter: Reporter): Reconciliation => {
  const checked = <Asked extends Pull | undefined>(pull: Asked): Asked => {
    const reason = pull && malformation({ ...pull, ...AROUND_PULL });
    if (reason === undefined) return pull;
    const symbol = pull?.filter ? 'fill' : 'lacking';
    return reporter.fail(['reconciliation', symbol], `makes a pull that peers refuse: ${reason}`);
  };
  return {
    ...own,
    request: (...given) => checked(own.request(...given)),
    next: (...given) => checked(own.next?.(...given)),
  };
};
