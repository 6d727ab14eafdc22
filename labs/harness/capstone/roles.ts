/**
 * The learner's functions that the capstone can name in each scene of its run on real processes. Each text describes
 * the function's job and not its result, because the result is not measured.
 */
import type { Role } from './narrator.ts';

export const ROLES = {
  meeting: [
    ['discovery', 'take', 'learns by mDNS where a peer listens'],
    ['frames', 'push', 'cuts the first bytes from the wire into frames'],
    ['records', 'helloText', "builds the text that proves a peer's key"],
    ['trust', 'mayEnter', 'decides who may enter a topic'],
    ['gossip', 'joined', 'handles a peer that joins a topic'],
    ['swarm', 'votesMin', 'says how many votes make a certificate'],
  ],
  paying: [
    ['mailbox', 'post', 'puts requests and events in their queues'],
    ['content', 'canonical', 'writes the exact text that all must hash'],
    ['records', 'open', 'checks the id and signature of an entry'],
    ['ledger', 'verdictOf', 'checks a payment against the credit limit'],
    ['gossip', 'announce', 'sends new entries to peers'],
    ['frames', 'frame', 'packs a message for the wire'],
  ],
  settling: [['content', 'read', 'parses the JSON that arrives']],
  cheating: [
    ['records', 'isSignedBy', "checks signatures; dan's is valid"],
    ['ledger', 'add', 'updates the ledger during the partition'],
  ],
  healing: [
    ['trust', 'classOf', 'turns scores into trust classes'],
    ['reconciliation', 'lacking', 'looks for gaps in the version vector'],
    ['reconciliation', 'portion', 'chooses the entries for a pull response'],
    ['gossip', 'addReady', 'delivers the missed entries, parents first'],
    // The stubs of earlier releases have this name for `addReady`.
    ['gossip', 'settle', 'delivers the missed entries, parents first'],
    ['quarantine', 'standing', "decides which of dan's entries count"],
    ['quarantine', 'add', 'puts an entry into the quarantine inbox'],
  ],
  saving: [['snapshot', 'save', 'writes the state to the disk']],
  returning: [
    ['snapshot', 'load', 'reads the snapshot after the crash'],
    ['ledger', 'keep', 'rebuilds the causal history, entry by entry'],
    ['discovery', 'take', 'learns the addresses again'],
    ['gossip', 'pulled', 'handles the response to a pull'],
  ],
} satisfies { readonly [scene: string]: readonly Role[] };
