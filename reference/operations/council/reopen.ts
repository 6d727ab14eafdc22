/**
 * The method `council.reopen`: lets the stewards vote again on a certificate number whose binding votes are split. A
 * steward is shown the risks before agreeing.
 */
import * as z from 'zod';
import type { Node } from '#contracts/node.ts';
import { refused } from '#contracts/outcome.ts';
import { ok } from '../shared/method.ts';
import { named } from './gist.ts';

export const reopenWish = z.strictObject({
  /** How many stewards must agree. By default, all. */
  quorum: z.int().min(1).optional(),
  anyway: z.boolean().optional(),
});

const risksOf = (number: number, isByAll: boolean): readonly string[] => [
  `this assumes that no hidden certificate ${number} exists, from votes that this node has not received. If one appears, the council stops for good`,
  ...(isByAll
    ? []
    : [`a steward who has not agreed must give no further vote for number ${number}`]),
];

export const reopen = async (node: Node, asked: z.infer<typeof reopenWish>) => {
  const { office, next, ordering, isSteward } = node.council.view();
  const { stewards, quorum } = office;
  const needed = asked.quorum ?? stewards.length;
  if (isSteward && (needed < quorum || needed > stewards.length)) {
    return refused(
      'usage',
      `quorum: expected ${quorum} to ${stewards.length} stewards, got ${needed}`,
    );
  }
  const risks = risksOf(next.number, needed === stewards.length);
  // In all other states the node refuses, and says why.
  const isRepeated = needed === stewards.length && ordering.reopenedBy.includes(node.did);
  const isPossible =
    isSteward && !isRepeated && (ordering.isBlocked || ordering.reopenedBy.length > 0);
  if (isPossible && !asked.anyway) {
    const sentences = risks.map((risk) => `${risk[0]!.toUpperCase()}${risk.slice(1)}.`);
    const fewer =
      asked.quorum === undefined && quorum < needed
        ? `. If a steward is gone for good, all others also add "quorum ${needed - 1}"`
        : '';
    const safer = ordering.needsReopening
      ? 'when'
      : 'this number can still be decided without a risk: "npm run node council status" shows by whom. Reopen it only if they cannot or will not. When';
    return refused(
      'reopen_unconfirmed',
      `${safer} ${needed} stewards agree, their nodes vote on number ${next.number} a second time. ${sentences.join(' ')} To agree, add "anyway"${fewer}`,
    );
  }
  const signed = await node.council.reopen(needed);
  if (!signed.ok) return signed;
  const agreed = stewards.filter((each) => each === node.did || ordering.reopenedBy.includes(each));
  return ok({ id: signed.value, number: next.number, needed, agreed: named(node, agreed), risks });
};
