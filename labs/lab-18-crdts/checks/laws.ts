/**
 * The laws (properties) of lab 18 (CRDTs). Wrong reads share one diagnosis, because shrinking preserves the diagnosis,
 * and a shorter run can have another headline. Only an item such as `constructor` has its own.
 */
import type { Finding } from '#checkpoint';
import type { ProtocolCall } from '#contracts/protocol.ts';
import type { Law } from '#labs/harness/protocol-world/cluster.ts';
import { wellFormed } from '#labs/harness/protocol-world/laws.ts';
import { answerText, operationText } from '#labs/harness/protocol-world/operations.ts';
import { sum } from '#reference/layers/shared/sum.ts';
import { valueText } from '#reference/sim/protocol/json.ts';
import { Facts, knowledgeOf } from './knowledge.ts';

/**
 * If a read has more correct answers than this, it is not judged. Only a learner's own schedule can have amounts that
 * differ so much.
 */
const SUMS_MAX = 4_096;
/** A finding lists at most this many amounts or sums. */
const LISTED_MAX = 6;

export const hasFormOf = (value: string, isValue: (answer: unknown) => boolean): Law =>
  wellFormed<{ kind: string }>(({ kind }, answer) => {
    if (kind === 'read') return isValue(answer) ? undefined : value;
    return answer === 'ok' ? undefined : "the text 'ok'";
  });

/** As an invariant, this law is judged right after the turn of each request. */
export const answeredAtOnce: Law = ({ history }) => {
  const call = history.at(-1);
  if (!call || call.response || call.crashed) return undefined;
  return {
    diagnosis: 'waits',
    headline: `${call.node} does not answer "${operationText(call.input)}" at once`,
    saw: 'request returns without an answer',
    expected: 'an answer before request returns',
    because: 'a replica that is cut off must answer too',
    about: { node: call.node },
  };
};

/** Answers are compared as sets. */
const valueOf = ({ response }: ProtocolCall): string =>
  valueText(
    Array.isArray(response!.output)
      ? [...new Set<string>(response!.output)].sort()
      : response!.output,
  );

/**
 * All replicas must read the same in the end. An update without an answer may count or not, but equally at all
 * replicas.
 */
export const converged: Law = ({ history }) => {
  // A `calm` ends with one read at each replica.
  const reads = [...new Map(history.map((call) => [call.node, call])).values()];
  if (new Set(reads.map(valueOf)).size === 1) return undefined;
  return {
    diagnosis: 'diverges',
    headline: 'The replicas do not converge',
    saw: reads.map((read) => `${read.node} reads ${valueOf(read)}`).join(', '),
    expected: 'the same answer everywhere',
    because: 'for 10 s, all have run, and all messages have arrived',
  };
};

const wrongRead = (
  read: ProtocolCall,
  words: Pick<Finding, 'headline' | 'expected' | 'because'>,
): Finding => ({
  diagnosis: 'wrong-read',
  saw: answerText(read),
  about: { node: read.node },
  ...words,
});

const amountOf = ({ input }: ProtocolCall): number => (input as { amount: number }).amount;

const listed = (texts: readonly (string | number)[], separator: string): string =>
  (texts.length > LISTED_MAX ? [...texts.slice(0, LISTED_MAX), '...'] : texts).join(separator);

const amountsText = (updates: readonly ProtocolCall[]): string =>
  listed(
    updates.map((each) => `${amountOf(each) < 0 ? '' : '+'}${amountOf(each)}`),
    ', ',
  ) || 'no update';

/** Each sum of all `known` updates and some `optional` ones. Undefined if there are too many. */
const sumsOf = (
  known: readonly ProtocolCall[],
  optional: readonly ProtocolCall[],
): ReadonlySet<number> | undefined => {
  let sums = new Set([sum(known.map(amountOf))]);
  for (const amount of optional.map(amountOf)) {
    sums = sums.union(new Set(sums.values().map((before) => before + amount)));
    if (sums.size > SUMS_MAX) return undefined;
  }
  return sums;
};

/** A counter reads the sum of the updates that it must know, and of some that it may know. */
export const isSum: Law = ({ history, mayKnow }) => {
  const { updates, reads, learned, mustKnow } = knowledgeOf(history);
  for (const read of reads) {
    const known = updates.filter((update) => mustKnow(update, read));
    const optional = updates.filter((update) => !known.includes(update) && mayKnow(update, read));
    const sums = sumsOf(known, optional);
    if (!sums) continue;
    const answer = read.response!.output as number;
    if (!sums.has(answer)) {
      const perhaps = optional.length > 0 ? `, and may know ${amountsText(optional)}` : '';
      return wrongRead(read, {
        headline: 'A read is not the sum of the updates',
        expected: listed([...sums], ' or '),
        because: `${read.node} must know ${amountsText(known)}${perhaps}`,
      });
    }
    // The replica has learned each update without which the answer is impossible. Equal amounts share that fate.
    for (const equals of Map.groupBy(optional, amountOf).values()) {
      const others = optional.filter((update) => update !== equals[0]);
      if (!sumsOf(known, others)!.has(answer))
        for (const update of equals) learned.add(update, read);
    }
  }
  return undefined;
};

const inputOf = ({ input }: ProtocolCall): { kind: string; item: string } =>
  input as { kind: string; item: string };

/** A set has an item if it knows an add that no remove has observed. So an add wins over a concurrent remove. */
export const addWins: Law = ({ history, mayKnow }) => {
  const { updates, reads, learned, mustKnow } = knowledgeOf(history);
  const dropped = new Facts();
  const byRequest = Map.groupBy(updates, ({ input }) => operationText(input));
  const updatesOf = (kind: string, item: string): readonly ProtocolCall[] =>
    byRequest.get(`${kind} ${item}`) ?? [];
  /**
   * Whether a crash may have undone the effect of a remove. A remove can find that another replica has already ended
   * the add, and its replica may lose that knowledge in a crash.
   */
  const mayHaveLapsed = (add: ProtocolCall, remove: ProtocolCall, read: ProtocolCall): boolean =>
    remove.earlierCrashes !== read.earlierCrashes &&
    !learned.has(remove, read) &&
    updates.some(
      (other) =>
        other !== add &&
        other.node !== remove.node &&
        inputOf(other).item === inputOf(add).item &&
        mayKnow(add, other) &&
        mayKnow(other, remove),
    );
  /** The remove that must have ended this add, as far as the read knows. */
  const removeOf = (add: ProtocolCall, read: ProtocolCall): ProtocolCall | undefined =>
    updatesOf('remove', inputOf(add).item).find(
      (remove) =>
        mustKnow(add, remove) && mustKnow(remove, read) && !mayHaveLapsed(add, remove, read),
    );

  /** A read may lack an item only if each add that it must know may have been removed. */
  const whyNotWithout = (item: string, read: ProtocolCall): Finding | undefined => {
    const known = updatesOf('add', item).filter((add) => mustKnow(add, read));
    for (const add of known) dropped.add(add, read);
    const removes = updatesOf('remove', item);
    const lost = known.find(
      (add) => !removes.some((each) => mayKnow(add, each) && mayKnow(each, read)),
    );
    if (!lost) return undefined;
    const mayBeRemoved = removes.some((remove) => mayKnow(lost, remove));
    return wrongRead(read, {
      headline: 'A read misses an add',
      expected: `a list with ${item}`,
      because: `${read.node} must know the add at ${lost.node}, and ${mayBeRemoved ? 'cannot know of its remove' : 'no remove can have observed it'}`,
    });
  };

  /** A read may have an item only if an add that it may know need not have been removed. */
  const whyNotWith = (item: string, read: ProtocolCall): Finding | undefined => {
    const adds = updatesOf('add', item).filter((add) => mayKnow(add, read));
    const live = adds.filter((add) => !removeOf(add, read) && !dropped.has(add, read));
    if (live.length === 1) learned.add(live[0]!, read);
    if (live.length > 0) return undefined;
    const expected = `a list without ${item}`;
    if (adds.length === 0) {
      const because = `no add of ${item} can have reached ${read.node}`;
      return wrongRead(read, { headline: 'A read has an item from nowhere', expected, because });
    }
    const removers = adds.map((add) => removeOf(add, read)?.node);
    const places = [...new Set(removers)].join(' and at ');
    return wrongRead(read, {
      headline: 'A removed item is in the set',
      expected,
      because: removers.includes(undefined)
        ? `${read.node} has read the set without ${item}, and can know of no new add`
        : `each add of ${item} is removed at ${places}, which ${read.node} must know`,
    });
  };

  const named = updates.map((update) => inputOf(update).item);
  for (const read of reads) {
    const items = new Set(read.response!.output as readonly string[]);
    for (const item of new Set([...named, ...items])) {
      const finding = (items.has(item) ? whyNotWith : whyNotWithout)(item, read);
      if (finding) return item in {} ? { ...finding, diagnosis: 'inherited-name' } : finding;
    }
  }
  return undefined;
};
