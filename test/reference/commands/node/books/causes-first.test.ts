/** The order in which an import offers the lines of a file. */
import { expect, it } from 'vitest';
import type { RecordId } from '#contracts/identifiers.ts';
import { causesFirst, type Line } from '#reference/commands/node/books/causes-first.ts';
import { createRandom } from '#reference/sim/random.ts';

const LINES = 6_000;
const random = createRandom('causes first');

/** Each line names the one before it and another; every fifth names line 3 as its certificate. */
const file = Array.from({ length: LINES }, (_, number): Line => {
  const links = number === 0 ? [] : [number - 1, random.integer(number)];
  const certificate = number % 5 === 4 ? ('3' as RecordId) : undefined;
  const claimed = { topic: undefined, links: links.map((id) => `${id}` as RecordId), certificate };
  return { number, text: '', claimed: { id: `${number}` as RecordId, ...claimed } };
});

async function* from(lines: readonly Line[]): AsyncGenerator<Line> {
  yield* lines;
}

const numbersOf = async (lines: readonly Line[]): Promise<number[]> => {
  const numbers: number[] = [];
  for await (const { number } of causesFirst(from(lines))) numbers.push(number);
  return numbers;
};

const inOrder = file.map(({ number }) => number);

it.each([
  ['backwards', file.toReversed()],
  ['shuffled', random.shuffle(file)],
])('a file that is %s comes causes first', async (_, lines) => {
  expect(await numbersOf(lines)).toEqual(inOrder);
});

it('a file in order streams: each line comes before the next is read', async () => {
  let read = 0;
  async function* reading(): AsyncGenerator<Line> {
    for (const line of file) {
      read += 1;
      yield line;
    }
  }
  for await (const { number } of causesFirst(reading())) expect(read).toBe(number + 1);
  expect(read).toBe(LINES);
});

it('no line is lost whose causes are elsewhere, or that names itself over others', async () => {
  const part = random.shuffle(file.slice(1_000));
  const bySize = (left: number, right: number) => left - right;
  expect((await numbersOf(part)).sort(bySize)).toEqual(inOrder.slice(1_000));
  const circle = file.slice(1, 4).map((line, index): Line => {
    const id = file[1 + ((index + 1) % 3)]!.claimed.id!;
    return { ...line, claimed: { ...line.claimed, links: [id] } };
  });
  expect((await numbersOf(circle)).sort(bySize)).toEqual([1, 2, 3]);
});
