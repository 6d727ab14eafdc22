/** The plain ledger is the oracle of the incremental one: the two share no code, and have the same rule for forks. */
import { readdirSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { create } from '#reference/layers/ledger/ledger.ts';
import { forksIn, standing } from '#reference/layers/ledger/plain/fork-rule.ts';
import {
  build,
  deliver,
  deliveryOf,
  genesis,
  movesOf,
  type Move,
} from '#test/support/histories.ts';
import { textOf } from '#test/support/text.ts';

const LENGTH = 30;

/** The paths that the files of a folder import, except for contracts and files of the same folder. */
const outsideImportsOf = (folder: string): readonly string[] =>
  readdirSync(new URL(`../../../../${folder}`, import.meta.url))
    .filter((name) => name.endsWith('.ts'))
    .flatMap((name) => [...textOf(`${folder}/${name}`).matchAll(/ from '(.+)';$/gm)])
    .map(([, path]) => path!)
    .filter((path) => !/^(#contracts|\.)\/[\w-]+\.ts$/.test(path));

test('neither ledger imports code of the other, so a mistake cannot be in both by an import', () => {
  expect(outsideImportsOf('reference/layers/ledger/plain')).toEqual([]);
  const ofIncremental = outsideImportsOf('reference/layers/ledger');
  expect(ofIncremental).not.toEqual([]);
  expect(ofIncremental.filter((path) => path.includes('plain'))).toEqual([]);
});

/** Two authors, who often continue an earlier entry instead of their last one. */
const forking = (move: Move): Move => ({
  ...move,
  author: move.author % 2,
  back: move.back ?? (move.amount % 3 === 0 ? move.amount % 7 : undefined),
});

test('the frontiers of the incremental ledger give the answer of `standing`, in any order of arrival', async () => {
  let forks = 0;
  const agree = fc.property(movesOf(LENGTH), deliveryOf(LENGTH, false), (moves, delivery) => {
    const records = deliver(build(moves.map(forking)), delivery);
    const ledger = create({ genesis });
    for (const record of records) ledger.add(record);
    const distinct = [...new Map(records.map((record) => [record.id, record])).values()];
    const linked = distinct.filter(({ id }) => (ledger.standing(id) ?? 'unlinked') !== 'unlinked');
    const stands = linked.map(({ id }) => id).filter((id) => ledger.standing(id) === 'stands');
    expect(new Set(stands)).toEqual(standing(linked));
    forks += forksIn(linked).length;
  });
  await fc.assert(agree, { numRuns: 200 });
  expect(forks).toBeGreaterThan(0);
});
