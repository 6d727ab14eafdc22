/**
 * Chooses the kinds and probabilities of faults for one run in the search of `explore`. Most runs leave several kinds
 * out (_swarm testing_, Groce and others, ISSTA 2012), because a run with all of them at once makes too little progress
 * to reach a bug.
 */
import { pickFrom, type Chance } from '../chance.ts';
import type { Member } from '../member.ts';
import type { Step } from '../steps.ts';
import type { World } from '../world.ts';

/** The first runs of a search have no fault, so a plain bug is shown without one. */
const FAULTLESS_RUNS = 5;
/** Most of the first runs are tiny: in a long one, a later request repairs what an earlier one has left undone. */
const TINY_RUNS = 100;

/** A share is a probability. A weight counts against the other weights when no message is delivered. */
export interface Tactics {
  readonly isFaultless: boolean;
  /** How many choices the scheduler makes before the faults end. */
  readonly length: number;
  /** The steps that set the clocks. */
  readonly clocks: readonly Step[];
  /** The nodes that are down in the end. */
  readonly dying: readonly Member[];

  /** The probability that something else happens although a message could arrive. */
  readonly overlapShare: number;
  readonly loseShare: number;
  readonly copyShare: number;
  /** The probability that a new message is held back. */
  readonly holdShare: number;
  /** The probability that a broadcast is interrupted: only one message gets through, or its sender is cut off. */
  readonly cutShare: number;
  /** The probability that the newest messages go first and late ones are held, so that a bare quorum ends a phase. */
  readonly newestShare: number;
  /** Whether a partition loses messages. Otherwise it holds them back. */
  readonly isLossy: boolean;

  /** The probability that the node crashes after a turn. */
  readonly crashShareOf: (member: Member) => number;
  /** The probability of a crash before a store that follows a send or an answer. The node then forgets its promise. */
  readonly beforeStoreShare: number;
  /** The probability of a crash between two sends. `anywhereShare` is that between any other two actions. */
  readonly inBroadcastShare: number;
  readonly anywhereShare: number;
  /** The probability that a crashed node does not restart at once. */
  readonly downShare: number;

  /** The probability that two users make requests at the same moment. */
  readonly burstShare: number;
  /** Users wait while their node has this many open requests. */
  readonly openRequestsMax: number;

  /** The probability that time leaps past all timeouts. */
  readonly leapShare: number;
  readonly waitWeight: number;
  readonly releaseWeight: number;
  readonly partitionWeight: number;
}

const clocksOf = (world: World, chance: Chance): Step[] => {
  const { drift = 0 } = world.subject.protocol;
  if ((!world.allows('skew') && drift === 0) || chance() < 0.5) return [];
  return world.nodes.members.map(({ name }) => ({
    verb: 'clock',
    node: name,
    aheadMs: world.allows('skew') ? pickFrom(chance, [0, 1_000, 60_000]) : 0,
    rate: pickFrom(chance, [1 - drift, 1 + drift]),
  }));
};

const dyingOf = (world: World, chance: Chance): Member[] =>
  Object.values(world.subject.protocol.roles).flatMap(({ names, mayDie = 0 }) => {
    if (mayDie === 0 || chance() >= (world.allows('crash') ? 0.3 : 0.7)) return [];
    const chosen = new Set(Array.from({ length: mayDie }, () => pickFrom(chance, names)));
    return [...chosen].map((name) => world.nodes.named(name)!);
  });

export const drawTactics = (world: World, chance: Chance, run: number): Tactics => {
  const isFaultless = run < FAULTLESS_RUNS;
  const oneOf = (...choices: number[]): number => pickFrom(chance, choices);
  /**
   * Picks one of the choices. Returns 0 in a faultless run, and for a fault that the protocol does not claim to
   * survive.
   */
  const trouble = (isAllowed: boolean, ...choices: number[]): number =>
    isAllowed && !isFaultless ? oneOf(...choices) : 0;

  const dying = isFaultless ? [] : dyingOf(world, chance);
  const canCrash = world.allows('crash') || dying.length > 0;
  const crashShare = trouble(canCrash, 0, 0, 0, 0.03, 0.15);
  const victim = pickFrom(chance, world.nodes.members);
  // Crashes hit any node, one node, one role, or only nodes without an open request, so that requests still finish.
  const aims: readonly ((member: Member) => number)[] = [
    () => 1,
    (member) => Number(member === victim),
    ({ role }) => Number(role === victim.role),
    ({ open }) => (open.length > 0 ? 0 : 6),
  ];
  const aim = aims[oneOf(0, 0, 1, 2, 3, 3)]!;
  const isTiny = run < TINY_RUNS && run % 4 > 0;
  return {
    isFaultless,
    length: isTiny ? 1 + (run % 7) : isFaultless ? 150 : oneOf(30, 30, 60, 60, 120, 120, 250),
    clocks: isFaultless ? [] : clocksOf(world, chance),
    dying,
    overlapShare: trouble(true, 0, 0, 0.03, 0.1, 0.3),
    loseShare: trouble(world.allows('lose'), 0, 0, 0, 0, 0.05, 0.3),
    copyShare: trouble(world.allows('duplicate'), 0, 0, 0.03, 0.2),
    holdShare: trouble(true, 0, 0.1, 0.25, 0.4),
    cutShare: trouble(true, 0, 0.1, 0.3),
    newestShare: trouble(true, 0, 0.8, 1),
    isLossy: trouble(world.allows('lose'), 1, 1, 0, 0, 0) > 0,
    crashShareOf: (member) => crashShare * aim(member),
    beforeStoreShare: trouble(canCrash, 0, 0.2, 0.7),
    inBroadcastShare: trouble(canCrash, 0, 0.3),
    anywhereShare: canCrash && !isFaultless && chance() < 0.1 ? 0.2 : 0,
    downShare: oneOf(0, 0, 0, 0.5),
    burstShare: trouble(true, 0, 0, 0.7),
    openRequestsMax: oneOf(1, 1, 2, 3, Infinity),
    leapShare: trouble(true, 0, 0, 0, 0.3),
    waitWeight: isFaultless ? 1 : oneOf(0.02, 0.1, 0.1, 0.5, 3),
    releaseWeight: oneOf(0.05, 0.3, 1),
    partitionWeight: trouble(true, 0, 0, 0.05, 0.5),
  };
};
