/** Finds the account that a person means by a name, a whole DID, or the beginning or the end of one. */
import type { Genesis } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { foldedName, lookOf, looksOf, plainName } from '#reference/layers/shared/names/names.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { nearest } from '#reference/terminal/words.ts';
import { COMMON_LENGTH, isPossibleKey, similarTo } from './accounts.ts';
import { END_LENGTH, nameOf, personNamed } from './people.ts';

/** The name that was probably meant: it looks the same, or a letter or two are wrong. */
const meantBy = (typed: string, names: readonly string[]): string | undefined => {
  const looks = looksOf(typed);
  return (
    names.find((name) => looksOf(name).some((look) => look !== '' && looks.includes(look))) ??
    nearest(foldedName(typed), names)
  );
};

/**
 * The shortest beginning of a DID that identifies a person. It is not enough that no other known account has the same
 * beginning, because the person who is meant may be unknown here.
 */
const BEGINNING_LENGTH_MIN = COMMON_LENGTH + END_LENGTH;

/** The accounts whose DID begins with the typed text, or ends with it if it has dots in front: `...wArapUJP`. */
const partsOf = (typed: string, accounts: ReadonlySet<Did>): readonly Did[] => {
  const [, end] = /^(?:\.{3}|…)(\w+)$/u.exec(typed) ?? [];
  if (end !== undefined) {
    return end.length < END_LENGTH ? [] : [...accounts].filter((did) => did.endsWith(end));
  }
  return typed.length > COMMON_LENGTH ? [...accounts].filter((did) => did.startsWith(typed)) : [];
};

/**
 * The one member whose name in `network.json` is the typed name in plain letters: `Jorg` for Jörg. The appearance of
 * the names (`lookOf`) is compared too, because both Þor and Thor are `Thor` in plain letters. Names that look alike
 * belong to one account, so no name that was added later can be meant.
 */
const plainlyNamed = (typed: string, names: readonly string[]): string | undefined => {
  const [name, ...others] = names.filter((each) => lookOf(each) === lookOf(typed));
  const isPlain = name !== undefined && foldedName(name) === foldedName(plainName(typed) ?? '');
  return isPlain && others.length === 0 ? name : undefined;
};

/** The names and DIDs that a typed text is compared with. */
export interface Register {
  readonly genesis: Genesis;
  readonly isDid: (text: string) => boolean;
  /** Everybody whom a DID is compared with. */
  readonly known: () => ReadonlySet<Did>;
  /** The person has confirmed a DID that is similar to a known one. */
  readonly isMeant: boolean;
  /**
   * Whether the node has no peer and no certificate of the stewards. Names may then be as `network.json` spells them.
   */
  readonly isUnlinked: boolean;
}

/** Why a text means nobody, or does not clearly mean one person. */
export type PersonStatus =
  'person_unknown' | 'person_ambiguous' | 'person_malformed' | 'person_similar';

/** Checks a whole DID for typing mistakes. A known account is accepted, whatever its DID is. */
const readDid = (did: Did, register: Register): Outcome<Did, PersonStatus> => {
  const { genesis, isMeant } = register;
  const known = register.known();
  if (known.has(did)) return accepted(did);
  const similar = similarTo(did, known);
  const meant = similar && `${nameOf(similar, genesis)}, ${similar}`;
  if (!isPossibleKey(did)) {
    const advice = meant === undefined ? 'Copy the whole DID again' : `Did you mean ${meant}?`;
    return refused(
      'person_malformed',
      `nobody can have the DID ${did}: a character is wrong. ${advice}`,
    );
  }
  return meant === undefined || isMeant
    ? accepted(did)
    : refused(
        'person_similar',
        `${did} is new here, and only a character or two differ from ${meant}: copy the DID again`,
      );
};

/** Finds the person who is meant. If a text matches several people, the refusal names them. */
export const resolvePerson = (text: string, register: Register): Outcome<Did, PersonStatus> => {
  const { genesis, isDid, isUnlinked } = register;
  const byName = personNamed(text, genesis);
  if (byName !== undefined) return accepted(byName);
  const typed = text.trim();
  if (isDid(typed)) return readDid(typed as Did, register);
  const known = register.known();
  const matches = partsOf(typed, known);
  if (matches.length > 1) {
    return refused('person_ambiguous', `${asTyped(text)} may be any of ${someOf(matches)}`);
  }
  const [match] = matches;
  if (match !== undefined) {
    return match.startsWith(typed) && typed.length < BEGINNING_LENGTH_MIN
      ? refused(
          'person_ambiguous',
          `${asTyped(text)} is too short to mean one person: type a name, or at least the first ${BEGINNING_LENGTH_MIN} characters of the DID`,
        )
      : accepted(match);
  }
  const names = Object.entries(genesis.names)
    .filter(([name, did]) => nameOf(did, genesis) === name)
    .map(([name]) => name);
  const plain = isUnlinked ? plainlyNamed(text, names) : undefined;
  if (plain !== undefined) return accepted(genesis.names[plain]!);
  const meant = similarTo(typed, known) ?? meantBy(text, names);
  const isSpelled = isUnlinked && plainName(text) !== typed;
  const later = isSpelled
    ? '. The real spelling may arrive when this node first links with a peer'
    : '';
  return refused(
    'person_unknown',
    `expected a name (${someOf(names) || 'no names in this network'}) or a whole DID, got ${asTyped(text)}${meant === undefined ? '' : `. Did you mean ${meant}?`}${later}`,
  );
};
