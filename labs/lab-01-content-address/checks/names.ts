/**
 * Check 01.6 (content addressing): the learner's `nameOf` hashes everything in a record except its own `id` and
 * `signature`.
 */
import { inspect } from 'node:util';
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { EMPTY_VALUES, INHERITED_NAMES } from '#labs/harness/checks/awkward.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { create } from '#reference/layers/content/content.ts';
import { isPlainObject } from '../given.ts';
import * as reference from '../reference.ts';
import { contentOf, given, type Content, type Given } from '../parts.ts';
import { EDITS_TEXT, isEdits, judgeEdits, observeEdits, type Calls, type Edits } from './edits.ts';
import { codeOf, HALF_EMOJI, valueOf, type Nesting, type Odd } from './odd-values.ts';
import { canonicalIn, causesOf, checkOfForm } from './slips.ts';
import { givenBy, judgeValue, parsed, shown, shownGiven } from './texts.ts';
import { AWKWARD_VALUES, drawRecord, smallerThan } from './values.ts';

const { hash: sha256 } = create();

type Fields = { readonly [key: string]: unknown };

/** A record as JSON, or a record with a value that JSON cannot hold. */
type Source = string | { readonly odd: Odd; readonly nesting?: Nesting };

/**
 * A record that `nameOf` first gets with another `sha256`, because a cache of hashes must depend on that argument too.
 */
const HASHED_BEFORE = '{"hours":7}';

const recordOf = (source: Source): Fields =>
  (typeof source === 'string'
    ? JSON.parse(source)
    : valueOf(source.odd, source.nesting ?? 'member')) as Fields;

const sourceText = (source: Source): string =>
  typeof source === 'string'
    ? shown(source) +
      (source === HASHED_BEFORE ? ', which nameOf got before with another sha256' : '')
    : codeOf(source.odd, source.nesting ?? 'member');

interface Hashed {
  readonly hash: Given;
  /** The last argument that was passed to `sha256`. */
  readonly hashed: Given;
  /** The result of the learner's `canonical` for the record without its `id` and `signature`. */
  readonly form: Given;
  /** The id of the check that reports the mistake in `form`, if it has one. */
  readonly cause: string | undefined;
  /** The record after the call, if the call has changed it. */
  readonly changed?: string;
}

/** The first record and its content. No mistake of `canonical` excuses a hash that loses this content. */
const ORDINARY = { record: '{"id":"a1","signature":"s1","hours":5}', content: '{"hours":5}' };

const RECORDS: readonly string[] = [
  ORDINARY.record,
  '{"hours":5}',
  '{"id":"a1","body":{"id":"b7","hours":5}}',
  '{"body":{"signature":"s7","hours":5}}',
  '{"id":"a1","lines":[{"id":"b7"}]}',
  '{"body":{"__proto__":500,"hours":5}}',
  // An integer that may be rounded: there is no canonical form, so there is no hash.
  '{"id":"a1","hours":9007199254740992}',
];

/** Keys that a careless test takes for `id` or `signature`. */
const SIMILAR_KEYS = [
  'ID',
  'ids',
  'paid',
  'i',
  'sig',
  'signatures',
  'Signature',
  '_id',
  'hash',
  'name',
  'id ',
  'idsignature',
  'id,signature',
];

const AWKWARD_RECORDS: readonly unknown[] = [
  {},
  { id: 'a1', signature: 's1' },
  { hours: 5, signature: 's1' },
  // The content has the same values as the two fields, and looks like them.
  {
    id: 'a1',
    signature: 's1',
    body: { hours: 5, id: 'a1', signature: 's1' },
    memo: '"id":"a1",',
    to: 'a1',
  },
  Object.fromEntries(SIMILAR_KEYS.map((key) => [key, 5])),
  Object.fromEntries(EMPTY_VALUES.map((value, index) => [`note${index}`, value])),
  ...AWKWARD_VALUES.filter((value) => isPlainObject(value) && !Object.hasOwn(value, '__proto__')),
];

/** The node refuses records with such fields before it hashes them. */
const MALFORMED: readonly string[] = [
  ...[...INHERITED_NAMES, ''].map((key) => `{"${key}":500,"hours":5}`),
  '{"id":"","signature":"","hours":5}',
  '{"id":null,"signature":null,"hours":5}',
  '{"id":0,"signature":["s1"],"hours":5}',
];

/** A copy by way of JSON or `structuredClone` changes these values, or throws. */
const LOST_IN_A_COPY: readonly Odd[] = [
  'NaN',
  'undefined',
  'new Date(0)',
  'new Map([["hours", 5]])',
  '() => 5',
  '5n',
];

/** Prints a record. Unlike JSON, the text also shows a key whose value is `undefined`. */
const printedAs = (record: Fields): string =>
  inspect(record, { depth: null, sorted: true, breakLength: Infinity });

const coveredBy = (source: Source): Fields => {
  const { id: _id, signature: _signature, ...content } = recordOf(source);
  return content;
};

const observeHash = ({ canonical, nameOf }: Content, source: Source): Hashed => {
  let form = quietly(() => givenBy(() => canonical(coveredBy(source))));
  if (source === ORDINARY.record && judgeValue(ORDINARY.content, form))
    form = given(ORDINARY.content);
  const cause = checkOfForm(coveredBy(source), form);
  const record = recordOf(source);
  const before = printedAs(record);
  if (source === HASHED_BEFORE)
    quietly(() => nameOf(record, () => 'the result of the other sha256'));
  let hashed: Given = given(undefined);
  const hash = nameOf(record, (text) => {
    hashed = given(text);
    return sha256(hashed.text ?? hashed.kind);
  });
  const after = printedAs(record);
  return { hash: given(hash), hashed, form, cause, ...(after !== before && { changed: after }) };
};

/** How the string that was hashed differs from the right one. */
const wordsFor = (
  hashed: string,
  form: string,
): Pick<Finding, 'diagnosis' | 'headline' | 'because'> => {
  const value = parsed(hashed);
  const own = ['id', 'signature'].find((key) => Object.hasOwn(Object(value) as object, key));
  if (own !== undefined) {
    return {
      diagnosis: 'names-itself',
      headline: `The hash covers the record's own ${own}`,
      because: 'the hash is computed first: the record gets its id and its signature afterwards',
    };
  }
  if (value === undefined || reference.canonical(value) === reference.canonical(parsed(form))) {
    return {
      diagnosis: 'hashes-another-text',
      headline: 'nameOf hashes a string that is not the canonical form',
      because: 'other nodes hash the canonical form, so they compute another id',
    };
  }
  return {
    diagnosis: 'name-leaves-out-more',
    headline: "The hash does not cover the record's content as it is",
    because:
      'only the id and the signature of the record itself are left out, and all else is hashed unchanged',
  };
};

const judgeHash = (
  source: Source,
  { hash, hashed, form, changed }: Hashed,
): Finding | undefined => {
  const input = sourceText(source);
  if (changed !== undefined) {
    return {
      diagnosis: 'changes-the-record',
      headline: 'nameOf changed the record that it was given',
      input,
      saw: `afterwards the record is ${shown(changed)}`,
      expected: shown(printedAs(recordOf(source))),
      because: 'the caller still needs the record as it was, with all its keys',
    };
  }
  const isHash = hash.text === sha256(hashed.text ?? hashed.kind);
  const saw = isHash ? `the hash of ${shownGiven(hashed)}` : shownGiven(hash);
  if (form.text === undefined) {
    if (hash.kind === 'undefined') return undefined;
    return {
      diagnosis: 'names-what-has-no-text',
      headline: 'nameOf does not refuse a record that has no canonical form',
      input,
      saw,
      expected: 'undefined, because this content has no canonical form',
      because: 'whatever is hashed in its place, a different record gets the same hash',
    };
  }
  if (hash.text === sha256(form.text)) return undefined;
  const common = { input, saw, expected: `the hash of ${shown(form.text)}` };
  if (isHash) return { ...common, ...wordsFor(hashed.text ?? '', form.text) };
  return {
    ...common,
    diagnosis: 'name-is-no-hash',
    headline: 'nameOf does not return what sha256 gives for this record',
    because: 'every node computes the id as sha256 of the canonical form, and adds nothing',
  };
};

/** Returns the lines of a replay: the string that was hashed, and the one that other nodes hash. */
const describeHash = (source: Source, { hashed }: Hashed): readonly TraceLine[] => [
  { text: `nameOf gets ${sourceText(source)}` },
  { text: `  hashes ${shown(hashed.text ?? 'no string')}` },
  { text: `  other nodes hash ${shown(reference.canonical(coveredBy(source)) ?? 'no string')}` },
];

export const nameCheck: Check = check<Source | Edits, Hashed | Calls>({
  id: '01.6',
  law: "A record's hash covers everything except its own id and signature",
  points: 12,
  place: { file: 'content.ts', symbol: 'nameOf' },
  uses: [canonicalIn('nameOf')],
  inputs: ({ random }): readonly (Source | Edits)[] => [
    ...RECORDS,
    ...Array.from({ length: 30 }, () => JSON.stringify(drawRecord(random))),
    ...AWKWARD_RECORDS.map((record) => JSON.stringify(record)),
    { odd: HALF_EMOJI, nesting: 'key' },
  ],
  observe: (parts, input, _others, load = () => parts) =>
    isEdits(input) ? observeEdits(load, input) : observeHash(contentOf(parts), input),
  judge(input, observed): Finding | undefined {
    if (isEdits(input)) return judgeEdits(input, observed as Calls);
    const form = given(reference.canonical(coveredBy(input)));
    return judgeHash(input, { ...(observed as Hashed), form });
  },
  causes(failed) {
    const { input } = failed;
    const seen = failed.observation as Hashed | undefined;
    // The failure belongs to this check unless the hash is correct for the result of the learner's own `canonical`.
    const isOwn = isEdits(input) || (seen ? judgeHash(input, seen) : input === ORDINARY.record);
    return isOwn ? [] : causesOf(failed, seen?.cause);
  },
  probes: [
    {
      name: 'malformed-record',
      inputs: () => [
        ...MALFORMED,
        ...LOST_IN_A_COPY.map((odd): Source => ({ odd })),
        { odd: 'NaN', nesting: 'innerId' },
      ],
      text: (source: Source) => `nameOf fails for ${sourceText(source)}`,
      judge: judgeHash,
    },
    {
      name: 'earlier-calls',
      inputs: () => [{ symbol: 'canonical' }, { symbol: 'nameOf' }, HASHED_BEFORE],
      text: (input) =>
        isEdits(input)
          ? `${input.symbol} fails for an object that changes between calls`
          : 'nameOf fails for the same record with another sha256',
    },
  ],
  // A short record is not shrunk, because it is more informative as a whole.
  smaller: (input) =>
    typeof input === 'string' && input.length > 40
      ? smallerThan(input).filter((each) => each.startsWith('{'))
      : [],
  inputText: (input) => (isEdits(input) ? EDITS_TEXT : sourceText(input)),
  describe: (input, seen) => (isEdits(input) ? [] : describeHash(input, seen as Hashed)),
  proves: (tried) => `${tried} records, with id and signature at the top and deeper`,
});
