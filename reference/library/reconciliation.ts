/**
 * `murmuration-kit/reconciliation`: finds the ids that a remote set has and a local set lacks.
 *
 * `createIdSet` compares two sets of hashes, such as the names of files, blocks or records. The traffic grows with the
 * difference between the sets, and only slightly with their size.
 */
import { randomBytes } from 'node:crypto';
import { HASH_PATTERN, type RecordId } from '#contracts/identifiers.ts';
import { PREFIXES_MAX, type RangeClaims } from '#contracts/messages.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { rangeClaims } from '#reference/layers/frames/schemas.ts';
import { createIdTree } from '#reference/layers/reconciliation/id-tree.ts';
import {
  claimsAt,
  differingIn,
  refusalOf,
  unlistedIn,
} from '#reference/layers/reconciliation/ranges.ts';
import { copyJson } from './copy.ts';

/** The request that one set sends to the other. */
interface Question {
  /** Summaries of the asker's ids. The answer has every id that at least one summary does not list. */
  readonly claims: readonly RangeClaims[];
  /** Limits the answer to the ids after this one. */
  readonly after?: string;
}

/** The answer to a Question. */
interface Answer {
  /** The ids that the asker lacks, sorted, at most `IDS_MAX`. If the list is full, the asker asks for the next ones. */
  readonly ids: readonly string[];
  /** Ranges in which the sets differ. The asker asks about these next. */
  readonly differing: readonly string[];
}

/** A set of ids: SHA-256 hashes, in 64 lower-case hex digits. */
export interface IdSet {
  readonly size: number;
  has(id: string): boolean;
  /** Adds an id. Throws a TypeError if it does not have 64 lower-case hex digits. */
  add(id: string): void;
  delete(id: string): void;
  /**
   * Finds the ids that the other set has and this set lacks. A search takes a few questions, and adds no id to this
   * set.
   *
   * `ask` must pass each question to `answer` of the other set, and return the answer or a promise of it. Questions and
   * answers are JSON. Their format may change with each version of the kit.
   *
   * Rejects with the error of `ask`, or with a TypeError if an answer is malformed.
   *
   * The probability of missing an id is about 1 in 10^11. The next search finds such an id.
   */
  missing(ask: (question: unknown) => unknown): Promise<readonly string[]>;
  /** Answers a question of the other set. Throws a TypeError if the question is malformed. */
  answer(question: unknown): unknown;
}

const IDS_MAX = 4_096;
/** The most ranges in one question. Each has sixteen parts, and one answer must be able to list all of them. */
const RANGES_MAX = PREFIXES_MAX / 16;
/** Gives every id the depth 0, because the ids of a set have no causal order. */
const FLAT = { depth: () => 0 };

const isId = (text: unknown): text is RecordId => HASH_PATTERN.test(String(text));

/** Makes a set of ids. Throws a TypeError if an id does not have 64 lower-case hex digits. */
export const createIdSet = (ids: Iterable<string> = []): IdSet => {
  const held = new Set<string>();
  const index = createIdTree(createContent());
  const salt = (): string => randomBytes(8).toString('base64url');

  const set: IdSet = {
    get size() {
      return held.size;
    },
    has: (id) => held.has(id),
    add(id) {
      if (!isId(id)) throw new TypeError(`expected 64 lower-case hex digits, got ${id}`);
      if (!held.has(id)) index.add(id);
      held.add(id);
    },
    delete(id) {
      if (held.delete(id)) index.remove(id as RecordId);
    },

    async missing(ask) {
      const found: string[] = [];
      /** The ranges that differ: at first the whole set, then smaller and smaller parts. */
      const ranges = [['']];
      for (const prefixes of ranges) {
        const claims = claimsOf(() => claimsAt(FLAT, index, prefixes, salt()));
        let after: string | undefined;
        do {
          const question: Question = { claims, ...(after !== undefined && { after }) };
          const { ids, differing } = readAnswer(await ask(copyJson(question)), claims, after);
          found.push(...ids.filter((id) => !held.has(id)));
          after = ids.length === IDS_MAX ? ids.at(-1) : undefined;
          for (let begin = 0; begin < differing.length; begin += RANGES_MAX) {
            ranges.push(differing.slice(begin, begin + RANGES_MAX));
          }
        } while (after !== undefined);
      }
      return found;
    },

    answer(question): Answer {
      const { claims, after } = readQuestion(question);
      const lacking = new Set(claims.flatMap((each) => firstOf(unlistedIn(index, each, after))));
      return {
        ids: [...lacking].sort().slice(0, IDS_MAX),
        differing: claims.flatMap((each) => differingIn(index, each)),
      };
    },
  };
  for (const id of ids) set.add(id);
  return set;
};

/**
 * A summary lists each id as a hash of 24 bits. A second summary with another salt makes a collision in both very
 * unlikely.
 */
const claimsOf = (make: () => RangeClaims): RangeClaims[] => {
  const claims = make();
  return Object.keys(claims.leaves).length > 0 ? [claims, make()] : [claims];
};

/** The first `IDS_MAX` ids, which is the most that one answer has. */
const firstOf = (ids: Iterable<string>): readonly string[] => {
  const first: string[] = [];
  for (const id of ids) if (first.push(id) === IDS_MAX) break;
  return first;
};

const readQuestion = (claim: unknown): Question => {
  const question = Object(claim) as Question;
  const refusal = refusalOfQuestion(question);
  if (refusal !== undefined) throw new TypeError(`malformed question: ${refusal}`);
  return question;
};

const refusalOfQuestion = ({ claims, after }: Question): string | undefined => {
  if (after !== undefined && !isId(after)) return 'after: expected an id';
  if (!Array.isArray(claims) || claims.length > 2) return 'expected a list of one or two claims';
  const read = claims.map((each) => rangeClaims.safeParse(each));
  if (read.some(({ success }) => !success)) return 'expected claims of ranges';
  return claims.map(refusalOf).find((refusal) => refusal !== undefined);
};

/**
 * Validates an answer. Its ids must ascend, and its ranges must be parts of those in the question, so that every search
 * ends.
 */
const readAnswer = (claim: unknown, claims: readonly RangeClaims[], after = ''): Answer => {
  const { ids, differing } = Object(claim) as Answer;
  const branches = claims[0]?.branches ?? {};
  const isSound =
    Array.isArray(ids) &&
    Array.isArray(differing) &&
    ids.every((id, place) => isId(id) && id > (ids[place - 1] ?? after)) &&
    differing.every(
      (prefix) => /^[0-9a-f]+$/.test(prefix) && Object.hasOwn(branches, prefix.slice(0, -1)),
    );
  if (!isSound)
    throw new TypeError('malformed answer: expected { ids, differing } of the other set');
  return { ids, differing };
};
