/**
 * The `versus` command for lab 08 (pull protocol), which compares the learner's code with the reference. It compares
 * the results on which all correct programs agree: ranges, lookups in a given filter, and answers. The size of a filter
 * may differ.
 */
import { comparison, type Comparison } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { functionsOf } from '../parts.ts';
import { chainOf, chainText, drawSizes, type Chain } from './budget.ts';
import { drawPair, pairText, runsText, type Pair } from './clocks.ts';
import {
  askedWith,
  drawChain,
  drawLog,
  entriesIn,
  filterIn,
  hasDeepHole,
  type Asked,
} from './logs.ts';

interface Meeting {
  readonly pair: Pair;
  readonly asked: Asked;
  readonly chain: Chain;
}

const draw = (random: Random): Meeting => ({
  pair: drawPair(random),
  asked: askedWith(random, drawLog(random, 12), { bits: 64, hashes: 2 }, () => true),
  chain: drawSizes(random),
});

/** Draws an input whose filter has two false positives in a row. */
const drawDeep = (random: Random): Meeting => ({
  ...draw(random),
  asked: askedWith(random, drawChain(random, 7, 2), { bits: 64, hashes: 1 }, hasDeepHole),
});

const listText = (names: readonly string[]): string => names.join(', ') || 'nothing';

export const versus: Comparison = comparison<Meeting>({
  noun: 'meeting',
  place: { file: 'pull.ts', symbol: 'unseen' },
  inputs: ({ random }) => [...Array.from({ length: 29 }, () => draw(random)), drawDeep(random)],
  observe(parts, { pair, asked, chain }) {
    const { lacking, has, unseen, portion } = functionsOf(parts);
    const filter = filterIn(asked);
    const namesOf = (ids: ReadonlySet<string>) =>
      listText(asked.items.filter(({ id }) => ids.has(id)).map(({ name }) => name));
    const known = new Set(asked.items.map(({ id }) => id).filter((id) => has(filter, id)));
    const sent = new Set(unseen(entriesIn(asked), filter).map(({ id }) => id));
    const first = portion(chainOf(chain), chain.bytesMax).map(({ id }) => id);
    const runs = [...lacking({ ...pair.held }, { ...pair.claimed })].sort((left, right) =>
      left.author < right.author ? -1 : 1,
    );
    return {
      points: [
        { at: pairText(pair), shows: { ranges: runsText(runs) } },
        { at: 'a filter of the peer', shows: { has: namesOf(known) } },
        { at: 'the answer to this filter', shows: { unseen: namesOf(sent) } },
        { at: chainText(chain), shows: { portion: listText(first) } },
      ],
    };
  },
  inputText: ({ pair, asked }) => `${pairText(pair)}; a log of ${asked.items.length} entries`,
});
