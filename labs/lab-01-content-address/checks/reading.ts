/** 01.7: which texts are accepted, and what it costs to refuse the others. */
import { check, type Check, type Finding } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { create } from '#reference/layers/content/content.ts';
import * as reference from '../reference.ts';
import {
  drawWriting,
  readingOf,
  write,
  type Hand,
  type Reading,
  type Writing,
} from './handwriting.ts';
import { contentOf } from '../parts.ts';
import { shown } from './texts.ts';
import { drawRecord } from './values.ts';

interface Input {
  readonly text: string;
  /** What readers get; without it, the text is no JSON. */
  readonly reading?: Reading;
}

interface Read {
  readonly isRefused: boolean;
  /** What came, as JSON. */
  readonly value?: string;
}

const written = (writing: Writing, hand: Hand = 'tight'): Input => ({
  text: write(writing, hand),
  reading: readingOf(writing),
});

const members = (...all: readonly (readonly [string, Writing])[]): Writing => ({ members: all });

/** Texts in which one idea of a reader after another goes wrong, the most frequent first. */
const PLAIN: readonly Input[] = [
  written(members(['"hours"', '5'], ['"to"', '"ben"'])),
  written(members(['"hours"', '5'], ['"hours"', '500'])),
  written(members(['"hours"', '9007199254740993'])),
  // The largest integer that is exact, and the first that may have been rounded by its author.
  written(members(['"hours"', '9007199254740991'])),
  written(members(['"hours"', '9007199254740992'])),
  written(members(['"hours"', '5'], [String.raw`"h\u006furs"`, '500'])),
  written(members(['"body"', members(['"hours"', '5'], ['"hours"', '500'])])),
  written({ items: [members(['"hours"', '5'], ['"hours"', '500'])] }),
  written(members(['"hours"', '1e16'])),
  // Only looks as if a key came twice, or a number were too large.
  written(members(['"body"', members(['"hours"', '5'])], ['"hours"', '500'])),
  written(members(['"hours"', '5'], ['"memo"', String.raw`"\"hours\":5"`])),
  written(members(['"account"', '"89370400440532013000"'])),
  written(members(['"hours"', '0.30000000000000004'])),
  // Escapes that turn into the signs which somebody counts to find a key that comes twice.
  ...[
    String.raw`"\u003a"`,
    String.raw`"\u0022\u0022"`,
    String.raw`"\u0022:"`,
    String.raw`"\""`,
  ].flatMap((memo) => [
    written(members(['"memo"', '1'], ['"memo"', memo])),
    written(members(['"memo"', memo], ['"memo"', '"roof"'])),
  ]),
  written(members(['"hours"', '1e400'])),
  // Half an emoji.
  written(members(['"memo"', String.raw`"roof \ud83d"`])),
  // JavaScript moves such keys, and a canonical text does not.
  written(members(['"10"', '5'], ['"9"', '500'])),
  written('null'),
  written('"ben"'),
  written({ items: [] }),
  ...[
    '',
    '{"hours":5',
    '{"hours":5,}',
    "{'hours':5}",
    '{hours:5}',
    '{"hours":5}}',
    '// roof\n{"hours":5}',
    '{"hours":/* roof */5}',
    '[5 6]',
    '[5] 6',
    '[NaN]',
    '[05]',
    '[5.]',
    '[.5]',
    '[+5]',
    '[True]',
    '["roof\ndoor"]',
    String.raw`["\x41"]`,
    '\ufeff5',
  ].map((text) => ({ text })),
];

const HANDS: readonly Hand[] = ['tight', 'spaced', 'indented'];
const DRAWN = 400;
const CANONICAL = 30;

/** What other nodes write, with all kinds of keys. */
const drawCanonical = (random: Random): Input => {
  const text = reference.canonical(drawRecord(random))!;
  return { text, reading: { value: text } };
};

const drawTexts = (random: Random): readonly Input[] =>
  Array.from({ length: DRAWN }, () => written(drawWriting(random), random.pick(HANDS))).sort(
    (left, right) => left.text.length - right.text.length,
  );

const content = create();
const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);
/** The reference reads files by one rule, and what comes from the network by a stricter one. */
const isReadInFiles = ({ text }: Input): boolean => content.parse(bytesOf(text)).ok;
const isCanonical = ({ text }: Input): boolean => content.parseCanonical(bytesOf(text)).ok;

/** Whether all readers get the same. */
const isClear = (input: Input): boolean =>
  input.reading !== undefined && !input.reading.other && !isNameless(input);
const isAmbiguous = ({ reading }: Input): boolean => reading?.other !== undefined;

/** Whether the value itself has no canonical text. */
const isNameless = ({ text, reading }: Input): boolean =>
  reading !== undefined && reference.canonical(JSON.parse(text)) === undefined;

/** A value as the readers show theirs: with sorted keys. */
const sorted = (value: unknown): unknown => {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(sorted);
  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((key) => [key, sorted((value as Fields)[key])]));
};
type Fields = { readonly [key: string]: unknown };

const judge = (input: Input, { isRefused, value = 'undefined' }: Read): Finding | undefined => {
  const { text, reading } = input;
  const common = {
    input: shown(text),
    saw: isRefused ? 'undefined' : `accepted as ${shown(value)}`,
  };
  if (isRefused) {
    if (!isCanonical(input)) return undefined;
    return {
      ...common,
      diagnosis: 'refuses-canonical-text',
      headline: 'read refuses a text that canonical writes',
      expected: `accepted as ${shown(text)}`,
      because: 'this is how every node writes it: if you refuse it, you refuse everything',
    };
  }
  if (reading === undefined) {
    return {
      ...common,
      diagnosis: 'takes-what-is-no-json',
      headline: 'read accepts a text that is no JSON',
      expected: 'undefined: refused',
      because: 'other readers refuse it, so they cannot name it',
    };
  }
  const { value: right, other } = reading;
  if (other) {
    return {
      ...common,
      diagnosis: 'takes-what-two-readers-understand-differently',
      headline: 'read accepts a text that two readers understand differently',
      expected: 'undefined: refused',
      because: shown(
        `JavaScript ${other.javascript} and gets ${right}; a reader that ${other.does} gets ${other.value}`,
      ),
    };
  }
  if (isNameless(input)) {
    return {
      ...common,
      diagnosis: 'takes-what-has-no-name',
      headline: 'read accepts a text whose value has no canonical text',
      expected: 'undefined: refused',
      because: `its author may have rounded another number to ${right}, and nobody can name it`,
    };
  }
  if (JSON.stringify(sorted(JSON.parse(value))) === JSON.stringify(sorted(JSON.parse(right)))) {
    return undefined;
  }
  return {
    ...common,
    diagnosis: 'reads-another-value',
    headline: 'read accepts a text and gives another value',
    expected: `accepted as ${shown(right)}`,
    because: 'all other readers get that value',
  };
};

export const readingCheck: Check = check({
  id: '01.7',
  law: 'No input is accepted that two parsers read differently',
  points: 14,
  place: { file: 'content.ts', symbol: 'read' },
  inputs: ({ random }) => [
    ...PLAIN,
    ...drawTexts(random),
    ...Array.from({ length: CANONICAL }, () => drawCanonical(random)),
  ],
  observe(parts, { text }: Input): Read {
    const value = contentOf(parts).read(text);
    const isRefused = value === undefined;
    return {
      isRefused,
      ...(!isRefused && { value: JSON.stringify(value) ?? JSON.stringify(typeof value) }),
    };
  },
  judge,
  inputText: ({ text }) => shown(text),
  proves(_, observations, inputs) {
    const clear = inputs.filter(isClear);
    const refused = inputs.filter((each, index) => isClear(each) && observations[index]!.isRefused);
    const [inFiles, inMessages] = [isReadInFiles, isCanonical].map(
      (accepts) => clear.filter((input) => !accepts(input)).length,
    );
    const [example] = refused.toSorted((left, right) => left.text.length - right.text.length);
    return (
      `${inputs.filter(isAmbiguous).length} texts with two meanings, all refused. ` +
      `Of ${clear.length} texts with one meaning you refuse ${refused.length}` +
      `${example ? `, such as ${shown(example.text)}` : ''}. ` +
      `The reference refuses ${inFiles} in files, which people write, and ${inMessages} in messages`
    );
  },
});
