/** The price of 05.8 tells a version vector from the ways whose cost grows with the history. */
import { expect, it } from 'vitest';
import type { Past } from '#given/lab-05-mini-ledger';
import { goalOf, priceOf, REFERENCE_PRICE } from '#labs/lab-05-mini-ledger/checks/price.ts';
import { createPast as reference } from '#labs/lab-05-mini-ledger/reference/past.ts';
import { createPast as walk } from '#solutions/lab-05-mini-ledger/past.ts';
import { createPast as vector } from '#solutions/lab-05-mini-ledger/wheats/clocks/past.ts';
import { createPast as sets } from '#solutions/lab-05-mini-ledger/wheats/sets/past.ts';

/** It reads each entry once, so only its memory shows the walk. */
const walkOverCopies = (): Past => {
  const past = walk();
  return { ...past, keep: (entry, counts) => past.keep(structuredClone(entry), counts) };
};

it.each([
  ['a version vector', true, vector],
  ['a walk', false, walk],
  ['a walk over copies', false, walkOverCopies],
  ['a set of ancestors for each entry', false, sets],
])('%s meets the goal: %s', (_, isMet, createPast) => {
  expect(goalOf(priceOf(createPast))).toMatchObject({ isMet });
});

it('shows the price that the reference has', () => {
  expect(priceOf(reference)).toEqual(REFERENCE_PRICE);
});
