/**
 * The bulk engine of the swarm simulator: spreads one state by push-pull gossip among up to a million agents, which it
 * keeps in bit sets.
 *
 * `knew` has a bit for every agent that knew the state at the end of the previous round, and `knows` for every agent
 * that knows it now. At the end of a round, `knows` is copied to `knew`. So no agent passes the state on in the round
 * in which it learned it. A contact costs a draw and one random read of a bit. The bits of a million agents take 125 KB
 * and stay in the second-level cache, where a byte for each agent would not. 32 contacts are drawn and read before
 * anything is decided, so that the reads overlap. One XOR with the agents' own word then shows in which of them only
 * one side knew the state. Most contacts of most rounds need no more work.
 *
 * Decisions that the processor cannot predict are computed by arithmetic, not by branches: which of the two agents
 * receives the state, and whether it is new there. With branches, and bytes in place of bits, a run took twice as long.
 * `npm run bench swarm` measures it.
 *
 * `stamps[i]` is the round in which agent i learned the state. It is set once, and the hash of all stamps is the trace.
 */
import { blake3 } from '@noble/hashes/blake3.js';
import type { Level } from '#contracts/hierarchy.ts';
import type { AgentNumber, RoundReport } from '#contracts/swarm.ts';
import { bitOf, bitsBetween, bitsFor, lowestBit, setBit } from './bits.ts';
import { nextWord, peerAt, streamOf, type Drawing } from './draws.ts';
import { ROUNDS_MAX } from '../sizing/oracle.ts';
import { levelSpan } from '../telemetry/reports.ts';
import { noSwarmTelemetry, type SwarmTelemetry } from '../telemetry/signals.ts';

/** The stamp of an agent that has not learned the state. */
export const NEVER = 255;
/** The stamp of an agent that neither asks nor answers. */
export const SILENT = 254;

export interface BulkOptions extends Drawing {
  /** The agent that holds the state at first. */
  readonly source: AgentNumber;
  /** The agents that neither ask nor answer. The source must not be among them. */
  readonly silent: Uint32Array;
  /** The most rounds to play. `ROUNDS_MAX` is the limit even if this is greater. */
  readonly roundsMax: number;
  /** Checks that the state matches its id. It is called before each acceptance. */
  readonly verify?: () => boolean;
  readonly telemetry?: SwarmTelemetry;
}

export interface BulkRound extends RoundReport {
  /** The contacts in which the state is sent: one side had it, and the other lacked it and is not silent. */
  readonly transfers: number;
}

export interface BulkRun {
  /** Plays one round for each iteration. It ends when all correct agents know the state, or at the limit of rounds. */
  rounds(): Generator<BulkRound>;
  /** The number of agents that are not silent. */
  readonly correct: number;
  /** The round in which an agent learned the state; undefined if it has not learned it, or is silent. */
  learnedIn(agent: AgentNumber): number | undefined;
  /** The BLAKE3 hash of the rounds in which the agents learned the state, in 64 hex digits. */
  traceHash(): string;
}

/** The number of members that contact a peer in one level of the hierarchy. It is the same in every round. */
const callersIn = ({ members, groupStarts }: Level, stamps: Uint8Array): number => {
  let callers = 0;
  for (let group = 0; group + 1 < groupStarts.length; group++) {
    const [start, end] = [groupStarts[group]!, groupStarts[group + 1]!];
    if (end - start < 2) continue;
    for (let at = start; at < end; at++) {
      if (stamps[members ? members[at]! : at] !== SILENT) callers++;
    }
  }
  return callers;
};

/** Starts a run: round 0 has passed, and the source knows. */
export const bulkRun = (options: BulkOptions): BulkRun => {
  const {
    overlay,
    fanOut,
    seed,
    source,
    silent,
    roundsMax,
    verify,
    telemetry = noSwarmTelemetry,
  } = options;
  const { agents } = overlay;
  const stamps = new Uint8Array(agents).fill(NEVER);
  stamps[source] = 0;
  const [knew, knows, mute] = [bitsFor(agents), bitsFor(agents), bitsFor(agents)];
  for (const bits of [knew, knows]) setBit(bits, source);
  for (const agent of silent) {
    stamps[agent] = SILENT;
    setBit(mute, agent);
  }
  const peers = new Uint32Array(32);
  const correct = agents - silent.length;
  const levelContacts = overlay.levels.map((level) => fanOut * callersIn(level, stamps));
  const contacts = levelContacts.reduce((sum, each) => sum + each, 0);

  let round = 0;
  let word = 0;
  let informed = 1;
  let transfers = 0;

  /**
   * Passes the state from the one of the two agents that knew it to the other. An agent that receives it twice in a
   * round is counted once by arithmetic, and gets the same stamp again, so that no branch waits for that memory read.
   */
  const tell = (agent: AgentNumber, peer: AgentNumber): void => {
    const hearer = agent + (peer - agent) * bitOf(knew, agent);
    if (bitOf(mute, hearer) === 1) return;
    transfers++;
    if (verify && (bitOf(knows, hearer) === 1 || !verify())) return;
    informed += 1 - bitOf(knows, hearer);
    setBit(knows, hearer);
    stamps[hearer] = round;
  };

  /** Plays the contacts of a group of agents with consecutive numbers, one word of their bits at a time. */
  const sweepNeighbours = (start: number, end: number): void => {
    // These are copied to locals, because a variable of the closure is read again in every iteration of the loop.
    const [bits, called, others] = [knew, peers, end - start - 1];
    // The same holds for an imported function. With these three locals, a run takes 15 % less time.
    const next = nextWord;
    const peerOf = peerAt;
    const bitAt = bitOf;
    let drawn = word;
    for (let first = start; first < end;) {
      const last = Math.min(end, (first | 31) + 1);
      let peersKnew = 0;
      for (let agent = first; agent < last; agent++) {
        drawn = next(drawn);
        const peer = start + peerOf(drawn, agent - start, others);
        called[agent & 31] = peer;
        peersKnew |= bitAt(bits, peer) << agent;
      }
      let uneven = (bits[first >>> 5]! ^ peersKnew) & bitsBetween(first, last);
      for (; uneven !== 0; uneven &= uneven - 1) {
        const place = lowestBit(uneven);
        tell((first & ~31) + place, called[place]!);
      }
      first = last;
    }
    word = drawn;
  };

  /**
   * Plays the contacts of a group that is given as a list of members. That concerns about one agent in a hundred, so it
   * goes contact by contact.
   */
  const sweepMembers = (members: Uint32Array, start: number, end: number): void => {
    const others = end - start - 1;
    for (let at = start; at < end; at++) {
      word = nextWord(word);
      const [agent, peer] = [members[at]!, members[start + peerAt(word, at - start, others)]!];
      if (bitOf(knew, agent) !== bitOf(knew, peer)) tell(agent, peer);
    }
  };

  const sweepGroups = ({ members, groupStarts }: Level): void => {
    for (let group = 0; group + 1 < groupStarts.length; group++) {
      const [start, end] = [groupStarts[group]!, groupStarts[group + 1]!];
      if (end - start < 2) continue; // An agent that is alone has no peer to draw.
      for (let slot = 0; slot < fanOut; slot++) {
        if (members) sweepMembers(members, start, end);
        else sweepNeighbours(start, end);
      }
    }
  };

  const sweepLevel = (level: Level): void => {
    if (overlay.levels.length === 1) return sweepGroups(level);
    const number = overlay.levels.indexOf(level);
    const swept = levelSpan(telemetry, number);
    sweepGroups(level);
    telemetry.count('swarm_level_contacts_total', levelContacts[number]!, String(number));
    swept();
  };

  const isOver = (): boolean => informed === correct || round >= Math.min(roundsMax, ROUNDS_MAX);

  function* rounds(): Generator<BulkRound> {
    while (!isOver()) {
      round++;
      const played = telemetry.span('swarm.round', { round });
      word = streamOf(seed, round);
      transfers = 0;
      for (const level of overlay.levels) sweepLevel(level);
      knew.set(knows);
      played();
      yield { round, informed, contacts, transfers };
    }
  }

  return {
    rounds,
    correct,
    learnedIn: (agent) => (stamps[agent]! < SILENT ? stamps[agent] : undefined),
    traceHash: () => blake3(stamps).toHex(),
  };
};
