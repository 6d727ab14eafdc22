/** How to recognise the seed of a student in a class. The grader needs this on every host, so it imports nothing. */

/** The number of digits in a student's seed. A seed that a learner's computer draws has 12. */
export const CLASS_SEED_DIGITS = 16;

/** Whether a seed of questions follows from a class and a name. */
export const isOfClass = (ownSeed: string): boolean =>
  ownSeed.length === CLASS_SEED_DIGITS && /^[0-9a-f]+$/.test(ownSeed);
