/** What a program finds in a data directory. The tests compare that with what the release found there. */
import { createHash } from 'node:crypto';
import { expect } from 'vitest';
import { inProcess, resultOf } from '#test/support/command.ts';

/** The record of one data directory. */
export interface HomeAnswers {
  /** The result of each command that the release answered there, by its words. */
  readonly results: { readonly [question: string]: unknown };
  /** The text of `export`: its length and its hash. */
  readonly exported: { readonly length: number; readonly sha256: string };
}

/** The record of each data directory of an archive, by its path below the archive's folder. */
export type RecordedHomes = { readonly [path: string]: HomeAnswers };

export const MEMBERS = ['alice', 'bob', 'charlie'];

/** What a program answered, without the sentences in it: those may be written better. */
export const factsOf = (answer: unknown) =>
  JSON.parse(JSON.stringify(answer), (name, value: unknown) =>
    name === 'reason' || name === 'gist' ? undefined : value,
  );

export const summaryOfExport = (text: string): HomeAnswers['exported'] => ({
  length: text.length,
  sha256: createHash('sha256').update(text).digest('hex'),
});

/** Expects that the node which runs in `home` has everything that the release found there. */
export const expectAnswers = async (home: string, recorded: HomeAnswers): Promise<void> => {
  expect(recorded.results).toHaveProperty('balances');
  for (const [question, result] of Object.entries(recorded.results)) {
    const then = factsOf(result);
    const now = factsOf(resultOf(await inProcess(...question.split(' '), 'json', 'data', home)));
    if (question === 'disputes') {
      // The first releases called a dispute open although its filer had given everything back.
      for (const [at, { gave, givenBack }] of now.entries()) {
        if (Number(gave) > 0 && givenBack === gave) then[at].state = 'settled';
      }
    }
    if (question === 'topics') {
      // A topic that was public is for members, and a local one names its only reader.
      for (const topic of then.filter(({ access }) => access === 'public')) {
        topic.access = topic.scope === 'local' ? 'this node' : 'members';
      }
    }
    if (question === 'council status') {
      // These fields were about stewards who cannot order.
      delete then.suspended;
      delete then.ordering?.earlier;
      delete then.ordering?.withoutWithdrawals;
    }
    expect({ question, answer: now }).toMatchObject({ question, answer: then });
  }
  // The export of the first release lacks the council's records, which stand before those of the ledger.
  const { out } = await inProcess('export', 'data', home);
  expect(summaryOfExport(out.slice(-recorded.exported.length))).toEqual(recorded.exported);
};
