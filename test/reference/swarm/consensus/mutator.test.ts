/** The mutator reaches every part of a message, and keeps its types. */
import { expect, it } from 'vitest';
import { chanceOf } from '#reference/swarm/consensus/faults.ts';
import { createPool, mutate } from '#reference/swarm/mutator.ts';

const messageOf = (type: string, view: number, voter: number) => ({
  type,
  view,
  request: { text: 'ab', bytes: Uint8Array.of(7) },
  votes: [{ voter, isYes: true }],
});

const message = messageOf('prepare', 5, 1);
const pool = createPool();
pool.add(messageOf('commit', 9, 30));
pool.add({ type: 'fetch' });
const chance = chanceOf(1, 'agents');
const random = (count: number): number => Math.floor(chance() * count);
const results = Array.from({ length: 1_000 }, () =>
  mutate(message, { pool, random, tags: ['type'] }),
);

it.each([
  ['changes a number', { view: 6 }],
  ['changes a field of an item', { votes: [{ voter: 1, isYes: false }] }],
  ['cuts a string', { request: { text: 'a', bytes: Uint8Array.of(7) } }],
  ['flips a bit', { request: { text: 'ab', bytes: Uint8Array.of(6) } }],
  ['moves a boundary', { request: { text: 'b', bytes: Uint8Array.of(7, 97) } }],
  ['repeats an item', { votes: [...message.votes, ...message.votes] }],
  ['empties a list', { votes: [] }],
  ['splices a field', { view: 9 }],
  ['splices an item', { votes: [{ voter: 30, isYes: true }, ...message.votes] }],
])('%s', (_, changed) => expect(results).toContainEqual({ ...message, ...changed }));

it('takes a tag only from an object with the same fields', () => {
  expect(new Set(results.map(({ type }) => type))).toEqual(new Set(['prepare', 'commit']));
});

it('keeps the types, and leaves the original alone', () => {
  const kinds = results.map(({ view, request: { text, bytes }, votes }) =>
    [view, text, bytes, votes].map((part) => part.constructor.name).join(),
  );
  expect(new Set(kinds)).toEqual(new Set(['Number,String,Uint8Array,Array']));
  expect(message).toEqual(messageOf('prepare', 5, 1));
});

it('keeps only the latest objects of a shape', () => {
  const small = createPool();
  for (let number = 0; number < 100; number++) small.add([{ number }]);
  expect(small.like({ number: 0 })).toHaveLength(64);
  expect(small.like({ number: 0 }).at(-1)).toEqual({ number: 99 });
});
