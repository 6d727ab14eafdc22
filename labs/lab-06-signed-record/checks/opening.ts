/** How `open` is tried on a record, and what is said of its verdict. */
import { isDeepStrictEqual } from 'node:util';
import { check, type Check, type Finding } from '#checkpoint';
import type { SignedRecord } from '#contracts/records.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Verdict } from '../given.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { recordText } from '../people.ts';
import { tools } from '../tools.ts';
import { FIRST_CALL, judgeRepeated, repeat, type Repeated } from './repeating.ts';
import { type Call, cut, linesOf, watch } from './watched.ts';

/** A record as a peer sends it. */
export interface Claim {
  readonly record: SignedRecord;
  /** What has happened to it. */
  readonly story: string;
  readonly expected: Verdict;
  readonly because: string;
  /** Of a forgery: the record that it was made of. */
  readonly genuine?: SignedRecord;
}

/** What is said of a verdict, by the one that was expected. */
const WORDS: { readonly [expected in Verdict]: readonly [diagnosis: string, record: string] } = {
  accepted: ['refuses-an-honest-record', 'that is as its author wrote it'],
  id_mismatch: ['believes-the-id', 'whose id is not the hash of its content'],
  signature_invalid: ['believes-the-author', 'that its author did not sign'],
};

interface Opened extends Repeated {
  /** The record is another one after the call. */
  readonly isChanged: boolean;
  /** Of the first call. */
  readonly calls: readonly Call[];
}

type Task = Pick<Check, 'law' | 'points' | 'after' | 'proves'> & {
  readonly id: '06.5' | '06.6';
  /** @param isFirst whether the records are the first ones of their author. */
  readonly draw: (random: Random, isFirst: boolean) => readonly Claim[];
  /** Records with unusual fields, which come after the others. */
  readonly more: (random: Random) => readonly Claim[];
  /** Whether this task is done for a record, given what was expected. */
  readonly isRight: (verdict: string, expected: string) => boolean;
};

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

/** What `idOf` got, if that is not what the id covers. */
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

/** Records with and without `previous`. */
const ROUNDS = [false, true];

export const opening = ({ draw, more, isRight, ...task }: Task): Check =>
  check({
    ...task,
    place: { file: 'record.ts', symbol: 'open' },
    inputs: ({ random }) => [
      ...ROUNDS.flatMap((isFirst) => draw(random, isFirst)),
      ...more(random),
    ],
    observe(parts, { record, genuine }: Claim, _, load): Opened {
      const { open } = functionsOf(load?.() ?? parts);
      const watched = watch();
      let first: Pick<Opened, 'calls' | 'isChanged'> | undefined;
      const copy = {} as SignedRecord;
      const ask = (given: SignedRecord): string => {
        // A record and the one that it imitates are the same object in turn, so a cache by identity shows.
        for (const field of Object.keys(copy)) Reflect.deleteProperty(copy, field);
        Object.assign(copy, structuredClone(given));
        const verdict = wordsOf(open(watched.tools, copy)).replaceAll('"', '');
        first ??= { calls: [...watched.calls], isChanged: !isDeepStrictEqual(copy, given) };
        return verdict;
      };
      return { ...repeat(ask, record, genuine), ...first! };
    },
    judge(claim: Claim, observed: Opened): Finding | undefined {
      const { story, expected } = claim;
      const { first: verdict, isChanged, calls } = observed;
      if (isChanged) {
        return {
          diagnosis: 'changes-the-record',
          headline: 'open has changed the record that it was given',
          input: story,
          saw: 'another record than before the call',
          expected: 'the same record',
          because: 'the node stores the record as it came, and sends it to others',
        };
      }
      if (isRight(verdict, expected)) {
        const terms = { symbol: 'open', diagnosis: 'remembers-a-record', accepted: 'accepted' };
        return judgeRepeated(observed, {
          ...terms,
          story: `${story} (all calls get one object, which is filled anew)`,
          isSame: isRight,
        });
      }
      const [diagnosis, record] = WORDS[expected];
      const other = verdict === 'accepted' ? 'accepts' : `says ${verdict} about`;
      const does = expected === 'accepted' ? 'refuses' : other;
      return {
        diagnosis,
        headline: `open ${does} a record ${record}`.slice(0, 90),
        input: story,
        saw: verdict,
        expected,
        because: wrongFields(claim, calls) ?? becauseOf(claim, calls),
        call: FIRST_CALL,
        trace: linesOf(calls, claim.record).slice(-4),
      };
    },
    inputText: ({ story }) => story,
    describe: ({ record }, { calls, first }) => [
      { text: `the record has the id ${cut(record.id) || '""'}` },
      ...linesOf(calls, record),
      { text: `open returns ${first}` },
    ],
  });
