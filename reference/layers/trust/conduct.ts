/**
 * Rates the _conduct_ of each peer: penalty points for what it has done on its connections to us, with exponential
 * decay.
 *
 * The points halve every ten minutes, whether or not the peer is connected, so reconnecting changes nothing. Valid
 * records reduce them too. A peer is blamed only for its own actions. An honest node verifies a record before it
 * forwards it, so a forged record counts against its sender. A duplicate, or a record with missing ancestors, does not.
 */
import { CONDUCTS_MAX, type Conduct, type Deed } from '#contracts/trust.ts';
import type { Did } from '#contracts/identifiers.ts';
import { createBoundedMap } from './bounded-map.ts';

export const CONDUCT_HALF_LIFE_MS = 600_000;
/** The most points that a peer can have. Points are whole numbers before decay, so that their sums are exact. */
const POINTS_MAX = 1_000;
/** Above the first limit, a peer is served as a lower trust class. Above the second, it is ignored. */
const POOR_ABOVE = 400;
const IGNORED_ABOVE = 800;

/**
 * The points for each kind of action. Five forgeries make the conduct poor, and after nine the peer is ignored. An
 * unsolicited response counts little, because a late response of an honest peer looks the same.
 */
const POINTS: { readonly [Each in Deed]: number } = {
  served: -2,
  forged: 100,
  malformed: 50,
  unsolicited: 5,
  spammed: 10,
  overdrew: 20,
};

/** A peer with fewer points is removed from the table. */
const FORGOTTEN_BELOW = 1;

interface Penalty {
  readonly points: number;
  readonly at: number;
}

const levelOf = (points: number): Conduct['level'] => {
  if (points > IGNORED_ABOVE) return 'ignored';
  return points > POOR_ABOVE ? 'poor' : 'good';
};

export const createConduct = () => {
  const penalties = createBoundedMap<Did, Penalty>(CONDUCTS_MAX);

  const pointsOf = (now: number, peer: Did): number => {
    const penalty = penalties.get(peer);
    if (!penalty) return 0;
    return penalty.points * 2 ** (-Math.max(0, now - penalty.at) / CONDUCT_HALF_LIFE_MS);
  };

  return {
    noted(now: number, peer: Did, deed: Deed): void {
      const points = Math.min(POINTS_MAX, pointsOf(now, peer) + POINTS[deed]);
      if (points < FORGOTTEN_BELOW) penalties.delete(peer);
      else penalties.set(peer, { points, at: now });
    },
    of(now: number, peer: Did): Conduct {
      const points = pointsOf(now, peer);
      return { value: 1 - points / POINTS_MAX, level: levelOf(points) };
    },
  };
};
