/** How `open` is tried on a record, and what is said of its verdict. */
import { check, type Check, type Finding, TOP } from '#checkpoint';
import type { SignedRecord } from '#contracts/records.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Verdict } from '../given.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { tools } from '../tools.ts';
import { recordText } from './people.ts';
import { type Call, cut, linesOf, watch } from './watched.ts';

export interface Claim {
  readonly record: SignedRecord;
  /** What has happened to it. */
  readonly story: string;
  readonly expected: Verdict;
  readonly because: string;
  /** Forged records that `open` gets before this one. */
  readonly forged?: readonly SignedRecord[];
}

/** What is said of a verdict, by the one that was expected. */
const WORDS: { readonly [expected in Verdict]: readonly [diagnosis: string, record: string] } = {
  accepted: ['refuses-an-honest-record', 'that is as its author wrote it'],
  id_mismatch: ['believes-the-id', 'whose id is not the hash of its content'],
  signature_invalid: ['believes-the-author', 'that its author did not sign'],
};

interface Opened {
  readonly verdict: string;
  /** Of a second call with the same record. */
  readonly again: string;
  /** The record is another one after the call. */
  readonly isChanged: boolean;
  /** Of the first call. */
  readonly calls: readonly Call[];
}

type Task = Pick<Check, 'law' | 'points' | 'after' | 'proves'> & {
  readonly id: '06.5' | '06.6';
  /** @param isFirst whether the records are the first ones of their author. */
  readonly draw: (random: Random, isFirst: boolean) => readonly Claim[];
  /** Whether this task is done for a record, given what was expected. */
  readonly isRight: (verdict: string, expected: Verdict) => boolean;
};

/** The text that was checked in place of the one that the author has signed. */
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
  return `the author has signed the text ${signed}, and you asked about ${asked}`;
};

/** What a variable outside the function has done: the record by itself gets the right verdict. */
const remembers = (finding: Pick<Finding, 'input' | 'saw' | 'expected' | 'because'>): Finding => ({
  diagnosis: 'remembers-a-record',
  headline: 'The verdict of open depends on the records that came before',
  place: { file: 'record.ts', symbol: TOP },
  ...finding,
});

export const opening = ({ draw, isRight, ...task }: Task): Check =>
  check({
    ...task,
    place: { file: 'record.ts', symbol: 'open' },
    inputs: ({ random }) =>
      Array.from({ length: 6 }, (_, index) => draw(random, index % 2 === 1)).flat(),
    observe(parts, { record, forged = [] }: Claim): Opened {
      const watched = watch();
      const judged = (claim: SignedRecord): string =>
        wordsOf(functionsOf(parts).open(watched.tools, claim)).replaceAll('"', '');
      forged.forEach(judged);
      const skipped = watched.calls.length;
      const before = tools.idOf(record);
      const verdict = judged(record);
      const calls = watched.calls.slice(skipped);
      const isChanged = tools.idOf(record) !== before;
      return { verdict, again: isChanged ? verdict : judged(record), isChanged, calls };
    },
    judge(claim: Claim, { verdict, again, isChanged, calls }: Opened): Finding | undefined {
      const { story, expected, because, forged } = claim;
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
        if (isRight(again, expected)) return undefined;
        return remembers({
          input: `${story}; open gets this record twice`,
          saw: `${verdict}, then ${again}`,
          expected: `${expected} both times`,
          because: 'a node gets the same record from several peers, and it is as genuine each time',
        });
      }
      if (forged) return remembers({ input: story, saw: verdict, expected, because });
      const [diagnosis, record] = WORDS[expected];
      const other = verdict === 'accepted' ? 'accepts' : `says ${verdict} about`;
      const does = expected === 'accepted' ? 'refuses' : other;
      return {
        diagnosis,
        headline: `open ${does} a record ${record}`.slice(0, 90),
        input: story,
        saw: verdict,
        expected,
        because: becauseOf(claim, calls),
      };
    },
    inputText: ({ story }) => story,
    describe: ({ record }, { calls, verdict }) => [
      { text: `the record has the id ${cut(record.id) || '""'}` },
      ...linesOf(calls, record),
      { text: `open returns ${verdict}` },
    ],
  });
