/**
 * What the tests that draw by lot begin with: always the same seed, so that a change is judged by what it
 * changed, not by the day's luck. A variable gives another: `PROPERTY_SEED=$RANDOM npm test`.
 */

/** The variables with the seeds of property tests, simulated clusters, and the moments at which a node is killed. */
type Variable = 'PROPERTY_SEED' | 'SIM_SEED' | 'KILL_SEED';

export const seedFrom = (variable: Variable): string => process.env[variable] ?? '1';
