/**
 * Predicts how many rounds push-pull gossip takes in a swarm, without running it. Tests of the engines use this as
 * their oracle.
 *
 * It is a mean-field approximation of the model in the contract: what is true of the average agent is taken to be true
 * of all. Randomness still matters at the beginning and at the end of a run, where the outcome depends on few agents.
 * Without silent agents, and with a hundred agents or more, it moves no run by more than two rounds. Of 150 000 runs
 * with ten agents, 69 were three rounds late and one was four.
 *
 * Silent agents add a tail with the same distribution at both ends. The writer stays alone for a round if all its calls
 * reach silent agents and nobody calls it. The last uninformed agent stays uninformed for the same reason
 * (`idleChance`, q: 0.30 with half of the agents silent and fan-out 1, 0.17 with a third). Each of the two waits is
 * geometric in q, so a run is more than x rounds late with a probability on the order of x q^(x - 1). In 138 500 runs,
 * the measured factor in front of that term was 0.05 to 0.25, wherever ten or more runs were that late. No run was more
 * than two rounds early at each end. An engine that is faster still is wrong: most likely it lets a rumor travel
 * several hops in one round.
 */

/** A swarm as the oracle sees it. */
export interface Spreading {
  readonly agents: number;
  readonly fanOut: number;
  /** The share of all agents that neither answer nor send. It must be below 1. */
  readonly silentShare: number;
}

/** The most rounds of a run. The bulk engine stores the number of a round in a byte. */
export const ROUNDS_MAX = 250;

/** The rounds by which randomness may move a run at either of its ends, apart from the tail that silent agents add. */
export const ORACLE_ROUNDS_OFF_MAX = 2;

/** With fewer agents than this, the random beginning and the random end of a run overlap. */
const AGENTS_FEW = 100;

/** The prediction ends when the expected number of uninformed correct agents has fallen to this. */
const LEFT_MAX = 0.5;

/**
 * The informed share of the correct agents at the end of every round, until half an agent of
 * them is left. An agent stays uninformed if none of its calls reaches somebody informed, and no informed
 * one calls it.
 */
export const expectedShares = ({ agents, fanOut, silentShare }: Spreading): readonly number[] => {
  const correct = (1 - silentShare) * agents;
  const others = agents - 1;
  const shares: number[] = [];
  let informed = 1 / correct;
  while ((1 - informed) * correct > LEFT_MAX && shares.length < ROUNDS_MAX) {
    const callFails = 1 - ((1 - silentShare) * informed * agents) / others;
    const isNotCalled = (1 - 1 / others) ** (fanOut * informed * correct);
    informed = 1 - (1 - informed) * Math.max(0, callFails) ** fanOut * isNotCalled;
    shares.push(informed);
  }
  return shares;
};

/** Rounds until every correct agent is informed. */
export const expectedRounds = (spreading: Spreading): number => expectedShares(spreading).length;

/**
 * A closed formula for the rounds without silent agents (Karp et al., 2000, for fan-out 1). Rounded, it is within one
 * round of `expectedRounds`.
 */
export const closedFormRounds = (agents: number, fanOut: number): number =>
  Math.log(agents) / Math.log(2 * fanOut + 1) + Math.log(Math.log(agents)) / Math.log(fanOut + 1);

/**
 * The probability that the last uninformed agent stays uninformed for a round. The writer stays alone with the same
 * one.
 */
export const idleChance = ({ agents, fanOut, silentShare }: Spreading): number => {
  const others = agents - 1;
  const reachesSilent = (silentShare * agents) / others;
  const isNotCalled = (1 - 1 / others) ** ((1 - silentShare) * agents - 1);
  return (reachesSilent * isNotCalled) ** fanOut;
};

/** An upper bound for the probability that a run with silent agents is more than `rounds` later than predicted. */
export const lateChance = (spreading: Spreading, rounds: number): number =>
  Math.min(1, rounds * idleChance(spreading) ** (rounds - 1));

/** Of a million runs among silent agents, fewer than one is cut short. */
const CUT_SHORT_CHANCE = 1e-6;

/** The number of rounds after which to stop. It is needed because no agent can see that all the others are informed. */
export const roundBudget = (spreading: Spreading): number => {
  const expected = expectedRounds(spreading);
  let late = ORACLE_ROUNDS_OFF_MAX * (spreading.agents < AGENTS_FEW ? 2 : 1);
  while (expected + late < ROUNDS_MAX && lateChance(spreading, late) > CUT_SHORT_CHANCE) late++;
  return Math.min(ROUNDS_MAX, expected + late);
};
