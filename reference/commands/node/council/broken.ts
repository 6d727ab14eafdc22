/** The advice of `node council status` when the stewards have made two certificates with the same number. */

/** The lines accuse nobody, because honest stewards can cause this state too. */
export const brokenLines = (number: number): readonly string[] => [
  `BROKEN: certificate ${number} exists twice, so the stewards can decide nothing more`,
  '  A restored backup or a reopened number can cause this, even if every steward is honest.',
  '  Members can still pay. But a payment may not count on nodes that kept the other certificate, so balances can differ.',
  '  To go on, stop paying, keep this directory, and found the cooperative anew:',
  '  1. Each member saves the payments: npm run node history file old.csv',
  '  2. Add them up, and agree on the balances.',
  '  3. Use "init network" and "join" in new directories. Move the balances with "council propose grant" and "pay".',
  '  All steps: "Found the cooperative anew" in the manual, which "npm run lab read" opens',
];
