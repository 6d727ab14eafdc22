/**
 * Check 08.9 of lab 08 (pull protocol) is a question. For five digests of peers, the learner says what the node does:
 * it asks for a range, sends a Bloom filter, or asks for nothing.
 */
import type { Check } from '#checkpoint';
import type { Digest } from '#given/lab-08-pull-protocol';
import { comparing, printed, type Part } from '#labs/harness/checks/answering.ts';
import type { Random } from '#reference/sim/random.ts';
import { lacking } from '../reference/clocks.ts';
import { clockText, runsText } from './clocks.ts';

const LETTERS = ['a', 'b', 'c', 'd', 'e'];

type Asked = { readonly [letter: string]: Digest };

const FINGERPRINTS = ['7c1f', '91ab', '4e70', 'b2c9'];

/**
 * The five kinds of digest. `ann` and `ben` list the possible differences between the peer's counter and the node's
 * own.
 */
const KINDS: readonly {
  readonly ann: readonly number[];
  readonly ben: readonly number[];
  readonly isEqual: boolean;
}[] = [
  { ann: [0], ben: [0], isEqual: true },
  { ann: [0], ben: [0], isEqual: false },
  { ann: [2, 3, 4], ben: [0], isEqual: false },
  { ann: [0], ben: [-1, -2], isEqual: false },
  { ann: [-1, -2], ben: [2, 3, 4], isEqual: false },
];

const drawAsked = (own: Random): Asked => {
  const digests = KINDS.map(({ ann, ben, isEqual }): Digest => {
    const held = { ann: 3 + own.integer(6), ben: 3 + own.integer(6) };
    const claimed = { ann: held.ann + own.pick(ann), ben: held.ben + own.pick(ben) };
    const [mine, other] = own.shuffle(FINGERPRINTS);
    return { held, claimed, fingerprints: [mine!, isEqual ? mine! : other!] };
  });
  return Object.fromEntries(own.shuffle(digests).map((each, index) => [LETTERS[index]!, each]));
};

const rightFor = ({ held, claimed, fingerprints: [mine, theirs] }: Digest): string => {
  const runs = lacking(held, claimed);
  if (runs.length > 0) return runsText(runs);
  const isBehind = lacking(claimed, held).length > 0;
  return isBehind || mine === theirs ? 'nothing' : 'filter';
};

/** An explanation that points the learner to the rule, without giving the answer. */
const whyOf = (right: string): string => {
  if (right === 'nothing') {
    return 'a node asks if a counter of the peer is higher, or if only the fingerprints differ';
  }
  return right === 'filter'
    ? 'a fingerprint covers the last entry of each chain, and a counter only says how many there are'
    : 'a node asks for what it lacks: from the entry after its last one, to the last one of the peer';
};

export const traceCheck: Check = comparing<Asked>({
  id: '08.9',
  verb: 'trace',
  law: 'You can say what a node asks for after a digest',
  points: 6,
  symbol: 'trace',
  form: { '*': 'string' },
  draw: ({ own }) => [drawAsked(own)],
  argumentsOf: (asked) => [asked],
  inputText: () => 'five digests',
  partsOf: (asked, answer) =>
    LETTERS.map((letter): Part => {
      const right = rightFor(asked[letter]!);
      const given = answer[letter];
      return {
        isRight: given === right,
        diagnosis:
          right === 'nothing' ? 'trace-nothing' : right === 'filter' ? 'trace-filter' : 'trace-run',
        headline: `Your answer for digest ${letter} is not what the node asks for`,
        saw: given === undefined ? 'no answer' : printed(given),
        expected: 'another answer',
        because: whyOf(right),
      };
    }),
  question: (asked) => ({
    lines: [
      'Your node gets five digests. Each has the version vector of a peer, and a fingerprint of the last entry of each chain.',
      ...LETTERS.flatMap((letter) => {
        const { held, claimed, fingerprints } = asked[letter]!;
        return [
          `  ${letter}  you: ${clockText(held)}, fingerprint ${fingerprints[0]}`,
          `     digest: ${clockText(claimed)}, fingerprint ${fingerprints[1]}`,
        ];
      }),
      "What does your node ask for after each? 'nothing', 'filter' (it sends its filter), or a range such as 'ann 2..5'.",
    ],
  }),
  proves: 'five digests, drawn for you',
});
