/**
 * The methods about a node's data directory (`home` in the code). They report whether records are lost and whether the
 * node signs, and let it sign again.
 */
import * as z from 'zod';
import type { Node } from '#contracts/node.ts';
import { refused } from '#contracts/outcome.ts';
import { notServedText } from '../joining/not-served.ts';
import { change, method, none, ok } from '../shared/method.ts';

/** The problems of a data directory. `objection` and `loss` are null if there is no such problem. */
export const homeView = (node: Node) => {
  const { loss, objection, councilWait } = node.home();
  return {
    signs: objection === undefined,
    objection: objection ? { ...objection } : null,
    loss: loss ? { ...loss } : null,
    ...(councilWait && { councilWait: { ...councilWait } }),
    ...(node.isChecking() && { checking: true as const }),
  };
};

const RISK =
  'If another copy of this directory signs too, or has signed records that are missing here, two records can get the same number. Then nothing that this key signs counts until the stewards decide. A steward who votes twice for one number is faulty, and too many faulty stewards end the council';

const COUNCIL_RISK =
  'Too few stewards have answered, so this steward may have voted for a certificate that is missing here. If its number is certified again, the council decides nothing more, for good. To lower the risk, first import a new export from each other steward';

const claim = async (node: Node, { anyway }: { readonly anyway: boolean }) => {
  const { loss, objection, isCouncilUnheard, councilWait } = node.home();
  // The wait for a peer begins again at each start, so only a running node can end it.
  const isWaiting = isCouncilUnheard && node.address !== undefined;
  if (!loss && !objection && !isWaiting && !councilWait)
    return ok({ claimed: false, ...homeView(node) });
  const notServed = notServedText(node);
  // The members may hold records of this key that they do not send, so a claim is not advised.
  if (!anyway && notServed) return refused('not_permitted', notServed);
  if (!anyway) return refused('claim_risky', councilWait ? `${RISK}. ${COUNCIL_RISK}` : RISK);
  await node.claim();
  return ok({ claimed: true, ...homeView(node) });
};

export const homeMethods = {
  'home.status': method(
    'shows whether records are missing, and whether the node signs',
    none,
    (node) => ok(homeView(node)),
  ),
  'home.claim': change(
    'lets a copied or damaged data directory sign again',
    z.strictObject({ anyway: z.boolean().default(false) }),
    claim,
  ),
};
