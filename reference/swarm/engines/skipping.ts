/**
 * The skipping engine: the flat swarm of the bulk engine, without the contacts that change nothing.
 *
 * An agent is waiting if it is neither informed nor silent. A contact between an informed agent and a
 * waiting agent is a transfer. Of 16 million contacts among a million agents, 1.3 million are transfers.
 * This engine plays only the transfers, in a sixth of the time. Every run has the same chance as in the
 * bulk engine. A round has three steps:
 *
 * 1. How many transfers? Every call draws one of the `agents - 1` others, independently of all other
 *    calls. So a call of a waiting agent is a transfer (a pull) with the chance `informed / (agents - 1)`.
 *    A call of an informed agent is a transfer (a push) with the chance `waiting / (agents - 1)`. The
 *    numbers of pulls and of pushes are therefore binomial, and are drawn as such.
 * 2. How many agents do they reach? `missed` counts the waiting agents without a transfer in this round.
 *    A push goes to any waiting agent, so it reaches a missed agent with the chance `missed / waiting`.
 *    No agent pulls twice with one call, so for a pull the chance is `missed / (waiting - earlier pulls)`.
 *    Steps 1 and 2 are played `fanOut` times: each time, every agent makes one call.
 * 3. Which agents? The chances are the same for all waiting agents. So all sets of that many waiting
 *    agents are equally likely, and the engine draws one of these sets.
 *
 * `informed` and `waiting` change only in step 3, so no agent passes on in a round what it learned in
 * that round. In groups, the chances differ from agent to agent, so this engine has no groups. It uses
 * its random numbers differently from the bulk engine, so the same seed gives another run.
 */
import { blake3 } from '@noble/hashes/blake3.js';
import { ROUNDS_MAX } from '../sizing/oracle.ts';
import { noSwarmTelemetry } from '../telemetry/signals.ts';
import { binomial } from './binomial.ts';
import { bitOf, bitsBetween, bitsFor, flipBit, lowestBit } from './bits.ts';
import { NEVER, SILENT, type BulkOptions, type BulkRound, type BulkRun } from './bulk.ts';
import { nextWord, streamOf } from './draws.ts';

/** The options of the bulk engine, for a swarm without groups. */
export interface SkippingOptions extends Omit<BulkOptions, 'overlay'> {
  readonly agents: number;
}

/** The random numbers of a round. Loops copy `word` to a variable, which halves the time of a run. */
interface Stream {
  word: number;
}

/** Draws a number between 0 and 1. */
const uniform = (stream: Stream): number => {
  stream.word = nextWord(stream.word);
  return (stream.word >>> 0) / 2 ** 32;
};

/** Makes a whole number from 0 to `count - 1` of a random word. */
const below = (word: number, count: number): number => ((word >>> 0) * (count / 2 ** 32)) | 0;

/** Step 2: how many of `missed` agents are still missed after these transfers among `waiting` agents. */
const missedAfter = (
  stream: Stream,
  kind: 'pulls' | 'pushes',
  transfers: number,
  waiting: number,
  missed: number,
): number => {
  const leavesPool = kind === 'pulls' ? 1 : 0;
  let { word } = stream;
  let left = missed;
  for (let done = 0, pool = waiting; done < transfers; done++, pool -= leavesPool) {
    word = nextWord(word);
    // The sign bit of the difference is 1 if the drawn number is below `left`. This needs no branch.
    left -= (below(word, pool) - left) >>> 31;
  }
  stream.word = word;
  return left;
};

/** Steps 1 and 2: the transfers of a round, and the number of agents that they reach. */
const drawTransfers = (
  stream: Stream,
  { agents, fanOut }: SkippingOptions,
  informed: number,
  waiting: number,
): { readonly transfers: number; readonly reached: number } => {
  let missed = waiting;
  let transfers = 0;
  for (let call = 0; call < fanOut; call++) {
    const pulls = binomial(waiting, informed / (agents - 1), () => uniform(stream));
    const pushes = binomial(informed, waiting / (agents - 1), () => uniform(stream));
    missed = missedAfter(stream, 'pulls', pulls, waiting, missed);
    missed = missedAfter(stream, 'pushes', pushes, waiting, missed);
    transfers += pulls + pushes;
  }
  return { transfers, reached: waiting - missed };
};

/** Takes `count` random agents out of a set. A drawn agent that is not in the set does not count. */
const takeOut = (stream: Stream, set: Int32Array, agents: number, count: number): void => {
  let { word } = stream;
  for (let left = count; left > 0;) {
    word = nextWord(word);
    const agent = below(word, agents);
    const bit = bitOf(set, agent);
    set[agent >>> 5]! ^= bit << agent;
    left -= bit;
  }
  stream.word = word;
};

/** Each of the reached agents verifies the state. Gives the number of those that accept it. */
const acceptedOf = (reached: number, verify: () => boolean): number => {
  let accepted = 0;
  for (let agent = 0; agent < reached; agent++) if (verify()) accepted++;
  return accepted;
};

/** Starts a run: round 0 has passed, and the source is informed. */
export const skippingRun = (options: SkippingOptions): BulkRun => {
  const {
    agents,
    fanOut,
    seed,
    source,
    silent,
    roundsMax,
    verify,
    telemetry = noSwarmTelemetry,
  } = options;
  const correct = agents - silent.length;
  const stamps = new Uint8Array(agents).fill(NEVER);
  const waitingSet = bitsFor(agents).fill(-1);
  waitingSet[waitingSet.length - 1] = bitsBetween(0, agents);
  stamps[source] = 0;
  flipBit(waitingSet, source);
  for (const agent of silent) {
    stamps[agent] = SILENT;
    flipBit(waitingSet, agent);
  }
  const undrawn = bitsFor(agents);
  let waiting = correct - 1;
  let round = 0;

  /** Step 3. It draws the learners, or the agents that go on waiting if these are fewer. */
  const inform = (stream: Stream, learners: number): void => {
    const drawsLearners = learners <= waiting / 2;
    undrawn.set(waitingSet);
    takeOut(stream, undrawn, agents, drawsLearners ? learners : waiting - learners);
    for (let index = 0; index < waitingSet.length; index++) {
      let bits = drawsLearners ? waitingSet[index]! ^ undrawn[index]! : undrawn[index]!;
      waitingSet[index]! ^= bits;
      for (; bits !== 0; bits &= bits - 1) stamps[32 * index + lowestBit(bits)] = round;
    }
    waiting -= learners;
  };

  const isOver = (): boolean => waiting === 0 || round >= Math.min(roundsMax, ROUNDS_MAX);

  function* rounds(): Generator<BulkRound> {
    while (!isOver()) {
      round++;
      const played = telemetry.span('swarm.round', { round });
      const stream = { word: streamOf(seed, round) };
      const { transfers, reached } = drawTransfers(stream, options, correct - waiting, waiting);
      inform(stream, verify ? acceptedOf(reached, verify) : reached);
      played();
      yield { round, informed: correct - waiting, contacts: fanOut * correct, transfers };
    }
  }

  return {
    rounds,
    correct,
    learnedIn: (agent) => (stamps[agent]! < SILENT ? stamps[agent] : undefined),
    traceHash: () => blake3(stamps).toHex(),
  };
};
