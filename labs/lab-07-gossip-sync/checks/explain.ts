/** 07.13: for each of two faults a schedule that harms nodes with this fault, and no others. */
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
