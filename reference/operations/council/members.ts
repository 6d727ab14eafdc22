/**
 * The stewards' proposals that admit members after the founding. A new member gets a name that everybody sees, and
 * credit if they have none.
 */
import * as z from 'zod';
import type { GivenName, PromisedCredit } from '#contracts/certificates.ts';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import { REQUESTS_MAX } from '#contracts/joining.ts';
import type { Node } from '#contracts/node.ts';
import { accepted, refused, type Refused } from '#contracts/outcome.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { looksOf, nameFault, normalName } from '#reference/layers/shared/names/names.ts';
import { counted, quoted } from '#reference/terminal/text.ts';
import { newcomerTerms } from '../credit/defaults.ts';
import { NO_CREDIT, termsOf } from '../credit/leases.ts';
import { limitChanges, limitLines } from '../credit/limit-changes.ts';
import { replaceAdvice } from '../joining/fingerprint.ts';
import { claimsOf, waitingList } from '../joining/waiting.ts';
import { currency, currencyOf, ok, person } from '../shared/method.ts';
import { personNamed } from '../shared/people.ts';
import { creditOf, limits } from './grants.ts';
import { memberOf } from './member.ts';
import { announce } from './notices.ts';

const member = z.strictObject({ account: person, name: z.string().max(256) });

/** One member. If the account has a name already, it gets this one too. */
export const memberWish = z.strictObject({
  kind: z.literal('member'),
  ...member.shape,
  currency,
  ...limits,
  anyway: z.boolean().optional(),
});

/** A list. Accounts that have a name are left out, so the same list can be proposed again. */
export const membersWish = z.strictObject({
  kind: z.literal('members'),
  members: z.array(member).min(1, 'nobody is named').max(10_000),
  currency,
  ...limits,
  anyway: z.boolean().optional(),
});

/** Keys that wait for admission, each under the name that it has requested. They are then treated like a list. */
export const newcomersWish = z.strictObject({
  kind: z.literal('newcomers'),
  fingerprints: z.array(person).min(1, 'nobody is named').max(REQUESTS_MAX),
  currency,
  ...limits,
  anyway: z.boolean().optional(),
});

type Claim = Omit<GivenName, 'look'>;

const claimOf = (node: Node, { account, name }: z.infer<typeof member>) => {
  const found = memberOf(node, account);
  if (!found.ok) return found;
  const fault = nameFault(name);
  return fault === undefined
    ? accepted({ account: found.value, name: normalName(name) })
    : refused('name_malformed', fault);
};

/** Why two members of a list cannot both have their names; undefined if all can. */
const twinIn = (claims: readonly Claim[]): string | undefined => {
  const seen = new Map<string, string>();
  for (const { account, name } of claims) {
    for (const mark of [account, ...looksOf(name)]) {
      const other = seen.get(mark);
      if (other !== undefined) {
        const why = mark === account ? 'have the same DID' : 'look alike';
        return `${asTyped(other)} and ${asTyped(name)} ${why}`;
      }
      seen.set(mark, name);
    }
  }
  return undefined;
};

/** Currencies in which one of the newcomers has no credit, besides the one that they get some in. */
const otherCurrencies = (node: Node, lent: string, claims: readonly Claim[]): readonly string[] =>
  node
    .currencies()
    .map(({ name }) => name)
    .filter((name) => name !== lent)
    .filter((name) =>
      claims.some(({ account }) => node.credit(ledgerTopic(name), account).limit === 0n),
    );

/**
 * Proposes names for these accounts: as many as fit in one notice (the decision that carries them), or all if one
 * steward decides.
 */
export const nameMembers = async (
  node: Node,
  asked: z.infer<typeof memberWish> | z.infer<typeof membersWish>,
) => {
  const found = currencyOf(node, asked.currency);
  if (!found.ok) return found;
  const { topic } = found.value;
  const credit = creditOf(found.value, asked, newcomerTerms(node, found.value));
  if (!credit.ok) return credit;

  const named = new Set<Did>(Object.values(node.network.genesis.names));
  const claims: Claim[] = [];
  for (const each of asked.kind === 'member' ? [asked] : asked.members) {
    const claim = claimOf(node, each);
    if (!claim.ok) return claim;
    if (asked.kind === 'member' || !named.has(claim.value.account)) claims.push(claim.value);
  }
  if (claims.length === 0) return refused('nothing_new', 'everybody in this list has a name');
  const twin = twinIn(claims);
  if (twin) return refused('person_twice', twin);

  const changes = limitChanges(
    node,
    found.value,
    claims.map((claim) => {
      const wasLent = node.council.wasLent(claim.account, found.value.name);
      return { ...claim, terms: wasLent ? NO_CREDIT : termsOf(credit.value) };
    }),
  );
  const first = await nameSome(node, claims, credit.value);
  if (!first.ok) return first;
  let left = claims.slice(first.value.names);
  // A sole steward needs no other votes, so the rest of the list is proposed at once.
  while (left.length > 0 && node.council.view().office.stewards.length === 1) {
    const next = await nameSome(node, left, credit.value);
    if (!next.ok) return next;
    left = left.slice(next.value.names);
  }
  const { answer, names, isLent } = first.value;
  const others = claims.length - names;
  const without = isLent ? otherCurrencies(node, found.value.name, claims) : [];
  const whom = claims.length === 1 ? claims[0]!.account : 'WHO,...';
  const isWanted =
    asked.baseline !== undefined ||
    asked.cap !== undefined ||
    claims.some(({ account }) => node.credit(topic, account).limit === 0n);
  return ok({
    ...answer,
    limits:
      isWanted || changes.some(({ isRaised }) => isRaised)
        ? limitLines(changes.slice(0, claims.length - left.length))
        : [],
    notes: [
      ...answer.notes,
      ...(isWanted && !isLent
        ? [
            'no limit changes, because credit was granted before: "npm run node council propose grant WHO baseline AMOUNT" changes it',
          ]
        : []),
      ...without.map(
        (name) =>
          `that gives no credit in ${name}. To give some, when the stewards have decided this: "npm run node council propose grant ${whom} ${name}"`,
      ),
      ...(left.length > 0
        ? [
            `${counted(left.length, 'member has', 'members have')} to wait: type the same again when the stewards have decided this`,
          ]
        : []),
      ...(others > 0 && left.length === 0
        ? [`${counted(others, 'other member has a name', 'other members have names')} now, too`]
        : []),
    ],
  });
};

export const admitNewcomers = async (
  node: Node,
  { fingerprints, ...terms }: z.infer<typeof newcomersWish>,
) => {
  const found = currencyOf(node, terms.currency);
  if (!found.ok)
    return refused(
      found.status,
      `put commas between fingerprints, and no spaces. A word after them is the currency: ${found.reason}`,
    );
  const claims = claimsOf(node, fingerprints);
  if (!claims.ok) return claims;
  const twin = twinIn(claims.value);
  if (twin)
    return refused(
      'person_twice',
      `${twin}, so nobody is proposed. Propose one of them first. "npm run node council waiting" shows their fingerprints`,
    );
  return nameMembers(node, { ...terms, kind: 'members', members: [...claims.value] });
};

/** Proposes as many names as a notice has room for, with credit if somebody has none. */
const nameSome = async (node: Node, names: readonly Claim[], credit: PromisedCredit) => {
  const isLent = names.some(({ account }) => !node.council.wasLent(account, credit.currency));
  const proposed = await announce(node, { names, ...(isLent && { credit }) });
  if (!proposed.ok) return withReplacement(node, names, proposed);
  const { fact, ...answer } = proposed.value;
  return accepted({ answer, isLent, names: 'names' in fact ? fact.names.length : 0 });
};

/** If a new key asks for an existing name, adds to the refusal the advice to replace the old key. */
const withReplacement = <Status extends string>(
  node: Node,
  names: readonly Claim[],
  refusal: Refused<Status>,
): Refused<Status> => {
  const { genesis } = node.network;
  const known = names.find(({ account, name }) => {
    const owner = personNamed(name, genesis);
    return owner !== undefined && owner !== account;
  });
  if (!known) return refusal;
  const advice = waitingList(node).waiting.some(({ did }) => did === known.account)
    ? replaceAdvice(known.name).join(' ')
    : `If ${known.name} lost the old key: npm run node council propose replace ${quoted(known.name)} by ${known.account}`;
  return refused(refusal.status, `${refusal.reason}. ${advice}`);
};
