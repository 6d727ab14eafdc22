/**
 * Runs the plan of a gossip run of `npm run swarm`. Either one engine simulates all agents, or a committee votes with
 * real messages and an engine then spreads its certificate.
 */
import { setImmediate as turn } from 'node:timers/promises';
import type { Overlay } from '#contracts/hierarchy.ts';
import type { AcceptanceRule, AgentNumber, Standing } from '#contracts/swarm.ts';
import { create as createHierarchy } from '#reference/layers/hierarchy/hierarchy.ts';
import { hasLyingWriter } from '#reference/swarm/agents/adversaries.ts';
import { blake3, sameHash } from '#reference/layers/swarm/blake3.ts';
import { bulkRun } from '#reference/swarm/engines/bulk.ts';
import { certificateBytes } from '#reference/swarm/certificate.ts';
import { committeeOf } from '#reference/swarm/sizing/committee.ts';
import {
  chosenAgents,
  flatOverlay,
  nextWord,
  peerAt,
  streamOf,
} from '#reference/swarm/engines/draws.ts';
import { createKeys } from '#reference/swarm/engines/keys.ts';
import { playMessages } from '#reference/swarm/engines/message-engine.ts';
import type { MessageOptions } from '#reference/swarm/engines/options.ts';
import { expectedShares, roundBudget, ROUNDS_MAX } from '#reference/swarm/sizing/oracle.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { SwarmRun } from '#reference/swarm/engines/run.ts';
import { skippingRun } from '#reference/swarm/engines/skipping.ts';
import { proposalAfter } from '#reference/swarm/engines/stage.ts';
import { genesis } from '#reference/layers/swarm/state.ts';
import { roundReporter, type Phase } from '#reference/swarm/telemetry/reports.ts';
import type { SwarmTelemetry } from '#reference/swarm/telemetry/signals.ts';
import type { Plan } from './plan.ts';

/** A round as it is shown. */
export interface PlayedRound {
  readonly round: number;
  readonly informed: number;
  readonly contacts: number;
  readonly bytes: number;
}

export interface SwarmPlayed {
  readonly rounds: readonly PlayedRound[];
  /** The number of agents that are not Byzantine. */
  readonly correct: number;
  readonly informed: number;
  /**
   * The informed share that the mean-field model expects after each round. It is undefined with groups, and if the
   * rounds are those of a vote.
   */
  readonly expected: readonly number[] | undefined;
  readonly traceHash: string;
  /** The time that the rounds took, without the setup. */
  readonly playMs: number;
  /** The result of the vote, among all agents or in the committee. */
  readonly decision: SwarmRun | undefined;
  /** The size of the committee, and the number of its Byzantine members. */
  readonly committee: { readonly members: number; readonly liars: number } | undefined;
  readonly crossGroupShare: number | undefined;
  readonly interrupted: boolean;
  /** The state that an agent holds at the end. It must not be called for an interrupted run. */
  heldBy(agent: AgentNumber): Standing;
}

/** How far a run is. */
export interface SwarmProgress {
  readonly round: number;
  /** The expected number of rounds, or undefined if it is unknown. */
  readonly of: number | undefined;
  /** The share of the correct agents that are informed. */
  readonly share: number;
}

export interface SwarmObservers {
  progressed(progress: SwarmProgress): void;
  /** Whether the run should stop, as after Ctrl-C. */
  isEnding(): boolean;
}

/** Everything that receives reports of a run. */
interface Observers extends SwarmObservers {
  readonly telemetry: SwarmTelemetry;
}

/** The size of a digest: version, id and framing. */
const DIGEST_BYTES = 40;
/** The size of a signed state with a short value, without a certificate. */
const BODY_BYTES = 200;
/** The size of the state that every agent hashes with the option `verify`. */
const VERIFIED_BYTES = 64;

/** What every agent holds before a run. */
const START = genesis(0);

const overlayFor = ({ agents, groups, seed }: Plan): Overlay =>
  groups
    ? createHierarchy(blake3).overlay({
        agents,
        groupSize: groups.size,
        ambassadors: groups.ambassadors,
        seed,
      })
    : flatOverlay(agents);

const spreadingOf = ({ agents, fanOut, liars }: Plan) => ({
  agents,
  fanOut,
  silentShare: liars / agents,
});

/**
 * Makes the check of the option `verify`, which does real work: it hashes the state again and compares that with its
 * id.
 */
const verifier = (): (() => boolean) => {
  const state = new Uint8Array(VERIFIED_BYTES).fill(7);
  const id = blake3(state);
  return () => sameHash(blake3(state), id);
};

/**
 * The limit that ends a run in which some agent cannot be reached. It is higher with groups, which take about twice as
 * many rounds.
 */
const roundsMaxOf = (plan: Plan): number =>
  Math.min(
    ROUNDS_MAX,
    plan.groups ? 3 * roundBudget(spreadingOf(plan)) : roundBudget(spreadingOf(plan)),
  );

interface Spreading {
  readonly source: AgentNumber;
  readonly silent: Uint32Array;
  readonly bodyBytes: number;
  /** The state that spreads. It is made only if `heldBy` is called. */
  readonly state: () => Standing;
}

const spread = async (
  plan: Plan,
  { source, silent, bodyBytes, state }: Spreading,
  watching: Observers,
): Promise<SwarmPlayed> => {
  const { agents, fanOut, seed } = plan;
  const { telemetry } = watching;
  const ready = telemetry.span('swarm.setup');
  const overlay = overlayFor(plan);
  const roundsMax = roundsMaxOf(plan);
  const expected = expectedShares(spreadingOf(plan));
  const about = (plan.groups ? 2 : 1) * expected.length;
  const options = {
    fanOut,
    seed,
    source,
    silent,
    roundsMax,
    telemetry,
    ...(plan.verify ? { verify: verifier() } : {}),
  };
  const run =
    plan.engine === 'skipping'
      ? skippingRun({ ...options, agents })
      : bulkRun({ ...options, overlay });
  ready();
  const report = roundReporter(telemetry, 'swarm', run.correct);
  const rounds: PlayedRound[] = [];
  const playing = run.rounds();
  let playMs = 0;
  let interrupted = false;
  let held: Standing | undefined;
  for (;;) {
    const beganMs = performance.now();
    const step = playing.next();
    playMs += performance.now() - beganMs;
    if (step.done === true) break;
    const { round, informed, contacts, transfers } = step.value;
    const learners = informed - (rounds.at(-1)?.informed ?? 1);
    telemetry.count('swarm_merges_total', learners, 'news');
    telemetry.count('swarm_merges_total', transfers - learners, 'nothing_new');
    rounds.push({
      round,
      informed,
      contacts,
      bytes: 2 * DIGEST_BYTES * contacts + bodyBytes * transfers,
    });
    report(rounds.at(-1)!);
    watching.progressed({ round, of: about, share: informed / run.correct });
    await turn(); // A signal can be handled only here, between rounds.
    interrupted = watching.isEnding();
    if (interrupted) break;
  }
  return {
    rounds,
    correct: run.correct,
    informed: rounds.at(-1)?.informed ?? 1,
    expected: plan.groups ? undefined : expected,
    traceHash: run.traceHash(),
    playMs,
    decision: undefined,
    committee: undefined,
    crossGroupShare: plan.groups
      ? createHierarchy(blake3).traffic(overlay, fanOut).crossGroupShare
      : undefined,
    interrupted,
    heldBy: (agent) => (run.learnedIn(agent) === undefined ? START : (held ??= state())),
  };
};

/** With direct votes, an agent must meet the voters one by one, as in the coupon collector's problem. */
const DIRECT_ROUNDS_PER_AGENT = 12;
const MESSAGE_ROUNDS_MAX = 60;

const messageRoundsMax = (rule: AcceptanceRule, agents: number): number =>
  rule === 'direct-votes'
    ? Math.max(MESSAGE_ROUNDS_MAX, DIRECT_ROUNDS_PER_AGENT * agents)
    : MESSAGE_ROUNDS_MAX;

interface Deciding {
  readonly options: MessageOptions;
  readonly run: SwarmRun | undefined;
  readonly rounds: readonly PlayedRound[];
  readonly playMs: number;
  readonly interrupted: boolean;
}

const decide = async (
  phase: Phase,
  options: MessageOptions,
  watching: Observers,
): Promise<Deciding> => {
  const correct = options.agents - (options.adversary?.liars.length ?? 0);
  const rounds: PlayedRound[] = [];
  const { telemetry } = watching;
  const report = roundReporter(telemetry, phase, correct);
  const playing = playMessages({ ...options, telemetry });
  const beganMs = performance.now();
  for (;;) {
    const step = playing.next();
    const playMs = performance.now() - beganMs;
    if (step.done === true) {
      return { options, run: step.value, rounds, playMs, interrupted: false };
    }
    const { round, informed, contacts, bytes } = step.value;
    rounds.push({ round, informed, contacts, bytes });
    report(step.value);
    watching.progressed({ round, of: undefined, share: informed / correct });
    await turn();
    if (watching.isEnding()) {
      return { options, run: undefined, rounds, playMs, interrupted: true };
    }
  }
};

/** The Byzantine agents. The writer, agent 0, is one of them if the chosen `lie` needs that. */
const liarsOf = ({ agents, lie, liars, seed }: Plan): Uint32Array =>
  hasLyingWriter(lie)
    ? Uint32Array.of(0, ...chosenAgents(agents, liars - 1, seed))
    : chosenAgents(agents, liars, seed);

const playAll = async (plan: Plan, watching: Observers): Promise<SwarmPlayed> => {
  const { agents, fanOut, seed, lie, liars, groups } = plan;
  const rule = plan.rule ?? 'relayed-votes';
  const decided = await decide(
    'swarm',
    {
      agents,
      fanOut,
      seed,
      rule,
      roundsMax: messageRoundsMax(rule, agents),
      ...(groups ? { overlay: overlayFor(plan) } : {}),
      ...(liars > 0 ? { adversary: { lie, liars: [...liarsOf(plan)] } } : {}),
    },
    watching,
  );
  return playedOf(plan, decided);
};

const playedOf = (plan: Plan, { run, rounds, playMs, interrupted }: Deciding): SwarmPlayed => ({
  rounds,
  correct: plan.agents - plan.liars,
  informed: rounds.at(-1)?.informed ?? 0,
  expected: undefined,
  traceHash: run?.traceHash ?? '',
  playMs,
  decision: run,
  committee: undefined,
  crossGroupShare: undefined,
  interrupted,
  heldBy: (agent) => run!.held[agent]!,
});

/** The committee decides by relayed votes, and then the swarm spreads its certificate. */
const playCommittee = async (plan: Plan, watching: Observers): Promise<SwarmPlayed> => {
  const { agents, seed, lie } = plan;
  const members = committeeOf(agents, plan.committee!, { seed, epoch: 1 });
  const liars = chosenAgents(agents, plan.liars, seed, members[0]);
  const lying = new Set(liars);
  const lyingPlaces = [...members.keys()].filter((place) => lying.has(members[place]!));
  const committee = { members: members.length, liars: lyingPlaces.length };
  watching.telemetry.event('swarm.committee.drawn', committee);
  const ended = watching.telemetry.span('swarm.committee');
  const decided = await decide(
    'committee',
    {
      agents: members.length,
      fanOut: Math.min(3, members.length - 1),
      seed,
      rule: 'relayed-votes',
      roundsMax: MESSAGE_ROUNDS_MAX,
      ...(lyingPlaces.length > 0 ? { adversary: { lie, liars: lyingPlaces } } : {}),
    },
    watching,
  );
  ended();
  const voted = playedOf(plan, decided);
  const places = new Map(Array.from(members, (member, place) => [member, place]));
  /** A member holds the result of its own vote, also if the certificate never reaches it. */
  const withMembers = (heldBy: SwarmPlayed['heldBy']) => (agent: AgentNumber) =>
    places.has(agent) ? voted.heldBy(places.get(agent)!) : heldBy(agent);
  // A certificate is spread also if its writer lies.
  const [accepting] = decided.run?.accepted.values() ?? [];
  if (accepting !== members.length - lyingPlaces.length)
    return { ...voted, committee, heldBy: withMembers(() => START) };
  const { votesMin } = quorumOf(members.length);
  const bodyBytes = BODY_BYTES + certificateBytes(members.length, votesMin);
  const played = await spread(
    plan,
    { source: members[0]!, silent: liars, bodyBytes, state: () => voted.heldBy(0) },
    watching,
  );
  return { ...played, decision: decided.run, committee, heldBy: withMembers(played.heldBy) };
};

/** Plays a plan. */
export const play = (plan: Plan, watching: Observers): Promise<SwarmPlayed> => {
  if (plan.rule === 'committee') return playCommittee(plan, watching);
  if (plan.engine === 'messages') return playAll(plan, watching);
  const silent = chosenAgents(plan.agents, plan.liars, plan.seed);
  const state = (): Standing => proposalAfter(START, createKeys(1)).state;
  return spread(plan, { source: 0, silent, bodyBytes: BODY_BYTES, state }, watching);
};

/**
 * The calibration loop: the least work that an engine must do if it simulates every contact. It makes the same number
 * of contacts among the same number of agents, drawn in the same way, and for each it reads, changes and writes one
 * byte of the drawn agent. It does not look at what an agent knows, and counts nothing.
 */
export const bareLoop = (agents: number, contacts: number): void => {
  const bytes = new Uint8Array(agents);
  const others = agents - 1;
  let word = streamOf(1, 0);
  for (let done = 0; done < contacts; done += agents) {
    const end = Math.min(agents, contacts - done);
    for (let agent = 0; agent < end; agent++) {
      word = nextWord(word);
      const peer = peerAt(word, agent, others);
      bytes[peer] = bytes[peer]! ^ 1;
    }
  }
};
