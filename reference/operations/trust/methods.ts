/** The `trust.*` methods of a node: they list trust scores with their reasons, and set the trust in a person. */
import * as z from 'zod';
import { ATTESTATION_DAYS_DEFAULT, type Node, type TrustView } from '#contracts/node.ts';
import type { Conduct, Statement } from '#contracts/trust.ts';
import { change, method, notRunning, ok, person, who } from '../shared/method.ts';
import { linkedMembers, nameOf } from '../shared/people.ts';

/** One list has at most this many rows. */
export const TRUSTED_ROWS_MAX = 1_000;

export const hundredths = (number: number): number => Math.round(number * 100) / 100;

export const conductView = ({ value, level }: Conduct) => ({
  value: hundredths(value),
  level,
});

const statementView = (node: Node, { author, score, expiresAt }: Statement) => ({
  by: nameOf(author, node.network.genesis),
  score,
  expiresAt: expiresAt ?? null,
});

const trustView = (node: Node, view: TrustView) => {
  const { did, score, trustClass, grounds, conduct } = view;
  const { direct, vouchers } = grounds;
  return {
    name: nameOf(did, node.network.genesis),
    did,
    score: hundredths(score),
    class: trustClass,
    direct: direct ? statementView(node, direct) : null,
    vouchers: vouchers.map(({ product, ...statement }) => ({
      ...statementView(node, statement),
      worth: hundredths(product),
    })),
    conduct: conductView(conduct),
  };
};

const list = (node: Node, asked: { readonly who?: string | undefined }) => {
  if (asked.who === undefined) {
    const rows = node.trusted().slice(0, TRUSTED_ROWS_MAX);
    return ok(rows.map((view) => trustView(node, view)));
  }
  const found = who(node, asked.who);
  return found.ok ? ok([trustView(node, node.trust(found.value))]) : found;
};

const statement = z.strictObject({
  who: person,
  /** The trust score, from 0 to 1. */
  score: z.number(),
  days: z.number().default(ATTESTATION_DAYS_DEFAULT),
});

const attest = async (node: Node, asked: z.infer<typeof statement>) => {
  const refusal = notRunning(node);
  if (refusal) return refusal;
  const found = who(node, asked.who);
  if (!found.ok) return found;
  const attested = await node.attest(found.value, asked.score, asked.days);
  if (!attested.ok) return attested;
  const peers = linkedMembers(node).length;
  return ok({ id: attested.value, peers, ...trustView(node, node.trust(found.value)) });
};

export const trustMethods = {
  'trust.list': method(
    'lists scores and their reasons: of all trusted peers, or of any one person',
    z.strictObject({ who: person.optional() }),
    list,
  ),
  'trust.attest': change(
    'sets the trust in a person, from 0 to 1, for a number of days',
    statement,
    attest,
  ),
};
