/**
 * Calls the learner's `open` on a record, and writes the feedback for a wrong verdict. Checks 06.5 and 06.6 of lab 06
 * (signed record) share this code.
 */
import { isDeepStrictEqual } from 'node:util';
import type { CheckDefinition, Finding, Parts } from '#checkpoint';
import type { SignedRecord } from '#contracts/records.ts';
import { named } from '#labs/harness/checks/calling.ts';
import type { Verdict } from '../given.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { recordText } from '../people.ts';
import { tools } from '../tools.ts';
import { DID_OF, IS_SIGNED_BY, KEY_OF } from './earlier.ts';
import { FIRST_CALL, repeat, type Repeated } from './repeating.ts';
import { type Call, cut, linesOf, watch } from './watched.ts';

/** A record as a peer sends it. */
export interface Claim {
  readonly record: SignedRecord;
  /** A description of what has happened to the record. */
  readonly story: string;
  readonly expected: Verdict;
  readonly because: string;
  /**
   * The words after `a record` in a headline, if the default words for the expected verdict are not true of this
   * record.
   */
  readonly described?: string;
  /** The record from which a forgery was made. */
  readonly genuine?: SignedRecord;
  /** Whether 06.6 leaves this record out if `open` is wrong about its id, which 06.5 reports. */
  readonly isUnusual?: boolean;
}

/** The feedback for a wrong verdict, by the verdict that was expected. */
const WORDS: {
  readonly [expected in Verdict]: { readonly diagnosis: string; readonly record: string };
} = {
  accepted: { diagnosis: 'refuses-an-honest-record', record: 'that is genuine and unchanged' },
  id_mismatch: { diagnosis: 'believes-the-id', record: 'whose id is not the hash of its content' },
  signature_invalid: {
    diagnosis: 'believes-the-author',
    record: 'that its author did not sign',
  },
};

export interface Opened extends Repeated {
  /** Whether the call changed the record that it was given. */
  readonly isChanged: boolean;
  /** The calls of the tools during the first call of `open`. */
  readonly calls: readonly Call[];
}

/** The message that was verified in place of the one that the author has signed. */
const otherText = ({ record }: Claim, calls: readonly Call[]): string | undefined => {
  const texts = calls.flatMap((call) =>
    call.tool === 'fits' && call.signature === record.signature ? [call.text] : [],
  );
  return texts.includes(recordText(record.id)) ? undefined : texts[0];
};

const becauseOf = (claim: Claim, calls: readonly Call[]): string => {
  const other = claim.expected === 'accepted' ? otherText(claim, calls) : undefined;
  if (other === undefined) return claim.because;
  const [signed, asked] = [recordText(claim.record.id), other].map((text) =>
    cut(JSON.stringify(text)),
  );
  return `the author has signed the message ${signed}, and tools.fits was asked about ${asked}`;
};

/** Explains the mistake if `tools.idOf` got anything other than the content that the id covers. */
const wrongFields = ({ record }: Claim, calls: readonly Call[]): string | undefined => {
  const call = calls.find((each) => each.tool === 'idOf');
  if (!call) return undefined;
  const hashed = call.fields;
  const covered = Object.keys(record).filter((field) => field !== 'id' && field !== 'signature');
  const lacking = covered.filter((field) => !hashed.includes(field));
  const surplus = hashed.filter((field) => !covered.includes(field));
  if (lacking.length + surplus.length === 0) {
    const { id: _, signature: __, ...content } = record;
    return call.result === tools.idOf(content)
      ? undefined
      : 'the id covers the content exactly as it came, and tools.idOf got a changed copy of it';
  }
  const got =
    lacking.length > 0 ? `did not get ${lacking.join(', ')}` : `also got ${surplus.join(', ')}`;
  return `the id covers all fields of the record except id and signature, and tools.idOf ${got}`;
};

/**
 * Opens a copy of the record. With `isRepeated` it is opened again, and a forgery once more after the genuine record.
 */
export const observeOpen = (
  parts: Parts,
  { record, genuine }: Claim,
  isRepeated = false,
): Opened => {
  const watched = watch();
  let first: Pick<Opened, 'calls' | 'isChanged'> | undefined;
  const ask = (given: SignedRecord): string => {
    const copy = structuredClone(given);
    const verdict = wordsOf(functionsOf(parts).open(watched.tools, copy)).replaceAll('"', '');
    first ??= { calls: [...watched.calls], isChanged: !isDeepStrictEqual(copy, given) };
    return verdict;
  };
  const verdicts = isRepeated
    ? repeat(ask, record, genuine)
    : { first: named(FIRST_CALL, () => ask(record)) };
  return { ...verdicts, ...first! };
};

/** Returns the finding for a first verdict that is not the expected one. */
export const wrongVerdict = (claim: Claim, { first: verdict, calls }: Opened): Finding => {
  const { story, expected } = claim;
  const { diagnosis, record } = WORDS[expected];
  const other = verdict === 'accepted' ? 'accepts' : `returns ${verdict} for`;
  const does = expected === 'accepted' && Object.hasOwn(WORDS, verdict) ? 'refuses' : other;
  const isAboutId = [verdict, expected].includes('id_mismatch');
  return {
    diagnosis,
    headline: `open ${does} a record ${claim.described ?? record}`.slice(0, 90),
    input: story,
    saw: verdict,
    expected,
    because: (isAboutId ? wrongFields(claim, calls) : undefined) ?? becauseOf(claim, calls),
    call: FIRST_CALL,
    trace: linesOf(calls, claim.record).slice(-4),
  };
};

/** The fields that both checks of `open` share. */
export const OPENING: Pick<
  CheckDefinition<Claim, Opened>,
  'place' | 'uses' | 'inputText' | 'describe'
> = {
  place: { file: 'record.ts', symbol: 'open' },
  uses: [DID_OF, KEY_OF, IS_SIGNED_BY],
  inputText: ({ story }) => story,
  describe: ({ record, story }, seen) => [
    { text: story },
    { text: `the record has the id ${cut(record.id) || '""'}` },
    ...linesOf(seen.calls, record),
    { text: `open returns ${seen.first}` },
  ],
};
