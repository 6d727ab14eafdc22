/**
 * Lists the learner's functions that `levels` calls in lab 13 (hierarchical swarm). If one has a slip (a small
 * mistake), the reference's function replaces it in the checks of whole swarms, so that the slip costs points only
 * once.
 */
import type { Replaceable } from '#checkpoint';
import { rankBy } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { agentsFrom } from './groups.ts';

const MEMBERS = agentsFrom(1_000, 100);

export const GROUPS: Replaceable = {
  file: 'overlay.ts',
  symbols: ['groups'],
  checks: ['13.1', '13.7'],
  hasTheIdea(parts) {
    const made = functionsOf(parts).groups([...MEMBERS], 10);
    const placed = MEMBERS.filter((agent) => made.some((group) => group.includes(agent)));
    return Math.abs(made.length - 10) <= 2 && placed.length >= 90;
  },
};

export const AMBASSADORS: Replaceable = {
  file: 'overlay.ts',
  symbols: ['ambassadors'],
  checks: ['13.2'],
  hasTheIdea(parts) {
    const chosen = functionsOf(parts).ambassadors([...MEMBERS], 20, rankBy(1));
    return Math.abs(chosen.length - 20) <= 10 && chosen.every((agent) => MEMBERS.includes(agent));
  },
};
