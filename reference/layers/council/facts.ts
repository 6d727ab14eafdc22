/**
 * Reads the facts that the stewards have decided from the accepted certificates. A certificate that carries a fact is a
 * notice (notices.ts).
 *
 *   names.ts          accounts get names
 *   currencies.ts     a currency is added
 *   replacements.ts   a member's key is replaced by a new one
 *   promises.ts       a notice promises credit
 *
 * This file also checks a new notice: whether it would have an effect, and whether it only sets the spelling of
 * founding names or currencies.
 */
import {
  NAMES_MAX,
  type Certified,
  type CurrencyAdded,
  type Fact,
  type GivenName,
  type Named,
  type Replaced,
  type Replacement,
  type Statement,
} from '#contracts/certificates.ts';
import type { CouncilLayerOptions, Succession } from '#contracts/council.ts';
import type { Genesis } from '#contracts/genesis.ts';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import { currencyOfText } from '#reference/layers/shared/names/currency.ts';
import { lookOf, normalName } from '#reference/layers/shared/names/names.ts';
import { CURRENCIES_MAX, currenciesAfter, currencyKind, mistakenFor } from './currencies.ts';
import { createRegistry, givenName, namingKind } from './names.ts';
import { BODY_BYTES_MAX, noticeIn, noticeOf, noticesIn, type NoticeBody } from './notices.ts';
import type { CreditPromise } from './promises.ts';
import { newestKey, replacementKind, replacementsIn } from './replacements.ts';

export interface FactsOptions extends Pick<
  CouncilLayerOptions,
  'self' | 'genesis' | 'content' | 'isDid'
> {
  /** The certificates that this node has accepted. The list grows. */
  readonly certificates: readonly Certified[];
}

export interface Facts extends Pick<Succession, 'genesis' | 'noticeIn' | 'notice'> {
  /** The replacements of keys, by the old key. */
  replacements(): ReadonlyMap<Did, Replacement>;
  /** The promises of credit, in the order of their notices. */
  promises(): readonly CreditPromise[];
  /** The newest key of an account's member, after all replacements. */
  newest(account: Did): Did;
  /** Whether a fact only sets the spelling of founding names or currencies, and no earlier fact has set it. */
  isRespelling(fact: Fact): boolean;
}

/** Makes the fact for a statement. Its names get their looks (see names.ts), and only those that fit a notice stay. */
const factOf = (statement: Statement): Fact => {
  if (!('names' in statement)) return statement;
  const names = statement.names.slice(0, NAMES_MAX).map(givenName);
  const fact = (): Named => ({ ...statement, names });
  while (names.length > 1 && Buffer.byteLength(JSON.stringify(fact())) > BODY_BYTES_MAX) {
    names.pop();
  }
  return fact();
};

export const createFacts = (options: FactsOptions): Facts => {
  const { self, genesis, content, certificates } = options;
  const replacing = replacementKind(options.isDid);
  const naming = namingKind(options.isDid);
  const registerOf = createRegistry(genesis.names);
  const founding = genesis.currencies.map((currency) => ({ currency }));

  const factIn = (body: NoticeBody): Fact | undefined =>
    replacing.read(body) ?? naming.read(body) ?? currencyKind.read(body);

  const readNotices = () => {
    const replacements = replacementsIn(noticesIn(content, certificates, replacing));
    const named = noticesIn(content, certificates, naming);
    const added = noticesIn(content, certificates, currencyKind, founding);
    const newest = (account: Did): Did => newestKey(account, replacements);
    const register = registerOf(named, [...replacements.values()], newest);
    const currencies = currenciesAfter(genesis.currencies, added);
    const promises = [...named, ...added].flatMap(({ fact, id, number }): CreditPromise[] => {
      const { credit }: Named | CurrencyAdded = fact;
      const accounts =
        'names' in fact ? fact.names.map(({ account }) => newest(account)) : undefined;
      const isLent = currencies.some(({ name }) => name === credit?.currency);
      return credit && isLent ? [{ id, number, credit, accounts }] : [];
    });
    return {
      count: certificates.length,
      replacements,
      newest,
      register,
      promises: promises.toSorted((a, b) => a.number - b.number),
      genesis: { ...genesis, names: register.names, currencies } satisfies Genesis,
    };
  };
  let known = readNotices();
  /** Returns the current facts. Reads the notices again only after another certificate was accepted. */
  const now = () => {
    if (known.count !== certificates.length) known = readNotices();
    return known;
  };

  const faultOfReplaced = ({ replaces, account }: Replaced): string | undefined => {
    const all = [...now().replacements.values()];
    const against = all.find((each) => replacing.contradicts({ replaces, account }, each));
    if (against) {
      return `certificate ${against.number} replaced ${against.replaces} by ${against.account}`;
    }
    const members = [
      ...genesis.grants.map((grant) => grant.account),
      ...genesis.stewards,
      ...Object.values(now().genesis.names),
    ];
    const isAgain = now().replacements.get(replaces)?.account === account;
    return members.includes(account) && !isAgain
      ? `${account} belongs to another member`
      : undefined;
  };

  const faultOfName = (claim: GivenName): string | undefined => {
    const look = lookOf(claim.name);
    if (look !== claim.look) {
      return `"${claim.name}" has the look "${look}", and the notice says "${claim.look}"`;
    }
    const { names, mistakenFor } = now().register;
    const other = mistakenFor(claim);
    if (other === claim.name)
      return `${other} is the name of ...${names[other]!.slice(-8)} already`;
    if (other !== undefined) {
      return `people would confuse "${claim.name}" with ${other}, who is somebody else`;
    }
    const normal = normalName(claim.name);
    return normal === claim.name ? undefined : `"${claim.name}" has to be spelled "${normal}"`;
  };

  const faultOf = (fact: Fact): string | undefined => {
    if ('replaces' in fact) return faultOfReplaced(fact);
    const { currencies } = now().genesis;
    if ('currency' in fact) {
      const other =
        currencies.find((currency) => currencyKind.contradicts(fact, { currency })) ??
        mistakenFor(fact.currency, currencies);
      if (other) return `there is ${other.name} already, with ${other.decimals} decimals`;
      const isNew = currencies.every(({ name }) => name !== fact.currency.name);
      return isNew && currencies.length >= CURRENCIES_MAX
        ? `a network has at most ${CURRENCIES_MAX} currencies`
        : undefined;
    }
    const { names, credit } = fact;
    const isLent = !credit || currencies.some(({ name }) => name === credit.currency);
    return isLent
      ? names.map(faultOfName).find((fault) => fault !== undefined)
      : `there is no currency ${credit.currency}`;
  };

  /**
   * Whether a fact changes nothing. A repeated replacement does change something: it moves what the old key has
   * received or paid since.
   */
  const isKnown = (fact: Fact): boolean => {
    if ('replaces' in fact || fact.credit) return false;
    if ('names' in fact) return fact.names.every(now().register.isKnown);
    const { name, shown } = fact.currency;
    return now().genesis.currencies.some((each) => each.name === name && each.shown === shown);
  };

  return {
    genesis: () => now().genesis,
    replacements: () => now().replacements,
    promises: () => now().promises,
    newest: (account) => now().newest(account),
    noticeIn(decision) {
      const body = noticeIn(content, decision);
      const fact = body && factIn(body);
      return body && { body, fact, fault: fact && faultOf(fact) };
    },
    notice(statement) {
      const fact = factOf(statement);
      const body = { ...fact } as unknown as NoticeBody;
      if (!factIn(body)) {
        const isKey = 'replaces' in fact;
        return refused(
          'decision_invalid',
          isKey ? 'expected two different keys' : 'no notice has this form',
        );
      }
      const fault =
        faultOf(fact) ?? (isKnown(fact) ? 'the stewards have already decided this' : undefined);
      const about =
        'replaces' in fact
          ? fact.replaces
          : 'names' in fact
            ? fact.names.map(({ account }) => account)
            : self;
      return fault === undefined
        ? accepted(noticeOf(content, ledgerTopic(genesis.currencies[0]!.name), about, body))
        : refused('decision_invalid', fault);
    },
    isRespelling(fact) {
      if ('replaces' in fact) return false;
      if ('names' in fact) return now().register.respells(fact);
      const { currency, credit } = fact;
      return (
        credit === undefined &&
        genesis.currencies.some(({ name }) => name === currency.name) &&
        now().genesis.currencies.every(({ name, shown }) => name !== currency.name || !shown) &&
        currencyOfText(currency.shown ?? '')?.name === currency.name
      );
    },
  };
};
