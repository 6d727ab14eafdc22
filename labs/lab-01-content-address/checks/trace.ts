/** Check 01.8 (content addressing), a question: the learner says which pairs of records have the same hash. */
import type { Check } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { comparing, printed } from '#labs/harness/checks/answering.ts';
import * as reference from '../reference.ts';

interface Pair {
  readonly left: string;
  readonly right: string;
  /** Why they share a hash, or do not. */
  readonly because: string;
}

const pair = (left: string, right: string, because: string): Pair => ({ left, right, because });

const SAME: readonly Pair[] = [
  pair('{"to":"ben","hours":5}', '{"hours":5,"to":"ben"}', 'the order of keys means nothing'),
  pair('{"hours":5.0}', '{"hours":5}', '5.0 and 5 are two spellings of one number'),
  pair('{"hours":5e2}', '{"hours":500}', '5e2 and 500 are two spellings of one number'),
  pair(
    String.raw`{"to":"Ren\u00e9"}`,
    '{"to":"Ren\u00e9"}',
    'an escape is another spelling of the same letter',
  ),
  pair('{ "hours": 5 }', '{"hours":5}', 'white space between the parts means nothing'),
  pair(
    '{"id":"a1","hours":5}',
    '{"id":"a2","hours":5}',
    'the hash does not cover the id of the record itself',
  ),
];

const OTHER: readonly Pair[] = [
  pair('{"hours":5}', '{"hours":"5"}', 'a number is not a string'),
  pair('{"lines":[1,2]}', '{"lines":[2,1]}', 'the order of a list means something'),
  pair('{"memo":null}', '{}', 'null is a value: the key is there'),
  pair('{"to":"Ben"}', '{"to":"ben"}', 'a capital letter is another letter'),
  pair('{"memo":"roof "}', '{"memo":"roof"}', 'a space inside a string is part of it'),
  pair(
    '{"body":{"id":"b1"}}',
    '{"body":{"id":"b2"}}',
    'only the id of the record itself is left out, not one deeper inside',
  ),
  pair(
    String.raw`{"to":"Ren\u00e9"}`,
    String.raw`{"to":"Rene\u0301"}`,
    'they look alike, but one is a single character and the other an e with an accent after it',
  ),
];

const LETTERS = ['a', 'b', 'c', 'd', 'e', 'f'];

const nameOf = (text: string) => reference.nameOf(JSON.parse(text) as { [key: string]: unknown });

const drawPairs = (own: Random): readonly Pair[] => {
  const same = own.shuffle(SAME).slice(0, 2 + own.integer(3));
  return own.shuffle([...same, ...own.shuffle(OTHER).slice(0, LETTERS.length - same.length)]);
};

export const traceCheck: Check = comparing<readonly Pair[]>({
  id: '01.8',
  verb: 'trace',
  law: 'You can say which records share a hash',
  points: 6,
  symbol: 'trace',
  form: ['string'],
  draw: ({ own }) => [drawPairs(own)],
  argumentsOf: (pairs) => [pairs],
  inputText: () => 'six pairs of records',
  partsOf: (pairs, answer) =>
    pairs.map(({ left, right, because }, index) => {
      const letter = LETTERS[index]!;
      const isSame = nameOf(left) === nameOf(right);
      const isChosen = Object.values(answer).includes(letter);
      const says = (shares: boolean) =>
        `pair ${letter} ${shares ? 'shares one hash' : 'has two hashes'}`;
      return {
        isRight: isSame === isChosen,
        diagnosis: isSame ? 'two-names-for-one-record' : 'one-name-for-two-records',
        // The records are printed as in the question, where non-ASCII letters stay readable.
        headline: `Pair ${letter} has a wrong answer: ${left} and ${right}`,
        saw: `${printed(Object.values(answer))}: ${says(isChosen)}`,
        expected: says(isSame),
        because,
      };
    }),
  question: (pairs) => ({
    lines: [
      'Which of these pairs of records share one hash?',
      ...pairs.map(({ left, right }, index) => `  ${LETTERS[index]}  ${left}  and  ${right}`),
    ],
  }),
  proves: 'six pairs of records, chosen at random for you',
});
