/** Tells the owner of a node whose key is no member's that peers give the node no records, and what to do. */
import type { Membership } from '#contracts/joining.ts';
import type { Node } from '#contracts/node.ts';
import { fingerprintOf } from './fingerprint.ts';

/** A node cannot know whether the stewards have admitted its key while it had no peer. */
export const waitingText = (fingerprint: string): string =>
  `this node waits for admission, and gets no payments or balances until then. If you are not a member yet, tell a steward your fingerprint: ${fingerprint}`;

/** Why peers give this node no records. Undefined if its key is a member's. */
export const notServedText = (node: Node): string | undefined => {
  const texts: { readonly [Each in Membership]?: string } = {
    unadmitted: waitingText(fingerprintOf(node.did)),
    replaced: 'this key is replaced, so this node gets no more payments or balances',
    frozen: 'this account is frozen, so this node gets no more payments or balances',
  };
  return texts[node.membership(node.did)];
};

/** The field with which an answer about the books warns that they are incomplete. A member's answer lacks it. */
export const notServedView = (node: Node): { readonly notServed?: string } => {
  const notServed = notServedText(node);
  return notServed === undefined ? {} : { notServed };
};
