/**
 * Check 01.7 (content addressing): the learner's `read` accepts canonical forms, and refuses inputs that are ambiguous
 * or invalid. The check also counts how many harmless inputs it refuses.
 */
import { check, type Check, type Finding, type Parts, type TraceLine } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { passesQuietly, quietly } from '#labs/harness/checks/quietly.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
import * as reference from '../reference.ts';
import {
  drawWriting,
  readingOf,
  smallerWritings,
  write,
  writingOf,
  type Hand,
  type Reading,
  type Writing,
} from './handwriting.ts';
import { contentOf } from '../parts.ts';
import { AWKWARD_JSON, AWKWARD_NO_JSON, PLAIN_JSON, PLAIN_NO_JSON } from './inputs-to-read.ts';
import { FAMILIES, type Family } from './families.ts';
import { canonicalIn, causesOf, checkOfForm } from './slips.ts';
import { givenBy, judgeValue, parsed, shown } from './texts.ts';
import { AWKWARD_VALUES, drawRecord } from './values.ts';

interface Input {
  readonly text: string;
  /** The values that parsers read from the text. It is absent if the text is not JSON. */
  readonly reading?: Reading;
  /** The input is read twice, and the caller changes the first result in between. */
  readonly isRepeated?: boolean;
}

interface Read {
  readonly isRefused: boolean;
  /** The result of `read`, as JSON. */
  readonly value?: string;
  /** The result as a JavaScript literal, if that differs from its JSON. */
  readonly literal?: string;
  /** The check that reports the same mistake in `canonical`. */
  readonly cause?: string | undefined;
}

const written = (writing: Writing, hand: Hand): Input => ({
  text: write(writing, hand),
  reading: readingOf(writing),
});

const json = (text: string): Input => ({ text, reading: readingOf(writingOf(text)) });
const noJson = (text: string): Input => ({ text });

const HANDS: readonly Hand[] = ['tight', 'spaced', 'indented'];
const DRAWN = 400;
const CANONICAL = 30;

/** Makes an input from the canonical form of a value, as other nodes send it. */
const canonicalInput = (value: unknown): Input => {
  const text = reference.canonical(value)!;
  return { text, reading: { value: text } };
};

const drawTexts = (random: Random): readonly Input[] =>
  Array.from({ length: DRAWN }, () => written(drawWriting(random), random.pick(HANDS))).sort(
    (left, right) => left.text.length - right.text.length,
  );

/** The reference reads files with a lenient parser. From the network it accepts canonical forms only. */
const isReadInFiles = ({ text }: Input): boolean => reference.read(text) !== undefined;
const isCanonical = ({ text, reading }: Input): boolean =>
  reading !== undefined && reference.canonical(JSON.parse(text)) === text;

/** Whether all parsers read the same value, and that value has a canonical form. */
const isClear = (input: Input): boolean =>
  input.reading !== undefined && !input.reading.other && !isNameless(input);
const isAmbiguous = ({ reading }: Input): boolean => reading?.other !== undefined;

/** Whether the value itself has no canonical form. */
const isNameless = ({ text, reading }: Input): boolean =>
  reading !== undefined && reference.canonical(JSON.parse(text)) === undefined;

/** Returns a copy of a value with sorted keys, for comparison with the value that the parsers read. */
const sorted = (value: unknown): unknown => {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(sorted);
  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((key) => [key, sorted((value as Fields)[key])]));
};
type Fields = { readonly [key: string]: unknown };

const inputText = ({ text, isRepeated }: Input): string => {
  const twice = isRepeated ? ', read twice; the caller sets hours to 500 in the first result' : '';
  return text.trim() === text && text !== '' ? shown(text) + twice : `'${shown(text)}'`;
};

const judge = (input: Input, read: Read): Finding | undefined => {
  const { isRefused, value = 'undefined', literal = value } = read;
  const { text, reading } = input;
  const common = {
    input: inputText(input),
    ...(input.isRepeated && { call: 'call 2' }),
    saw: isRefused ? 'undefined' : `accepted as ${shown(literal)}`,
  };
  if (isRefused) {
    if (!isCanonical(input)) return undefined;
    return {
      ...common,
      diagnosis: 'refuses-canonical-text',
      headline: 'read refuses a canonical form',
      expected: `accepted as ${shown(text)}`,
      because: 'every node writes this value exactly so, and its messages must be accepted',
    };
  }
  if (reading === undefined) {
    return {
      ...common,
      diagnosis: 'takes-what-is-no-json',
      headline: 'read accepts an input that is not JSON',
      expected: 'undefined: refused',
      because: 'other parsers refuse it, so other nodes cannot compute its hash',
    };
  }
  const { value: right, other } = reading;
  if (other) {
    return {
      ...common,
      diagnosis: 'takes-what-two-readers-understand-differently',
      headline: 'read accepts an input that two parsers read differently',
      expected: 'undefined: refused',
      because: `JavaScript ${other.javascript} and gets ${shown(right)}; a parser that ${other.does} gets ${shown(other.value)}`,
    };
  }
  if (isNameless(input)) {
    return {
      ...common,
      diagnosis: 'takes-what-has-no-name',
      headline: 'read accepts an input whose value has no canonical form',
      expected: 'undefined: refused',
      because:
        'a lone surrogate or an integer beyond 2 ** 53 - 1 has none, so no node can hash this value',
    };
  }
  if (JSON.stringify(sorted(JSON.parse(value))) === JSON.stringify(sorted(JSON.parse(right)))) {
    return undefined;
  }
  return {
    ...common,
    diagnosis: 'reads-another-value',
    headline: 'read accepts an input and gives another value',
    expected: `accepted as ${shown(right)}`,
    because: input.isRepeated
      ? 'the caller may change a result, so each call needs objects of its own'
      : 'all other parsers get that value',
  };
};

/** Returns the lines of a replay: the result of `read`, and that of a parser which differs from JavaScript's. */
const describeRead = (input: Input, { value, literal = value }: Read): readonly TraceLine[] => {
  const other = input.reading?.other;
  return [
    { text: `read gets ${inputText(input)}` },
    { text: `  gives ${shown(literal ?? 'undefined: refused')}` },
    ...(other ? [{ text: `  a parser that ${other.does} gets ${shown(other.value)}` }] : []),
  ];
};

/** The same value without white space, then smaller ones in a similar layout. */
const smaller = ({ text, reading, isRepeated }: Input): readonly Input[] => {
  if (reading === undefined || isRepeated) return [];
  const writing = writingOf(text);
  const tight = written(writing, 'tight');
  const hand = tight.text === text ? 'tight' : 'spaced';
  const all = [tight, ...smallerWritings(writing).map((each) => written(each, hand))];
  return all.filter((each) => each.text.length < text.length);
};

const callRead = (parts: Parts, { text, isRepeated }: Input): Read => {
  const { read } = contentOf(parts);
  if (isRepeated) {
    const first = Object(named('call 1', () => read(text))) as { body?: object };
    Reflect.set(Object(first.body ?? first) as object, 'hours', 500);
  }
  const value = isRepeated ? named('call 2', () => read(text)) : read(text);
  if (value === undefined) return { isRefused: true };
  const json = JSON.stringify(value) ?? JSON.stringify(typeof value);
  const literal = literalOf(value, Number.POSITIVE_INFINITY);
  return { isRefused: false, value: json, ...(literal !== json && { literal }) };
};

/** The harmless inputs that were refused, the shortest first. */
const refusedIn = (observations: readonly Read[], inputs: readonly Input[]): readonly Input[] =>
  inputs
    .filter((each, index) => observations[index]!.isRefused && isClear(each))
    .sort((left, right) => left.text.length - right.text.length);

/** `JSON.parse` follows the grammar of RFC 8259. */
const isJson = (text: string): boolean => parsed(text) !== undefined;

const inputOf = (text: string): Input => (isJson(text) ? json(text) : noJson(text));
const isCanonicalText = (text: string): boolean =>
  isJson(text) && reference.canonical(JSON.parse(text)) === text;

/** The check that reports the mistake, if `canonical` is wrong about the value of a text in the same way as `read`. */
const causeOf = (parts: Parts, text: string, { isRefused }: Read): string | undefined => {
  const { canonical, read } = contentOf(parts);
  const form = givenBy(() => canonical(parsed(text)));
  // If the learner's form preserves the value, `read` must accept that form. So code that refuses everything fails.
  const isDue = isRefused && (text === PLAIN_JSON[0] || !judgeValue(text, form));
  const isAccepted = (): boolean => form.text !== undefined && read(form.text) !== undefined;
  if (isDue && !passesQuietly(isAccepted)) return undefined;
  return checkOfForm(parsed(text), form);
};

const observe = (parts: Parts, input: Input, load: () => Parts): Read => {
  const { text } = input;
  const read = callRead(parts, input);
  const isSuspect = read.isRefused
    ? isCanonicalText(text)
    : isJson(text) && reference.canonical(parsed(text)) === undefined;
  return isSuspect ? { ...read, cause: quietly(() => causeOf(load(), text, read)) } : read;
};

/**
 * The first text of a family for which `read` is wrong. A text whose failure is caused by `canonical` is chosen only if
 * no other text fails.
 */
interface Slip {
  readonly index: number;
  readonly read: Read;
  /** A fresh copy of the code is right about this text. */
  readonly isRightAlone: boolean;
}

/** Reads one text of a family. An error gets the text into its message, because the input names only the family. */
const attempt = (parts: Parts, text: string, load: () => Parts): Read => {
  try {
    return observe(parts, { text }, load);
  } catch (error) {
    if (error instanceof Error)
      Reflect.set(error, 'message', `${error.message}, for ${shown(text)}`);
    throw error;
  }
};

/**
 * Finds the failing text of a family. This runs in the learner's process, because sending all texts to the grader would
 * be slow.
 */
const findSlip = (load: () => Parts, family: Family): Slip | null => {
  const parts = load();
  let inherited: Slip | null = null;
  for (const [index, text] of FAMILIES[family]().entries()) {
    const read = quietly(() => attempt(parts, text, load));
    // Most texts are refused, and that is wrong only for a canonical form.
    if (read.isRefused && !isCanonicalText(text)) continue;
    const input = inputOf(text);
    if (!judge(input, read)) continue;
    if (read.cause) inherited ??= { index, read, isRightAlone: false };
    else return { index, read, isRightAlone: !judge(input, attempt(load(), text, load)) };
  }
  return inherited;
};

const judgeSlip = (family: Family, slip: Slip | null): Finding | undefined => {
  if (!slip) return undefined;
  const { index, read, isRightAlone } = slip;
  const texts = FAMILIES[family]();
  const finding = judge(inputOf(texts[index]!), read);
  if (!finding || !isRightAlone) return finding;
  return {
    ...finding,
    headline: 'read is wrong after earlier inputs, and right without them',
    input: `${finding.input}, after ${index} other inputs, the last of which is ${shown(texts[index - 1] ?? '')}`,
    because: 'a result depends only on the argument, whatever earlier calls got or refused',
  };
};

/** An input of the check: a single text, or the name of a whole family. */
type Tried = Input | Family;

const isText = (tried: Tried): tried is Input => typeof tried !== 'string';

export const readingCheck: Check = check<Tried, Read | Slip | null>({
  id: '01.7',
  law: 'No input is accepted that two parsers read differently',
  points: 14,
  place: { file: 'content.ts', symbol: 'read' },
  uses: [canonicalIn('read')],
  inputs: ({ random }) => [
    ...PLAIN_JSON.map(json),
    ...PLAIN_NO_JSON.map(noJson),
    ...drawTexts(random),
    ...Array.from({ length: CANONICAL }, () => canonicalInput(drawRecord(random))),
    ...AWKWARD_VALUES.map(canonicalInput),
    ...AWKWARD_JSON.map(json),
    ...AWKWARD_NO_JSON.map(noJson),
    ...(Object.keys(FAMILIES) as Family[]),
  ],
  observe: (parts, tried, _others, load = () => parts) =>
    isText(tried) ? observe(parts, tried, load) : findSlip(load, tried),
  judge: (tried, seen) =>
    isText(tried) ? judge(tried, seen as Read) : judgeSlip(tried, seen as Slip | null),
  causes(failed) {
    const { input, observation: seen } = failed;
    if (seen) return causesOf(failed, ('read' in seen ? seen.read : seen).cause);
    return isText(input) && input.text === PLAIN_JSON[0] ? [] : causesOf(failed);
  },
  probes: [
    {
      name: 'changed-result',
      inputs: () =>
        [{ hours: 5 }, { body: { hours: 5 } }].map((value) => ({
          ...canonicalInput(value),
          isRepeated: true,
        })),
      text: ({ text }: Input) => `two calls of read share the value of ${text}`,
    },
    {
      // The node decodes UTF-8, so a lone surrogate reaches it only as an escape.
      name: 'unescaped-surrogate',
      inputs: () => [json('"\uD83D"')],
      text: ({ text }: Input) => `read does not refuse the lone surrogate in ${shown(text)}`,
    },
  ],
  smaller: (tried) => (isText(tried) ? smaller(tried) : []),
  inputText: (tried) => (isText(tried) ? inputText(tried) : `one of many ${tried}`),
  describe: (tried, seen) => (isText(tried) ? describeRead(tried, seen as Read) : []),
  goal(observations, tried) {
    const example = refusedIn(observations as Read[], tried.filter(isText)).find(isReadInFiles);
    const yours = example ? `; you refuse ${inputText(example)}` : '';
    return {
      isMet: !example,
      text: `accept every input that the reference accepts in files${yours}`,
    };
  },
  proves(_, observations, tried) {
    const inputs = tried.filter(isText);
    const ambiguous = inputs.filter(
      (input, at) => isAmbiguous(input) && (observations[at] as Read).isRefused,
    );
    const clear = inputs.filter(isClear);
    const refused = refusedIn(observations as Read[], inputs);
    const [inFiles, inMessages] = [isReadInFiles, isCanonical].map(
      (accepts) => clear.filter((input) => !accepts(input)).length,
    );
    return (
      `${ambiguous.length} ambiguous inputs, all refused. ` +
      `Of ${clear.length} harmless inputs you refuse ${refused.length}. ` +
      `The reference refuses ${inFiles} in files, which people write, and ${inMessages} in messages`
    );
  },
  figureInputs: () => drawTexts(createRandom('figure')).filter(isClear),
  figure: (observations, tried) => ({
    value: (observations as Read[]).filter(({ isRefused }) => !isRefused).length,
    reference: tried.filter(isText).filter(isReadInFiles).length,
    unit: `of ${tried.length} harmless inputs accepted`,
    better: 'more',
  }),
});
