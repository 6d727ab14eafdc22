/**
 * Question 07.13 of lab 07 (gossip sync): for each of two faults, the learner writes a schedule that harms nodes with
 * this fault, but neither correct nodes nor those with the other fault.
 */
import type { Check } from '#checkpoint';
import { explaining } from '#labs/harness/gossip-world/explaining.ts';
import { FAULTS } from './faults.ts';

export const explainCheck: Check = explaining({
  id: '07.13',
  law: 'You can show in five steps what a wrong node gets wrong',
  points: 7,
  faults: {
    'counts-over-holes': FAULTS['counts-over-holes'],
    'drops-what-waits': FAULTS['drops-what-waits'],
  },
  stepsMax: 5,
});
