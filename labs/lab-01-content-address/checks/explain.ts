/**
 * Check 01.9 (content addressing), a question: for each of two faulty serializations, the learner gives two values that
 * expose the fault. Any pair that meets the conditions of the question is accepted.
 */
import type { Check } from '#checkpoint';
import type { Json } from '#contracts/identifiers.ts';
import { comparing, printed, type Part } from '#labs/harness/checks/answering.ts';
import * as reference from '../reference.ts';
import { shown } from './texts.ts';

interface Fault {
  /** The rest of a sentence whose subject is `canonical`. */
  readonly does: string;
  readonly canonical: (value: Json) => string;
}

const isObject = (value: Json): value is { readonly [key: string]: Json } =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Serializes an object with sorted keys. `string` writes each key, and `part` each value. */
const object = (
  value: { readonly [key: string]: Json },
  string: (text: string) => string,
  part: (value: Json) => string,
): string => {
  const keys = Object.keys(value).sort();
  return `{${keys.map((key) => `${string(key)}:${part(value[key]!)}`).join(',')}}`;
};

const quote = (text: string): string => `"${text}"`;

const unescaped = (value: Json): string => {
  if (typeof value === 'string') return quote(value);
  if (Array.isArray(value)) return `[${value.map((item) => unescaped(item)).join(',')}]`;
  return isObject(value) ? object(value, quote, unescaped) : JSON.stringify(value);
};

const FAULTS: { readonly [name: string]: Fault } = {
  'escapes-nothing': {
    does: 'puts each string between quotes, and leaves what is inside as it is',
    canonical: unescaped,
  },
  'sorts-the-top': {
    does: 'sorts the keys of the outermost object, and no others',
    canonical: (value) =>
      isObject(value) ? object(value, JSON.stringify, JSON.stringify) : JSON.stringify(value),
  },
};

/** The keys that one value of each pair must have, in the order in which canonical writes them. */
type Keys = readonly [first: string, second: string];

const KEYS = ['day', 'from', 'hours', 'memo', 'place', 'tool', 'to', 'unit'];

const hasExactly = (value: Json, keys: Keys): boolean =>
  isObject(value) && Object.keys(value).sort().join() === keys.join();

const WANTED = 'two values that differ and share one serialization, or that are equal and have two';

/** Judges whether the learner's two values expose a fault, and words the feedback. */
const partOf = (name: string, keys: Keys, answer: unknown): Part => {
  if (!Array.isArray(answer) || answer.length !== 2) {
    return {
      isRight: false,
      diagnosis: 'no-witness',
      headline: `The answer to ${name} must be a list of two values`,
      saw: shown(printed(answer)),
      expected: 'a list such as [{ memo: "roof" }, { memo: "door" }]',
      because: 'both kinds of failure show only when two values are compared',
    };
  }
  const [left, right] = answer as [Json, Json];
  const isOne = reference.canonical(left) === reference.canonical(right);
  const [first, second] = [left, right].map((value) => FAULTS[name]!.canonical(value));
  const texts =
    first === second ? `one serialization: ${first}` : `two serializations: ${first} and ${second}`;
  if (isOne !== (first === second) && ![left, right].some((value) => hasExactly(value, keys))) {
    return {
      isRight: false,
      diagnosis: 'witness-of-another-harm',
      headline: `These values show the fault ${name}, but not as asked`,
      saw: shown(printed(answer)),
      expected: `one of the two values has exactly the keys ${keys.join(' and ')}`,
      because: 'the question sets conditions, and the answer must meet all of them',
    };
  }
  return {
    isRight: isOne !== (first === second),
    diagnosis: 'witness-too-weak',
    headline: `These two values do not show the fault ${name}`,
    saw: shown(
      `as JSON the values ${isOne ? 'are equal' : 'differ'}; with the fault they have ${texts}`,
    ),
    expected: WANTED,
    because: 'with these values, the fault gives no wrong hash',
  };
};

export const explainCheck: Check = comparing<Keys>({
  id: '01.9',
  verb: 'explain',
  law: 'You can show with two values how a serialization fails',
  points: 10,
  symbol: 'explain',
  form: { '*': ['any'] },
  draw: ({ own }) => [own.shuffle(KEYS).slice(0, 2).sort() as unknown as Keys],
  argumentsOf: (keys) => [keys],
  inputText: () => 'your values, serialized by the faulty canonical',
  partsOf: (keys, answer) => Object.keys(FAULTS).map((name) => partOf(name, keys, answer[name])),
  question: (keys) => ({
    lines: [
      'Here are two faults that canonical can have:',
      ...Object.entries(FAULTS).map(([name, { does }]) => `  ${name}: it ${does}.`),
      `For each fault, write ${WANTED}.`,
      `In each pair, one value must be an object with exactly the keys ${keys.join(' and ')}.`,
    ],
  }),
  proves: 'two pairs of values, each serialized by a faulty canonical',
});
