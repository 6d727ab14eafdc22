/** One piece of work at a time: of those who wait, only the newest is served. */
import { expect, it } from 'vitest';
import { createLatest, REPLACED } from '#labs/harness/play/latest.ts';
import { later } from './later.ts';

/** Work that ends when it is told to. */
const work = (name: string, begun: string[]) => {
  const { promise, resolve } = later<string>();
  return {
    start: () => {
      begun.push(name);
      return promise;
    },
    end: () => resolve(name),
  };
};

it('does the newest of those who wait, after what is being done', async () => {
  const begun: string[] = [];
  const [first, second, third] = ['first', 'second', 'third'].map((name) => work(name, begun));
  const run = createLatest();
  const answers = [first!, second!, third!].map(({ start }) => run(start));
  expect(begun).toEqual(['first']);
  expect(await answers[1]).toBe(REPLACED);
  first!.end();
  expect(await answers[0]).toBe('first');
  third!.end();
  expect(await answers[2]).toBe('third');
  expect(begun).toEqual(['first', 'third']);
});

it('goes on after work that failed', async () => {
  const run = createLatest();
  const failing = run(() => Promise.reject(new Error('broken')));
  const next = run(() => Promise.resolve('next'));
  await expect(failing).rejects.toThrow('broken');
  expect(await next).toBe('next');
  expect(await run(() => Promise.resolve('last'))).toBe('last');
});
