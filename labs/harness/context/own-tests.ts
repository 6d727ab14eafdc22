/** The names of a learner's own tests. No such file is graded, compared or reset. */

/** The test that comes with a stub. A lab need not have one. */
export const EXAMPLE_TEST = 'example.test.ts';

/** The names that vitest runs by default, such as `NAME.test.ts`, `NAME.spec.ts` and `NAME.test.js`. */
export const isTestFile = (name: string): boolean => /\.(?:test|spec)\.[cm]?[jt]sx?$/.test(name);
