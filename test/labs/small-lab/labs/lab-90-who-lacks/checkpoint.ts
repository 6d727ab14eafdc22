/** A checkpoint that has one of everything: a law of a function, a law of a network, a question, a comparison. */
import { check, comparison, type Check, type Checkpoint, type Parts } from '#checkpoint';
import type { Did } from '#contracts/identifiers.ts';
import { around } from '#labs/harness/checks/awkward.ts';
import { MEMBER_LAYERS } from '#labs/harness/gossip-world/member.ts';
import { playingWith } from '#labs/harness/gossip-world/playing.ts';
import type { Random } from '#reference/sim/random.ts';
import { adapter } from './adapter.ts';
import { lacking } from './reference.ts';

interface Pair {
  readonly held: { readonly [author: string]: number };
  readonly claimed: { readonly [author: string]: number };
}

const place = { file: 'lacking.ts', symbol: 'lacking' };
const hints: Check['hints'] = ['Look at one author.', 'Which numbers are between the two?', 'Two.'];

/** Both know ann and ben. */
const draw = (random: Random): Pair => {
  const clock = () => ({ ann: 1 + random.integer(9), ben: 1 + random.integer(9) });
  return { held: clock(), claimed: clock() };
};
/** The claim is one below, at and one above what is held: under every seed. */
const BORDERS: readonly Pair[] = around(5).map((ann) => ({
  held: { ann: 5, ben: 5 },
  claimed: { ann, ben: 5 },
}));
const clockOf = (counts: Pair['held']) =>
  new Map(Object.entries(counts)) as unknown as ReadonlyMap<Did, number>;
const inputText = ({ held, claimed }: Pair): string =>
  `held ${JSON.stringify(held)}, claimed ${JSON.stringify(claimed)}`;

/** What is asked for: `ann 3..5`. */
const asked = (parts: Parts, { held, claimed }: Pair): string => {
  const ranges = (parts['lacking']!['lacking'] as typeof lacking)(clockOf(held), clockOf(claimed));
  return ranges.map(({ author, from, to }) => `${author} ${from}..${to}`).join(', ') || 'nothing';
};

const reference: Parts = { lacking: { lacking } };

export const checkpoint: Checkpoint = {
  reference,
  notCovered: 'forks',
  around: MEMBER_LAYERS,
  checks: [
    check({
      id: '90.1',
      verb: 'implement',
      law: 'A higher claim names exactly the entries that you lack',
      points: 50,
      place,
      hints,
      inputs: ({ random }) => [...Array.from({ length: 17 }, () => draw(random)), ...BORDERS],
      observe: (parts, pair: Pair) => asked(parts, pair),
      judge(pair, saw) {
        const expected = asked(reference, pair);
        if (saw === expected) return undefined;
        return {
          diagnosis: 'wrong-range',
          headline: 'What is asked for is not what is lacking',
          input: inputText(pair),
          saw,
          expected,
          because: 'a counter is the number of the last entry that is held',
        };
      },
      inputText,
      proves: (count) => `${count} pairs of clocks`,
    }),
    playingWith(
      adapter,
      {},
    )({
      id: '90.2',
      law: 'What a push lost, a pull brings, also by a stranger',
      points: 40,
      place,
      hints,
      demands: { everywhere: true },
      inputs: () => [
        {
          names: ['ann', 'ben'],
          steps: ['lose ann ben', 'write ann'],
          ending: ['wait 100'],
          seed: 'lost',
        },
      ],
      proves: () => 'one loss',
    }),
    check({
      id: '90.3',
      verb: 'trace',
      law: 'You can say where a run begins',
      points: 10,
      place: { file: 'answers.ts', symbol: 'first' },
      hints,
      inputs: ({ own }) => [1 + own.integer(9)],
      observe: ({ answers }, held: number) => (answers!['first'] as (held: number) => number)(held),
      judge: (held, saw) =>
        saw === held + 1
          ? undefined
          : {
              diagnosis: 'wrong-answer',
              headline: 'The run begins elsewhere',
              saw: String(saw),
              expected: 'the first entry that is lacking',
              because: 'a counter is the number of the last entry that is held',
            },
      question: (held) => ({ lines: [`You hold ${held} entries of ann. What do you ask for?`] }),
      proves: () => 'one question',
    }),
  ],
  versus: comparison({
    noun: 'digest',
    place,
    inputs: ({ random }) => Array.from({ length: 10 }, () => draw(random)),
    observe: (parts, pair: Pair) => ({
      points: [{ at: 'the answer to it', shows: { asks: asked(parts, pair) } }],
    }),
    inputText,
  }),
};
