/** 01.6: what the name of a record covers. */
import { check, type Check, type Finding } from '#checkpoint';
import { create } from '#reference/layers/content/content.ts';
import * as reference from '../reference.ts';
import { contentOf, given, type Given } from '../parts.ts';
import { shown, shownGiven } from './texts.ts';
import { drawRecord, smallerThan } from './values.ts';

const { hash: sha256 } = create();

interface Named {
  readonly name: Given;
  /** What was handed to sha256 last. */
  readonly hashed: Given;
  /** The learner's own text of the record without its `id` and `signature`: 01.6 judges no other mistakes. */
  readonly text: Given;
  /** The record after the call. */
  readonly after: string;
}

const RECORDS: readonly string[] = [
  '{"id":"a1","signature":"s1","hours":5}',
  '{"hours":5}',
  '{"id":"a1","body":{"id":"b7","hours":5}}',
  '{"body":{"signature":"s7","hours":5}}',
  '{"id":"a1","lines":[{"id":"b7"}]}',
  '{"__proto__":500,"hours":5}',
  // An integer that may be rounded: there is no text, so there is no name.
  '{"id":"a1","hours":9007199254740992}',
];

/** A value behind a text; undefined if the text is no JSON. */
const valueOf = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
};

/** Which idea of a name this looks like. */
const wordsFor = (
  hashed: string,
  text: string,
): Pick<Finding, 'diagnosis' | 'headline' | 'because'> => {
  const value = valueOf(hashed);
  const own = ['id', 'signature'].find((key) => Object.hasOwn(Object(value) as object, key));
  if (own !== undefined) {
    return {
      diagnosis: 'names-itself',
      headline: `The name covers the record's own ${own}`,
      because: 'the name is computed first: the record gets its id and its signature afterwards',
    };
  }
  if (value !== undefined && reference.canonical(value) === reference.canonical(valueOf(text))) {
    return {
      diagnosis: 'hashes-another-text',
      headline: 'The name is the hash of a text that canonical does not give',
      because: 'another text of the same record has another hash, so others do not know this name',
    };
  }
  return {
    diagnosis: 'name-leaves-out-more',
    headline: 'The name does not cover all of the record',
    because: 'two records that differ only in what you leave out would share this name',
  };
};

export const nameCheck: Check = check({
  id: '01.6',
  law: "A record's hash covers everything except its own id and signature",
  points: 12,
  place: { file: 'content.ts', symbol: 'nameOf' },
  inputs: ({ random }) => [
    ...RECORDS,
    ...Array.from({ length: 30 }, () => JSON.stringify(drawRecord(random))),
  ],
  observe(parts, typed: string): Named {
    const { canonical, nameOf } = contentOf(parts);
    const record = JSON.parse(typed) as object;
    let hashed: Given = given(undefined);
    const name = nameOf(record, (text) => {
      hashed = given(text);
      return sha256(hashed.text ?? hashed.kind);
    });
    const {
      id: _id,
      signature: _signature,
      ...named
    } = JSON.parse(typed) as { [key: string]: unknown };
    return {
      name: given(name),
      hashed,
      text: given(canonical(named)),
      after: JSON.stringify(record),
    };
  },
  judge(typed, { name, hashed, text, after }): Finding | undefined {
    const input = shown(typed);
    if (after !== JSON.stringify(JSON.parse(typed))) {
      return {
        diagnosis: 'changes-the-record',
        headline: 'nameOf changed the record that it was given',
        input,
        saw: shown(after),
        expected: input,
        because: 'the caller still needs the record as it was',
      };
    }
    if (text.text === undefined) {
      if (name.kind === 'undefined') return undefined;
      return {
        diagnosis: 'names-what-has-no-text',
        headline: 'A record without a text got a name',
        input,
        saw: `the hash of ${shownGiven(hashed)}`,
        expected: 'undefined: no name',
        because: 'all records without a text would share this name',
      };
    }
    if (name.text === sha256(text.text)) return undefined;
    if (name.kind === 'undefined') {
      return {
        diagnosis: 'no-name',
        headline: 'nameOf gives no name to a record that has a text',
        input,
        saw: 'undefined',
        expected: `the hash of ${shown(text.text)}`,
        because: 'a record without a name cannot be sent, and nobody can point to it',
      };
    }
    const isHash = hashed.text !== undefined && name.text === sha256(hashed.text);
    return {
      ...wordsFor(hashed.text ?? '', text.text),
      ...(!isHash && {
        diagnosis: 'name-is-no-hash',
        headline: 'nameOf must return what sha256 gives for the text',
      }),
      input,
      saw: isHash ? `the hash of ${shownGiven(hashed)}` : shownGiven(name),
      expected: `the hash of ${shown(text.text)}`,
    };
  },
  // A short record says more if it is whole.
  smaller: (typed) =>
    typed.length > 60 ? smallerThan(typed).filter((each) => each.startsWith('{')) : [],
  inputText: shown,
  proves: (tried) => `${tried} records, with id and signature at the top and deeper`,
});
