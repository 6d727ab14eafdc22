/** The functions that each scene of the real day can name. A text says what a function is asked, because its answer is not measured. */
import type { Role } from './narrator.ts';

export const ROLES = {
  meeting: [
    ['discovery', 'take', 'learns by mDNS where a peer listens'],
    ['frames', 'push', 'cuts the first bytes from the wire into frames'],
    ['records', 'helloText', "builds the text that proves a peer's key"],
    ['trust', 'mayEnter', 'decides who may enter a topic'],
    ['gossip', 'joined', 'welcomes a peer to a topic'],
    ['swarm', 'votesMin', 'says how many votes make a certificate'],
  ],
  paying: [
    ['mailbox', 'post', 'puts requests and events in their queues'],
    ['content', 'canonical', 'writes the exact text that all must hash'],
    ['records', 'open', 'checks the id and signature of an entry'],
    ['ledger', 'verdictOf', 'checks a payment against the credit limit'],
    ['gossip', 'announce', 'passes on what is new'],
    ['frames', 'frame', 'packs a message for the wire'],
  ],
  settling: [['content', 'read', 'parses what arrives']],
  cheating: [
    ['records', 'isSignedBy', "checks signatures, but dan's is genuine"],
    ['ledger', 'add', 'keeps the books, with no peer to ask'],
  ],
  healing: [
    ['trust', 'classOf', 'turns scores into trust classes'],
    ['reconciliation', 'lacking', 'looks for gaps in the version vector'],
    ['reconciliation', 'portion', 'chooses what fits into an answer'],
    ['gossip', 'settle', 'lets the missed entries in, parents first'],
    ['quarantine', 'standing', "decides which of dan's entries count"],
    ['quarantine', 'add', 'puts an entry into the quarantine inbox'],
  ],
  saving: [['snapshot', 'save', 'writes the state to the disk']],
  returning: [
    ['snapshot', 'load', 'reads what the kill has left on the disk'],
    ['ledger', 'keep', 'rebuilds the past, entry by entry'],
    ['discovery', 'take', 'learns the addresses again'],
    ['gossip', 'pulled', 'takes the answer to "what did I miss?"'],
  ],
} satisfies { readonly [scene: string]: readonly Role[] };
