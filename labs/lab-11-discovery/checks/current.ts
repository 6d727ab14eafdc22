/** 11.1: a claim is over at the moment that it names. */
import { check, type Check } from '#checkpoint';
import type { Claim, Table } from '../given.ts';
import { functionsOf } from '../parts.ts';

interface Asked {
  readonly table: Table;
  readonly now: number;
}

const NAMES = ['ann', 'ben', 'cleo', 'dora', 'emil'];

const claimOf = (index: number, untilMs: number): Claim => ({
  did: NAMES[index]!,
  address: `10.0.0.${index + 1}:7001`,
  untilMs,
});

const inputText = ({ table, now }: Asked): string => {
  const ends = table.map(({ did, untilMs }) => `${did} until ${untilMs} ms`);
  return `${ends.join(', ') || 'an empty table'}; now it is ${now} ms`;
};

export const currentCheck: Check = check({
  id: '11.1',
  law: 'An address expires at the moment its TTL ends',
  points: 8,
  place: { file: 'table.ts', symbol: 'current' },
  inputs: ({ random }): readonly Asked[] => [
    { table: [claimOf(0, 11_000)], now: 10_999 },
    { table: [claimOf(0, 11_000)], now: 11_000 },
    { table: [], now: 0 },
    ...Array.from({ length: 20 }, () => {
      const now = 1_000 + random.integer(100_000);
      const ends = NAMES.map(() => now + random.pick([-1_000, -1, 0, 1, 1_000]));
      return { table: ends.map((end, index) => claimOf(index, end)), now };
    }),
  ],
  observe: (parts, { table, now }: Asked): readonly string[] =>
    functionsOf(parts)
      .current(structuredClone(table), now)
      .map(({ did }) => did),
  judge(asked, kept) {
    const { table, now } = asked;
    const wrong = table.find(({ did, untilMs }) => kept.includes(did) !== now < untilMs);
    if (!wrong) return undefined;
    const { did, untilMs } = wrong;
    const isOver = untilMs <= now;
    return {
      diagnosis: isOver ? 'believed-too-long' : 'over-too-early',
      headline: isOver
        ? `The claim about ${did} is over, and is still believed`
        : `The claim about ${did} is not over, and is gone`,
      input: inputText(asked),
      saw: `at ${now} ms, ${did} is ${isOver ? 'still' : 'no longer'} believed`,
      expected: `believed until ${untilMs - 1} ms, and no longer at ${untilMs} ms`,
      because: 'a claim that comes at 0 ms and lasts 1 s is over at 1000 ms',
    };
  },
  smaller: ({ table, now }) =>
    table.map((claim) => ({ table: table.filter((each) => each !== claim), now })),
  inputText,
  proves: (count) => `${count} tables, also 1 ms before and after the end of a claim`,
});
