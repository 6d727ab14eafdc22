/** Check 01.5 (content addressing): the learner's `canonical` refuses values that parsing would not restore. */
import { check, type Check, type Finding } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { contentOf, given, type Content, type Given } from '../parts.ts';
import {
  codeOf,
  EXOTIC,
  HALF_EMOJI,
  LONE_SURROGATES,
  ODDS,
  reasonOf,
  SPLIT_PAIRS,
  valueOf,
  type Nesting,
  type Odd,
} from './odd-values.ts';
import { givenBy, judgeNoText, shownGiven } from './texts.ts';

/** Values that are tried one after the other. */
interface Refusals {
  readonly odds: readonly Odd[];
  readonly nesting: Nesting;
}

interface Observed {
  readonly results: readonly Given[];
  /** All values that wrongly get a string in the same nesting. It is set only after a failure. */
  readonly accepted?: readonly Odd[];
}

const isAccepted = ({ canonical }: Content, value: unknown): boolean =>
  quietly(() => givenBy(() => canonical(value))).kind === 'string';

const observeRefusals = (content: Content, { odds, nesting }: Refusals): Observed => {
  const results: Given[] = [];
  for (const odd of odds) {
    const result = named(odd, () => content.canonical(valueOf(odd, nesting)));
    results.push(given(result));
    if (result === undefined) continue;
    const all = nesting === 'key' || nesting === 'innerKey' ? LONE_SURROGATES : ODDS;
    return { results, accepted: all.filter((each) => isAccepted(content, valueOf(each, nesting))) };
  }
  return { results };
};

const refusalsText = ({ odds, nesting }: Refusals): string =>
  odds.map((odd) => codeOf(odd, nesting)).join(', then ');

const judgeRefusals = (
  { odds, nesting }: Refusals,
  { results, accepted = [] }: Observed,
): Finding | undefined => {
  const index = results.findIndex(({ kind }) => kind !== 'undefined');
  const odd = odds[index];
  if (odd === undefined) return undefined;
  const others = accepted.filter((each) => each !== odd);
  return {
    diagnosis: 'text-for-what-is-lost',
    headline: 'canonical does not refuse a value that has no canonical form',
    input: refusalsText({ odds: odds.slice(0, index + 1), nesting }),
    saw: shownGiven(results[index]!),
    expected: 'undefined, as for every value that the given hasCanonicalForm refuses',
    because: reasonOf(odd),
    call: odd,
    ...(others.length > 0 && { trace: [{ text: `not refused either: ${others.join(', ')}` }] }),
  };
};

/** Returns smaller inputs: each value alone, and then each two consecutive values. */
const fewer = ({ odds, nesting }: Refusals): readonly Refusals[] =>
  [1, 2]
    .filter((count) => count < odds.length)
    .flatMap((count) =>
      odds.map((_, index) => ({ odds: odds.slice(index, index + count), nesting })),
    );

/** An input that is a string is the JSON of an ordinary value, so that code which refuses everything fails. */
export const refusalCheck: Check = check<Refusals | string, Observed>({
  id: '01.5',
  law: 'A value that parsing would not restore has no canonical form',
  points: 12,
  place: { file: 'content.ts', symbol: 'canonical' },
  inputs: () => [
    '{"hours":5}',
    { odds: ODDS, nesting: 'member' },
    { odds: ODDS, nesting: 'item' },
    { odds: ODDS, nesting: 'alone' },
    { odds: ODDS, nesting: 'deep' },
    { odds: [HALF_EMOJI], nesting: 'key' },
    { odds: ODDS, nesting: 'first' },
    { odds: ODDS, nesting: 'between' },
    { odds: LONE_SURROGATES, nesting: 'innerKey' },
    ...(['deepest', 'emptyKey'] as const).map((nesting) => ({ odds: ODDS, nesting })),
    { odds: ['undefined', 'NaN', HALF_EMOJI], nesting: 'far' },
    { odds: SPLIT_PAIRS, nesting: 'alone' },
  ],
  observe: (parts, input) =>
    typeof input === 'string'
      ? { results: [given(contentOf(parts).canonical(JSON.parse(input)))] }
      : observeRefusals(contentOf(parts), input),
  judge: (input, observed) =>
    typeof input === 'string'
      ? judgeNoText(input, observed.results[0]!)
      : judgeRefusals(input, observed),
  probes: [
    {
      name: 'exotic-value',
      inputs: () =>
        (['member', 'item', 'alone'] as const).flatMap((nesting) =>
          EXOTIC.map((odd) => ({ odds: [odd], nesting })),
        ),
      text: (input: Refusals) => `canonical should refuse ${refusalsText(input)}`,
    },
  ],
  smaller: (input) => (typeof input === 'string' ? [] : fewer(input)),
  inputText: (input) => (typeof input === 'string' ? input : refusalsText(input)),
  proves: () => `${ODDS.length} values without a canonical form, alone and inside other values`,
});
