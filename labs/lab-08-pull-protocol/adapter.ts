/**
 * The adapter of lab 08 (pull protocol): builds the node's reconciliation layer from the learner's functions.
 *
 * The reference computes fingerprints and offers the ends of forked chains. It also compares ranges of ids if a node
 * has more entries than a Bloom filter can hold. The learner's code decides everything else: which ranges a node asks
 * for, the filter that it sends, and the entries of each answer.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import { BATCH_MAX, sizeOf, type SequenceRange } from '#contracts/messages.ts';
import type { CreateReconciliation, Pull, Reconciliation } from '#contracts/reconciliation.ts';
import { asJson } from '#contracts/records.ts';
import { askable, fingerprintOf } from '#reference/layers/reconciliation/clocks.ts';
import { FILTER_IDS_MAX } from '#reference/layers/reconciliation/filter.ts';
import { create as createReference } from '#reference/layers/reconciliation/reconciliation.ts';
import {
  ANSWER_RECORDS_MAX,
  cursorOf,
  positionsInRanges,
  positionIn,
} from '#reference/layers/reconciliation/serving.ts';
import type { Adapter } from '../checkpoint.ts';
import type { Clock, Entry } from './given.ts';
import { inMessage } from './message.ts';
import { functionsOf, type Functions } from './parts.ts';

type Read = Parameters<Reconciliation['serve']>[3];

/** Makes the learner's `Entry` for an id. `bytes` is lazy, so that only records which an answer may hold are read. */
const entryIn =
  (knowledge: Knowledge, read: Read) =>
  (id: RecordId): Entry => ({
    id,
    links: knowledge.links?.(id) ?? [],
    get bytes() {
      const record = read(id);
      // If a record cannot be read, an answer contains only its id.
      return sizeOf(record ? asJson(record) : id);
    },
  });

/**
 * The entries that a pull asks for. A pull of ranges gives at most `ANSWER_RECORDS_MAX + 1`: the extra entry shows that
 * the answer is truncated.
 */
const askedFor = (
  { unseen }: Functions,
  knowledge: Knowledge,
  pull: Pull,
  read: Read,
): readonly Entry[] => {
  const entryOf = entryIn(knowledge, read);
  if (pull.filter) {
    const data = new Uint8Array(Buffer.from(pull.filter.data, 'base64url'));
    return unseen(knowledge.ordered().map(entryOf), { ...pull.filter, data });
  }
  const entries: Entry[] = [];
  for (const { id } of positionsInRanges(knowledge, pull)) {
    if (entries.push(entryOf(id)) > ANSWER_RECORDS_MAX) break;
  }
  return entries;
};

export const adapter: Adapter = (parts) => {
  const functions = functionsOf(parts);

  const create: CreateReconciliation = (options) => {
    const reference = createReference(options);

    const runsFor = (knowledge: Knowledge, claimed: Clock): SequenceRange[] => {
      const held: Clock = Object.fromEntries(knowledge.clock());
      return askable(functions.lacking(held, claimed) as readonly SequenceRange[]);
    };

    const withFilter = (knowledge: Knowledge, salt: string): Pull => {
      const filter = inMessage(functions.fill(knowledge.ordered(), salt), knowledge.count);
      return { topic: knowledge.topic, ranges: [], filter };
    };

    return {
      ...reference,
      // The reference gets no `audience` here, so its digest has no filter. The learner's filters are sent in pull
      // requests.
      summarise: (knowledge) => reference.summarise(knowledge),
      compare: (knowledge, digest) => ({
        ...reference.compare(knowledge, digest),
        behind: runsFor(knowledge, digest.clock).length > 0,
      }),
      request(knowledge, digest, salt) {
        const ranges = runsFor(knowledge, digest.clock);
        const isEqual = digest.fingerprint === fingerprintOf(options.content, knowledge);
        if (ranges.length > 0 || salt === undefined || isEqual) {
          return { topic: knowledge.topic, ranges };
        }
        return Math.max(knowledge.count, digest.count) > FILTER_IDS_MAX
          ? reference.request(knowledge, digest, salt)
          : withFilter(knowledge, salt);
      },
      next(knowledge, pull, answer, salt) {
        if (!pull.filter) return reference.next!(knowledge, pull, answer, salt);
        return answer.truncated ? withFilter(knowledge, salt) : undefined;
      },
      serve(knowledge, pull, bytesMax, read) {
        // The reference refuses an invalid filter.
        if (pull.claims || reference.refusal!(pull) !== undefined) {
          return reference.serve(knowledge, pull, bytesMax, read);
        }
        const entries = askedFor(functions, knowledge, pull, read);
        const sent = functions.portion(entries.slice(0, ANSWER_RECORDS_MAX), bytesMax);
        const ids = sent.map(({ id }) => id as RecordId);
        const records = ids.map(read).filter((record) => record !== undefined);
        const skipped = ids.filter((id) => !read(id)).slice(0, BATCH_MAX);
        const last = ids.at(-1);
        const truncated = sent.length < entries.length;
        return {
          records: records.map(asJson),
          truncated,
          // A peer that runs the reference continues the pull only if a cursor marks where this answer ended.
          ...(truncated && last && { cursor: cursorOf(positionIn(knowledge)(last)) }),
          ...(skipped.length > 0 && { skipped }),
        };
      },
    };
  };
  return { reconciliation: create };
};
