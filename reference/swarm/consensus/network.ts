/**
 * The simulated network of a consensus run in the swarm: a message ("parcel") arrives at the end of the round in which
 * it is sent, or later, or never.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import { chanceOf, SLOW_ROUNDS, type Faults } from './faults.ts';

export interface ConsensusNetwork<Parcel> {
  begin(round: number): void;
  /** Returns the round in which the parcel arrives, or undefined if it is lost. A silent agent gets no parcel. */
  send(from: AgentNumber, to: AgentNumber, parcel: Parcel | undefined): number | undefined;
  /** Takes the parcels that arrive in this round. */
  arrivals(): Iterable<Parcel>;
  /** Drops every parcel in flight, and cuts the agent off until `calmRound`. Returns the number of lost parcels. */
  isolate(agent: AgentNumber): number;
}

export const createNetwork = <Parcel>(faults: Faults, seed: number): ConsensusNetwork<Parcel> => {
  const { loss, delayRounds, partitions, calmRound } = faults;
  const chance = chanceOf(seed, 'network');
  const slow = new Set(faults.slow);
  const inFlight = new Map<number, Parcel[]>();
  const cuts = partitions.map((cut) => ({ ...cut, apart: new Set(cut.apart) }));
  let [now, arrived] = [0, 0];

  const isCut = (sender: AgentNumber, receiver: AgentNumber): boolean =>
    cuts.some(
      ({ from, until, apart }) =>
        from <= now && now < until && apart.has(sender) !== apart.has(receiver),
    );

  return {
    begin(round) {
      inFlight.delete(now);
      [now, arrived] = [round, 0];
    },
    send(from, to, parcel) {
      let arrival = now + (slow.has(from) ? SLOW_ROUNDS : 0);
      if (now < calmRound) {
        if (isCut(from, to) || chance() < loss) return undefined;
        arrival += Math.floor(chance() * (delayRounds + 1));
      }
      if (parcel === undefined) return arrival;
      const parcels = inFlight.get(arrival);
      if (parcels) parcels.push(parcel);
      else inFlight.set(arrival, [parcel]);
      return arrival;
    },
    *arrivals() {
      while (arrived < (inFlight.get(now)?.length ?? 0)) yield inFlight.get(now)![arrived++]!;
    },
    isolate(agent) {
      const lost = [...inFlight.values()].reduce((sum, { length }) => sum + length, -arrived);
      inFlight.clear();
      cuts.push({ from: now, until: calmRound, apart: new Set([agent]) });
      return lost;
    },
  };
};
