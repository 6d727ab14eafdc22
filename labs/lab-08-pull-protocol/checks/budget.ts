/** 08.7: how much of a long answer fits into one message. */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import { functionsOf } from '../parts.ts';

/** A chain of one author. */
export interface Chain {
  readonly sizes: readonly number[];
  readonly bytesMax: number;
}

export const chainText = ({ sizes, bytesMax }: Chain): string =>
  `${counted(sizes.length, 'entry', 'entries')} of ${sizes.join(', ') || 'no'} bytes; the budget is ${bytesMax} bytes`;

export const chainOf = ({ sizes }: Chain) =>
  sizes.map((bytes, place) => {
    return { id: `ann#${place + 1}`, links: place === 0 ? [] : [`ann#${place}`], bytes };
  });

export const drawSizes = (random: Random): Chain => ({
  sizes: Array.from({ length: 1 + random.integer(6) }, () => 10 * (1 + random.integer(9))),
  bytesMax: 10 * (1 + random.integer(25)),
});

/** Entries from the front that fit; the first one always does. */
const rightCount = ({ sizes, bytesMax }: Chain): number => {
  let bytes = 0;
  const over = sizes.findIndex((size, place) => {
    bytes += size;
    return place > 0 && bytes > bytesMax;
  });
  return over < 0 ? sizes.length : over;
};

type Why = Pick<Finding, 'diagnosis' | 'headline' | 'because'>;

const whyWrong = ({ sizes, bytesMax }: Chain, sent: readonly number[], right: number): Why => {
  if (sent.length === 0) {
    return {
      diagnosis: 'sends-nothing',
      headline: 'The answer is empty, and there is something to send',
      because:
        'the peer would ask again and get the same answer; so an entry above the budget is sent by itself',
    };
  }
  if (sent.some((place, index) => place !== index)) {
    return {
      diagnosis: 'leaves-a-gap',
      headline: 'The answer leaves out an entry that a later one needs',
      because: 'the peer cannot store an entry without the ones before it',
    };
  }
  if (sent.length > right) {
    const bytes = sizes.slice(0, sent.length).reduce((sum, size) => sum + size, 0);
    return {
      diagnosis: 'above-the-budget',
      headline: `The answer has ${bytes} bytes, and the budget is ${bytesMax}`,
      because: 'the peer has room for its budget, and not for one entry more',
    };
  }
  return {
    diagnosis: 'ends-too-early',
    headline: 'The answer ends, although the next entry would fit',
    because: 'each answer that is too short costs the peer one more question',
  };
};

export const budgetCheck: Check = check({
  id: '08.7',
  law: 'An answer keeps to its budget, and brings something as long as something is left',
  points: 10,
  place: { file: 'pull.ts', symbol: 'portion' },
  inputs: ({ random }): readonly Chain[] => [
    { sizes: [40, 40, 40], bytesMax: 100 },
    { sizes: [40, 40], bytesMax: 80 },
    { sizes: [90, 10], bytesMax: 50 },
    { sizes: [30, 90, 20], bytesMax: 60 },
    { sizes: [], bytesMax: 50 },
    { sizes: [10, 10], bytesMax: 500 },
    ...Array.from({ length: 20 }, () => drawSizes(random)),
  ],
  observe: (parts, chain: Chain): readonly string[] =>
    functionsOf(parts)
      .portion(chainOf(chain), chain.bytesMax)
      .map(({ id }) => id),
  judge(chain, ids): Finding | undefined {
    const places = ids.map((id) => Number(id.slice(4)) - 1);
    const right = rightCount(chain);
    const isRight = places.length === right && places.every((place, index) => place === index);
    if (isRight) return undefined;
    const entries = chainOf(chain);
    return {
      ...whyWrong(chain, places, right),
      input: chainText(chain),
      saw: ids.join(', ') || 'nothing',
      expected:
        entries
          .slice(0, right)
          .map(({ id }) => id)
          .join(', ') || 'nothing',
      trace: entries.map(({ id, bytes }): TraceLine => {
        return { text: `${id}: ${bytes} bytes, ${ids.includes(id) ? 'sent' : 'not sent'}` };
      }),
    };
  },
  inputText: chainText,
  proves: (count) => `${count} answers, some with an entry above the budget`,
});
