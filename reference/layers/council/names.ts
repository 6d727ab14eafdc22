/**
 * Names that the stewards gave after the founding.
 *
 * The notice is `{"names": [{"account": DID, "name": "Jörg", "look": "jorg"}], "credit": {...}}`. Nodes may have
 * different Unicode versions, so the notice carries the look, and everybody compares the same bytes.
 *
 * A look belongs to one account: founding names come first, then the lowest certificate. A later claim counts for
 * nothing. An account may get another name. Then people see the newest one, and the older ones go on finding it.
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

/** What a node of any version takes for a name. Stewards' nodes also ask for the normal form, before they sign. */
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
    // Each name is judged alone: one that is taken does not keep the others out.
    contradicts: () => false,
  };
};

/** The names of all accounts. */
export interface Register {
  /** Of several names of one account, the first is the one to show. */
  readonly names: Genesis['names'];
  /** The name of another account that is this one, or looks like it. */
  mistakenFor(claim: GivenName): string | undefined;
  /** Whether an account is shown under this name. An older name can become the shown one again. */
  isKnown(claim: Omit<GivenName, 'look'>): boolean;
  /** Whether a notice only writes founding names as people do, and is the first to do so. */
  respells(notice: Named): boolean;
}

/** A name as a notice has it. */
export const givenName = ({ account, name: text }: Omit<GivenName, 'look'>): GivenName => {
  const normal = normalName(text);
  return { account, name: normal, look: lookOf(normal) };
};

/** Accounts by the names that they have, and by the looks of these, as the notices spell them. */
const createOwners = (claims: readonly GivenName[]) => {
  const owners = new Map<string, Did[]>();
  const marksOf = ({ name: text, look }: GivenName): readonly string[] => [look, text];
  const add = (claim: GivenName): void => {
    for (const mark of marksOf(claim)) {
      owners.set(mark, [...(owners.get(mark) ?? []), claim.account]);
    }
  };
  for (const claim of claims) add(claim);
  return {
    add,
    /** The owners of the name, and those of its look. */
    of: (claim: GivenName) => marksOf(claim).map((mark) => owners.get(mark) ?? []),
  };
};

/** Gives a function that makes the register of notices and replaced keys. */
export const createRegistry = (founding: Genesis['names']) => {
  const founders = Object.entries(founding).map(([text, account]) => ({ account, name: text }));
  /** Looks take time to work out, and most networks need none. */
  let foundingClaims: readonly GivenName[] | undefined;
  const looks = new Map<string, readonly string[]>();
  const looksIn = (text: string): readonly string[] => {
    const found = looks.get(text) ?? looksOf(text);
    looks.set(text, found);
    return found;
  };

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

    /** The name to show comes first. */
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
