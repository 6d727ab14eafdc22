/** 01.6: what the hash of a record covers. */
import { inspect } from 'node:util';
import { check, type Check, type Finding } from '#checkpoint';
import { EMPTY_VALUES } from '#labs/harness/checks/awkward.ts';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import { create } from '#reference/layers/content/content.ts';
import { isPlainObject } from '../given.ts';
import * as reference from '../reference.ts';
import { contentOf, given, type Content, type Given } from '../parts.ts';
import { EDITS, EDITS_TEXT, isEdits, judgeEdits, observeEdits, type Edits } from './edits.ts';
import { codeOf, HALF_EMOJI, valueOf, type Nesting, type Odd } from './odd-values.ts';
import { shown, shownGiven } from './texts.ts';
import { AWKWARD_VALUES, drawRecord, smallerThan } from './values.ts';

const { hash: sha256 } = create();

type Fields = { readonly [key: string]: unknown };

/** A record as JSON, or a record with a value that JSON cannot hold. */
type Source = string | { readonly odd: Odd; readonly nesting?: Nesting };

/** A cache of hashes must not forget that `sha256` is an argument too. */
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
  /** What was handed to sha256 last. */
  readonly hashed: Given;
  /** The learner's own form of the record without its `id` and `signature`: 01.6 judges no other mistakes. */
  readonly form: Given;
  /** The record after the call, if the call has changed it. */
  readonly changed?: string;
}

const RECORDS: readonly string[] = [
  '{"id":"a1","signature":"s1","hours":5}',
  '{"hours":5}',
  '{"id":"a1","body":{"id":"b7","hours":5}}',
  '{"body":{"signature":"s7","hours":5}}',
  '{"id":"a1","lines":[{"id":"b7"}]}',
  '{"__proto__":500,"hours":5}',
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
  { id: '', signature: '', hours: 5 },
  { id: null, signature: null, hours: 5 },
  { id: 0, signature: ['s1'], hours: 5 },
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
  ...AWKWARD_VALUES.filter((value) => isPlainObject(value)),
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

/** Unlike JSON, this shows a key whose value is `undefined`. */
const printedAs = (record: Fields): string =>
  inspect(record, { depth: null, breakLength: Infinity });

const observeHash = ({ canonical, nameOf }: Content, source: Source): Hashed => {
  const record = recordOf(source);
  const stateOf = () =>
    Object.keys(record).join() + (typeof source === 'string' ? JSON.stringify(record) : '');
  const before = stateOf();
  if (source === HASHED_BEFORE)
    quietly(() => nameOf(record, () => 'the result of the other sha256'));
  let hashed: Given = given(undefined);
  const hash = nameOf(record, (text) => {
    hashed = given(text);
    return sha256(hashed.text ?? hashed.kind);
  });
  const { id: _id, signature: _signature, ...content } = recordOf(source);
  return {
    hash: given(hash),
    hashed,
    form: given(quietly(() => canonical(content))),
    ...(stateOf() !== before && { changed: printedAs(record) }),
  };
};

/** The value of a string; undefined if it is not JSON. */
const parsed = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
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
      headline: 'nameOf hashes a string that canonical does not give',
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
      because: 'the caller still needs the record as it was, with all its keys, and in their order',
    };
  }
  const isHash = hash.text === sha256(hashed.text ?? hashed.kind);
  const saw = isHash ? `the hash of ${shownGiven(hashed)}` : shownGiven(hash) || 'an empty string';
  if (form.text === undefined) {
    if (hash.kind === 'undefined') return undefined;
    return {
      diagnosis: 'names-what-has-no-text',
      headline: 'nameOf does not refuse a record that has no canonical form',
      input,
      saw,
      expected: 'undefined, which your canonical gives for this content',
      because: 'whatever is hashed in its place, a different record gets the same hash',
    };
  }
  if (hash.text === sha256(form.text)) return undefined;
  const common = { input, saw, expected: `the hash of ${shown(form.text)}` };
  if (hash.kind === 'undefined') {
    return {
      ...common,
      diagnosis: 'no-name',
      headline: 'nameOf refuses a record that has a canonical form',
      because: 'a record without an id cannot be sent, and no other record can reference it',
    };
  }
  if (isHash) return { ...common, ...wordsFor(hashed.text ?? '', form.text) };
  return {
    ...common,
    diagnosis: 'name-is-no-hash',
    headline: 'nameOf does not return what sha256 gives for this record',
    because: 'every node computes the id as sha256 of the canonical form, and adds nothing',
  };
};

export const nameCheck: Check = check<Source | Edits, Hashed | readonly Given[]>({
  id: '01.6',
  law: "A record's hash covers everything except its own id and signature",
  points: 12,
  place: { file: 'content.ts', symbol: 'nameOf' },
  inputs: ({ random }): readonly (Source | Edits)[] => [
    ...RECORDS,
    ...Array.from({ length: 30 }, () => JSON.stringify(drawRecord(random))),
    ...AWKWARD_RECORDS.map((record) => JSON.stringify(record)),
    ...LOST_IN_A_COPY.map((odd): Source => ({ odd })),
    EDITS,
    HASHED_BEFORE,
    ...LOST_IN_A_COPY.map((odd): Source => ({ odd, nesting: 'innerId' })),
    { odd: HALF_EMOJI, nesting: 'key' },
  ],
  observe(parts, input, _others, load = () => parts) {
    if (!isEdits(input)) return observeHash(contentOf(parts), input);
    const { nameOf } = contentOf(load());
    return observeEdits((record) => nameOf(record, sha256));
  },
  judge: (input, observed) =>
    isEdits(input)
      ? judgeEdits('nameOf', observed as readonly Given[], reference.nameOf)
      : judgeHash(input, observed as Hashed),
  // A short record says more if it is whole.
  smaller: (input) =>
    typeof input === 'string' && input.length > 40
      ? smallerThan(input).filter((each) => each.startsWith('{'))
      : [],
  inputText: (input) => (isEdits(input) ? EDITS_TEXT : sourceText(input)),
  proves: (tried) => `${tried} records, with id and signature at the top and deeper`,
});
