/**
 * A variant is a slow system test that repeats the wiring of another one with other data: another lab, mutant or seed.
 * `npm run test:system` and `.ci/run full` run all of them. Without that word, `.ci/run` counts them as skipped.
 */
import { it, TestRunner } from 'vitest';

/** The options of a test or a suite that is a variant. */
export const VARIANT = { tags: ['variant'] };

/** Whether this run has the variants. It is for work that several tests share. */
export const runsVariants = (): boolean => TestRunner.matchesTags(VARIANT.tags);

/** The options for one of several like tests or suites. */
export const variantUnless = (isInSample: boolean) => (isInSample ? {} : VARIANT);

/** Like `it.each`, but the rows outside of the sample are variants. By default, the sample is the first row. */
export const itSampled =
  <Row>(rows: readonly Row[], isInSample = (_row: Row, index: number): boolean => index === 0) =>
  (name: string, test: (...row) => unknown): void => {
    if (rows.length > 0 && !rows.some(isInSample))
      throw new Error(`The sample of "${name}" is empty.`);
    for (const [index, row] of rows.entries()) {
      // oxlint-disable-next-line vitest/expect-expect, vitest/valid-title -- both come from the caller
      it.each([row])(name, variantUnless(isInSample(row, index)), test);
    }
  };
