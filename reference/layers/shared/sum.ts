/** Adds numbers from left to right. The sum of no numbers is 0. */
export const sum = (numbers: readonly number[]): number =>
  numbers.reduce((total, each) => total + each, 0);
