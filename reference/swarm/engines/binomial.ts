/** Draws the number of successes among many independent trials, without a draw for each trial. */

/** Trials for one draw. With more, `0.5 ** trials` comes too near to the smallest floating-point number. */
const BATCH = 1_000;

/**
 * Subtracts the chances of 0, 1, 2, ... successes from `uniform`, and stops at the first that is larger
 * than the rest. So each number of successes is the result with exactly its chance.
 */
const successesAt = (uniform: number, trials: number, chance: number): number => {
  const odds = chance / (1 - chance);
  let chanceOfExactly = (1 - chance) ** trials;
  let rest = uniform;
  let successes = 0;
  while (rest >= chanceOfExactly && successes < trials) {
    rest -= chanceOfExactly;
    chanceOfExactly *= (odds * (trials - successes)) / (successes + 1);
    successes++;
  }
  return successes;
};

/** How many of the trials succeed, each with this chance. `uniform` draws a number from 0 to below 1. */
export const binomial = (trials: number, chance: number, uniform: () => number): number => {
  if (chance > 0.5) return trials - binomial(trials, 1 - chance, uniform);
  let successes = 0;
  for (let left = trials; left > 0; left -= BATCH) {
    successes += successesAt(uniform(), Math.min(left, BATCH), chance);
  }
  return successes;
};
