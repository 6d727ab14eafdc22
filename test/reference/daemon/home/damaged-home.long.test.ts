/** Every byte of the store of a real home is changed: some thousand openings, of about 60 ms each. */
import { expect, it } from 'vitest';
import { changeBytes } from './damaged-home.ts';

it.each(['.log', '.ldb'])(
  'each changed byte in a file %s is reported, or costs nothing',
  { timeout: 3_600_000 },
  async (ending) => {
    expect(await changeBytes(ending, Infinity)).toEqual([]);
  },
);
