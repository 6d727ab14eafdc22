/** Each version has enough different pages for the largest exam. */
import { expect, test } from 'vitest';
import { drawPages, SHEETS_MAX } from '#labs/harness/class/exam/draw.ts';
import { SCHEMA_1, SCHEMA_2 } from '#labs/harness/class/exam/files.ts';
import { examLabs } from './paper.ts';

test.each([...(await examLabs(SCHEMA_1)), ...(await examLabs(SCHEMA_2))])(
  '$name has a different page for each sheet of the largest exam',
  { timeout: 600_000 },
  (lab) => {
    const pages = drawPages('large', lab, SHEETS_MAX);
    expect(new Set(pages.map((page) => JSON.stringify(page.map(({ input }) => input)))).size).toBe(
      SHEETS_MAX,
    );
  },
);
