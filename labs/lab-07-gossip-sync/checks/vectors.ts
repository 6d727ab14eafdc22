/**
 * Tests whether a function of the learner in lab 07 (gossip sync) has returned a version vector, and describes the
 * value if it has not.
 */
import { nameOf } from '#labs/harness/gossip-world/entries.ts';
import { literalOf, valueText } from '#labs/harness/world/value-text.ts';

export const A_VECTOR = 'a Map in which each counter is a number from 1 on';

/** Whether JSON would turn this counter into `null` or 0 on its way to the grader. */
const isLost = (counter: unknown): boolean =>
  [undefined, null, Number.NaN, Infinity, -Infinity, -0].some((each) => Object.is(each, counter));

/** Describes a value that is no version vector, such as `a list of 2` or `{ann NaN}`. Returns undefined for a vector. */
export const describeNonVector = (value: unknown): string | undefined => {
  if (!(value instanceof Map)) return valueText(value);
  if (![...value.values()].some(isLost)) return undefined;
  const counters = [...value].map(([author, counter]) => {
    const name = String(author).startsWith('did:') ? nameOf(author) : String(author);
    return `${name} ${literalOf(counter)}`;
  });
  return `{${counters.join(', ')}}`;
};
