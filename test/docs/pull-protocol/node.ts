/**
 * A second implementation of the pull protocol, written from its page in the manual and from nothing else. It is
 * plain and slow: it computes everything anew from a list of records. `pull-protocol.test.ts` compares it with the reference.
 */
import { createHash } from 'node:crypto';
import {
  bytesOf,
  filterOf,
  isRefused,
  isSet,
  placesOf,
  saltedHash,
  type Filter,
} from './filter.ts';

/** What the protocol reads of a record. */
export interface Entry {
  readonly id: string;
  readonly author: string;
  readonly sequence: number;
  readonly previous: string | null;
  readonly parents: readonly string[];
}

export interface Claims {
  readonly salt: string;
  readonly branches: { readonly [prefix: string]: string };
  readonly leaves: { readonly [prefix: string]: string };
}

export interface Digest {
  readonly clock: { readonly [author: string]: number };
  readonly count: number;
  readonly fingerprint: string;
  readonly filter?: Filter;
}

export interface Question {
  readonly ranges: readonly {
    readonly author: string;
    readonly from: number;
    readonly to: number;
  }[];
  readonly filter?: Filter;
  readonly claims?: Claims;
  readonly cursor?: string;
}

export interface Answer {
  readonly records: readonly Entry[];
  readonly truncated: boolean;
  readonly cursor?: string;
  readonly differing?: readonly string[];
}

/** The answer to a request by id. */
export interface Sent {
  readonly records: readonly Entry[];
  readonly missing: readonly string[];
}

const DIGITS = Array.from('0123456789abcdef');
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
const base64url = (bytes: readonly number[]): string => Buffer.from(bytes).toString('base64url');

/** Returns the leading entries that fit into a budget, and at least the first one. */
const within = (budget: number, entries: readonly Entry[]): Entry[] => {
  let bytes = 0;
  const end = entries.findIndex((entry, place) => {
    bytes += Buffer.byteLength(JSON.stringify(entry));
    return place > 0 && bytes > budget;
  });
  return entries.slice(0, end === -1 ? entries.length : end);
};

/** The node: everything that it says of a set of entries, and of the digests and questions of others. */
export const nodeOf = (entries: readonly Entry[]) => {
  const linksOf = ({ previous, parents }: Entry): readonly string[] =>
    previous === null ? parents : [previous, ...parents];
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  const depths = new Map<string, number>();
  /** The entries are given causes first. */
  for (const entry of entries) {
    depths.set(entry.id, Math.max(0, ...linksOf(entry).map((id) => depths.get(id)! + 1)));
  }
  const inOrder = (left: string, right: string): number =>
    depths.get(left)! - depths.get(right)! || (left < right ? -1 : 1);
  const ordered = [...byId.keys()].sort(inOrder);

  const clock: { [author: string]: number } = {};
  for (const { author, sequence } of entries) {
    clock[author] = Math.max(sequence, clock[author] ?? 0);
  }

  const followed = new Set(entries.map(({ previous }) => previous));
  const compare = (left: string, right: string): number =>
    Number(left > right) - Number(left < right);
  const tips = entries
    .filter(({ id }) => !followed.has(id))
    .sort(
      (left, right) =>
        compare(left.author, right.author) ||
        left.sequence - right.sequence ||
        compare(left.id, right.id),
    );
  const fingerprint = (): string =>
    sha256(tips.map(({ author, sequence, id }) => `${author} ${sequence} ${id}\n`).join(''));

  const idsUnder = (prefix: string): string[] =>
    [...byId.keys()].filter((id) => id.startsWith(prefix)).sort();
  /** _F_ of a prefix. */
  const hashOf = (prefix: string, ids = idsUnder(prefix)): string => {
    if (ids.length === 0) return '';
    if (ids.length <= 32) return sha256(`leaf ${ids.join('')}`);
    const parts = DIGITS.map((digit) =>
      hashOf(
        prefix + digit,
        ids.filter((id) => id.startsWith(prefix + digit)),
      ),
    );
    return sha256(`branch ${parts.join(' ')}`);
  };
  const numberOf = (prefix: string, salt: string): number => {
    const hash = hashOf(prefix);
    return hash === '' ? 0 : saltedHash(salt, hash)[0] || 1;
  };
  const nameOf = (id: string, salt: string): number => Math.floor(saltedHash(salt, id)[0] / 256);

  const branchOf = (prefix: string, salt: string): string => {
    const bytes = Buffer.alloc(64);
    DIGITS.forEach((digit, place) =>
      bytes.writeUInt32BE(numberOf(prefix + digit, salt), 4 * place),
    );
    return bytes.toString('base64url');
  };
  const leafOf = (prefix: string, salt: string): string => {
    const names = idsUnder(prefix).map((id) => nameOf(id, salt));
    return base64url(names.flatMap((name) => [name >>> 16, (name >>> 8) & 255, name & 255]));
  };
  /** Claims about prefixes of one length: leaves where they have few ids. */
  const claimsOf = (prefixes: readonly string[], salt: string): Claims => {
    const isSmall = entries.length / 16 ** (prefixes[0]?.length ?? 0) <= 64;
    const said = prefixes.map((prefix) => [prefix, (isSmall ? leafOf : branchOf)(prefix, salt)]);
    const claims = { salt, branches: {}, leaves: {} };
    return { ...claims, [isSmall ? 'leaves' : 'branches']: Object.fromEntries(said) };
  };

  const differing = ({ salt, branches }: Claims): string[] =>
    Object.entries(branches).flatMap(([prefix, text]) =>
      DIGITS.filter((digit, place) => {
        const own = numberOf(prefix + digit, salt);
        return own !== 0 && own !== bytesOf(text).readUInt32BE(4 * place);
      }).map((digit) => prefix + digit),
    );

  const unnamed = ({ salt, leaves }: Claims): string[] =>
    Object.entries(leaves).flatMap(([prefix, text]) => {
      const bytes = bytesOf(text);
      const names = Array.from({ length: bytes.length / 3 }, (_, at) =>
        bytes.readUIntBE(3 * at, 3),
      );
      return idsUnder(prefix).filter((id) => !names.includes(nameOf(id, salt)));
    });

  const missingIn = (filter: Filter): string[] => {
    const data = bytesOf(filter.data);
    const missing = new Set<string>();
    for (const id of ordered) {
      const isHeld = placesOf(filter, id).every((place) => isSet(data, place));
      if (!isHeld || linksOf(byId.get(id)!).some((link) => missing.has(link))) missing.add(id);
    }
    return [...missing];
  };

  const askedFor = ({ ranges, filter, claims }: Question): string[] => {
    if (claims) return unnamed(claims);
    if (filter) return isRefused(filter) ? [] : missingIn(filter);
    const isAsked = ({ author, sequence }: Entry): boolean =>
      ranges.some((run) => run.author === author && run.from <= sequence && sequence <= run.to);
    return entries.filter(isAsked).map(({ id }) => id);
  };

  /** A question for everything that is missing, whatever the clocks say. */
  const search = ({ count }: Digest, salt: string, countMax = 8_192): Question =>
    Math.max(count, entries.length) > countMax
      ? { ranges: [], claims: claimsOf([''], salt) }
      : { ranges: [], filter: filterOf([...byId.keys()], salt) };

  return {
    claimsOf,
    digest: (): Digest => ({ clock, count: entries.length, fingerprint: fingerprint() }),

    search,

    /** What to ask after a digest, the last one of so many in a row that differ; undefined for nothing. */
    ask(digest: Digest, salt: string, inARow: number, countMax?: number): Question | undefined {
      if (digest.fingerprint === fingerprint()) return undefined;
      if (inARow >= 4) return search(digest, salt, countMax);
      const ranges = Object.entries(digest.clock)
        .filter(([author, claimed]) => claimed > (clock[author] ?? 0))
        .map(([author, to]) => ({ author, from: (clock[author] ?? 0) + 1, to }));
      if (ranges.length > 0) return { ranges };
      const isAhead = Object.entries(clock).some(
        ([author, own]) => own > (digest.clock[author] ?? 0),
      );
      return isAhead ? undefined : search(digest, salt, countMax);
    },

    /** The ids to announce after a digest. One message has 256 of them. */
    offer({ clock: claimed, filter, ...digest }: Digest): string[] {
      if (digest.fingerprint === fingerprint()) return [];
      if (!filter || isRefused(filter)) {
        const hasFork = ({ author }: Entry): boolean =>
          tips.filter((tip) => tip.author === author).length > 1;
        return tips.filter(hasFork).map(({ id }) => id);
      }
      const data = bytesOf(filter.data);
      const isMissing = (id: string): boolean => {
        const { author, sequence } = byId.get(id)!;
        const isHeld = placesOf(filter, id).every((place) => isSet(data, place));
        return sequence <= (claimed[author] ?? 0) && !isHeld;
      };
      return ordered.filter(isMissing).slice(0, 256);
    },

    /** The answer to a request by id. */
    send(ids: readonly string[], budget: number): Sent {
      const found = ids.flatMap((id) => byId.get(id) ?? []);
      return { records: within(budget, found), missing: ids.filter((id) => !byId.has(id)) };
    },

    /** The next question after an answer to one with a filter or claims. */
    goOn({ filter, claims }: Question, answer: Answer, salt: string): Question | undefined {
      if (answer.differing && answer.differing.length > 0) {
        return { ranges: [], claims: claimsOf(answer.differing, salt) };
      }
      if (!answer.truncated || answer.cursor === undefined) return undefined;
      const { cursor } = answer;
      if (filter) return { ranges: [], filter: filterOf([...byId.keys()], salt), cursor };
      return claims && { ranges: [], claims: claimsOf(Object.keys(claims.leaves), salt), cursor };
    },

    answer(question: Question, budget: number): Answer {
      const { claims, cursor } = question;
      if (claims && Object.keys(claims.branches).length > 0) {
        return { records: [], truncated: false, differing: differing(claims) };
      }
      const [depth, last = ''] = cursor?.split(' ') ?? [];
      const isBehind = (id: string): boolean =>
        cursor === undefined ||
        depths.get(id)! > Number(depth) ||
        (depths.get(id) === Number(depth) && id > last);
      const left = askedFor(question).filter(isBehind).sort(inOrder);
      const records = within(
        budget,
        left.map((id) => byId.get(id)!),
      );
      const end = records.at(-1)?.id;
      if (records.length === left.length || end === undefined) return { records, truncated: false };
      return { records, truncated: true, cursor: `${depths.get(end)} ${end}` };
    },
  };
};
