/** The names of a learner's own tests. No such file is graded, compared or reset. */

/** The test that comes with a stub. A lab need not have one. */
export const EXAMPLE_TEST = 'example.test.ts';

export const isTestFile = (name: string): boolean => name.endsWith('.test.ts');
