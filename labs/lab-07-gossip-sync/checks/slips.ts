/**
 * Declares the functions of the learner's `clock.ts` in lab 07 (gossip sync) as replaceable. If one of them has a slip
 * (a small mistake), the later checks use the reference's function in its place.
 */
import type { Parts, Replaceable } from '#checkpoint';
import type { VectorClock, VectorClocks } from '#contracts/clock.ts';
import type { Did } from '#contracts/identifiers.ts';

const [ANN, BEN] = ['ann' as Did, 'ben' as Did];

export const clocksOf = (parts: Parts): VectorClocks => parts['clock'] as unknown as VectorClocks;

const vector = (ann: number, ben: number): VectorClock => new Map().set(ANN, ann).set(BEN, ben);

const counts = (clock: VectorClock, ann: number, ben: number): boolean =>
  clock.get(ANN) === ann && clock.get(BEN) === ben;

export const MERGE: Replaceable = {
  file: 'clock.ts',
  symbols: ['merge'],
  checks: ['07.1'],
  hasTheIdea: (parts) => counts(clocksOf(parts).merge(vector(5, 2), vector(3, 7)), 5, 7),
};

const COMPARE: Replaceable = {
  file: 'clock.ts',
  symbols: ['compare'],
  checks: ['07.2'],
  hasTheIdea(parts) {
    const { compare } = clocksOf(parts);
    return compare(vector(2, 3), vector(5, 7)) !== compare(vector(5, 7), vector(2, 3));
  },
};

const OF_RECORD: Replaceable = {
  file: 'clock.ts',
  symbols: ['ofRecord'],
  checks: ['07.3'],
  hasTheIdea: (parts) =>
    clocksOf(parts)
      .ofRecord(ANN, 5, [vector(4, 7)])
      .get(ANN) === 5,
};

export const CLOCKS: readonly Replaceable[] = [MERGE, COMPARE, OF_RECORD];
