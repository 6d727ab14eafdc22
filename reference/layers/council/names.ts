/**
 * Reads the notices (certificates that carry a fact) in which the stewards give names to accounts after the founding.
 *
 * The notice is `{"names": [{"account": DID, "name": "Jörg", "look": "jorg"}], "credit": {...}}`. The _look_ is a
 * simplified form of the name, which is equal for names that people would confuse. Nodes with different Unicode
 * versions may compute different looks. So the notice carries the look, and all nodes compare the same bytes.
 *
 * A look belongs to one account: founding names come first, then the lowest certificate number. A later claim by
 * another account is ignored. An account may get another name. Then people see the newest one, and can still use the
 * older ones to find the account.
 */
import * as z from 'zod';
import { NAMES_MAX, type GivenName, type Named, type Replaced } from '#contracts/certificates.ts';
import type { Genesis } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';
import {
  lookOf,
  looksOf,
  NAME_LENGTH_MAX,
  normalName,
  plainName,
} from '#reference/layers/shared/names/names.ts';
import type { Noticed, NoticeKind } from './notices.ts';
import { promisedCredit } from './promises.ts';

/** The schema of a name, the same in every version. Before they sign, stewards' nodes also require the normal form. */
const name = z
  .string()
  .min(1)
  .refine((text) => Array.from(text).length <= NAME_LENGTH_MAX);

export const namingKind = (isDid: (text: string) => boolean): NoticeKind<Named> => {
  const account = z.custom<Did>((text) => typeof text === 'string' && isDid(text));
  const notice = z.strictObject({
    names: z
      .array(z.strictObject({ account, name, look: z.string().min(1) }))
      .min(1)
      .max(NAMES_MAX)
      .refine((names) => new Set(names.map(({ look }) => look)).size === names.length),
    credit: z.exactOptional(promisedCredit),
  });
  return {
    read: (body) => notice.safeParse(body).data,
    // Each name is checked on its own, so a name that is taken does not invalidate the others in its notice.
    contradicts: () => false,
  };
};

/** The names of all accounts. */
export interface Register {
  /** The account of each name. If an account has several names, the first is the one to show. */
  readonly names: Genesis['names'];
  /** The name of another account that equals the claimed name, or looks like it. */
  mistakenFor(claim: GivenName): string | undefined;
  /** Whether an account is shown under this name. An older name can become the shown one again. */
  isKnown(claim: Omit<GivenName, 'look'>): boolean;
  /** Whether a notice only sets the spelling of founding names, and no earlier notice has named these accounts. */
  respells(notice: Named): boolean;
}

/** Converts a name to its form in a notice: normalised, and with its look. */
export const givenName = ({ account, name: text }: Omit<GivenName, 'look'>): GivenName => {
  const normal = normalName(text);
  return { account, name: normal, look: lookOf(normal) };
};

/** Makes an index from names and looks to the accounts that own them. It uses both exactly as the claims spell them. */
const createOwners = (claims: readonly GivenName[]) => {
  const owners = new Map<string, Did[]>();
  const marksOf = ({ name: text, look }: GivenName): readonly string[] => [look, text];
  const add = (claim: GivenName): void => {
    for (const mark of marksOf(claim)) {
      owners.getOrInsert(mark, []).push(claim.account);
    }
  };
  for (const claim of claims) add(claim);
  return {
    add,
    /** The owners of the name, and those of its look. */
    of: (claim: GivenName) => marksOf(claim).map((mark) => owners.get(mark) ?? []),
  };
};

/** Returns a function that builds the register from the founding names, the notices and the replaced keys. */
export const createRegistry = (founding: Genesis['names']) => {
  const founders = Object.entries(founding).map(([text, account]) => ({ account, name: text }));
  /** The founding names with their looks. They are computed on demand: that takes time, and most networks need none. */
  let foundingClaims: readonly GivenName[] | undefined;
  const looks = new Map<string, readonly string[]>();
  const looksIn = (text: string): readonly string[] =>
    looks.getOrInsertComputed(text, () => looksOf(text));

  return (
    notices: readonly Noticed<Named>[],
    replacements: readonly Replaced[],
    newest: (account: Did) => Did,
  ): Register => {
    const claims = notices.flatMap(({ fact }) => fact.names);
    if (claims.length > 0) foundingClaims ??= founders.map(givenName);
    const owners = createOwners(foundingClaims ?? []);
    const given = claims.filter((claim) => {
      const isFree = owners
        .of(claim)
        .map((accounts) => accounts.map(newest))
        .every((accounts) => accounts.length === 0 || accounts.includes(newest(claim.account)));
      if (isFree) owners.add(claim);
      return isFree;
    });

    /** The names of each account. The name to show comes first. */
    const namesOf = new Map<Did, string[]>();
    for (const { account, name: text } of founders) {
      namesOf.set(newest(account), [...(namesOf.get(newest(account)) ?? []), text]);
    }
    for (const { account, name: text } of given) {
      const others = (namesOf.get(newest(account)) ?? []).filter((each) => each !== text);
      namesOf.set(newest(account), [text, ...others]);
    }

    const names = new Map([...namesOf].flatMap(([did, texts]) => texts.map((text) => [text, did])));
    for (const { replaces } of replacements) {
      const shown = namesOf.get(newest(replaces))?.[0] ?? `...${replaces.slice(-8)}`;
      let old = `${shown} (replaced)`;
      for (let count = 2; names.has(old); count++) old = `${shown} (replaced ${count})`;
      names.set(old, replaces);
    }

    return {
      names: Object.fromEntries(names),
      mistakenFor({ account, name: text, look }) {
        const taken = new Set([look, ...looksOf(text)]);
        const isAnother = ([other, did]: readonly [string, Did]): boolean =>
          did !== newest(account) && looksIn(other).some((each) => taken.has(each));
        return [...names].find(isAnother)?.[0];
      },
      isKnown: ({ account, name: text }) => namesOf.get(newest(account))?.[0] === text,
      respells: ({ names: claims, credit }) =>
        credit === undefined &&
        claims.every(
          ({ account, name: text }) =>
            given.every((each) => newest(each.account) !== newest(account)) &&
            founders.some(
              ({ account: founder, name: plain }) =>
                founder === account && plain === plainName(text),
            ),
        ),
    };
  };
};
