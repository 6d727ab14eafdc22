import { expect, it } from 'vitest';
import { compare, increment, merge } from '#reference/library/clocks.ts';

it('counts the events of anybody, and changes no clock that it gets', () => {
  const first = increment(new Map<number, number>(), 7);
  const second = increment(first, 7);
  expect([...first]).toEqual([[7, 1]]);
  expect([...second]).toEqual([[7, 2]]);
  expect(compare(first, second)).toBe('before');
});

it('becomes JSON and a clock again', () => {
  const clock = increment(increment(new Map(), 'ann'), 'ben');
  const text = JSON.stringify(Object.fromEntries(clock));
  const read = new Map(Object.entries(JSON.parse(text) as { readonly [name: string]: number }));
  expect(compare(read, clock)).toBe('equal');
});

it('orders what was merged after both sides', () => {
  const [ann, ben] = [increment(new Map(), 'ann'), increment(new Map(), 'ben')];
  expect(compare(ann, ben)).toBe('concurrent');
  expect(compare(merge(ann, ben), ann)).toBe('after');
});
