/**
 * Sets up a run of the swarm's message engine: creates the keys, the correct agents and the Byzantine ones ("liars"),
 * and defines when the run is over.
 */
import type { AgentNumber, Proposal, Standing, SwarmAgent, SwarmKeys } from '#contracts/swarm.ts';
import { createLiars, hasLyingWriter, pairOf, propose, type Liar } from '../agents/adversaries.ts';
import { createAgent, type CorrectAgent, type Drop } from '../agents/agent.ts';
import { createChecks, type Checks } from './checks.ts';
import type { AgentConfig } from '../agents/acceptance.ts';
import { createKeys, keysOf } from './keys.ts';
import { createAcceptance, isFinal } from '../agents/rules.ts';
import { refuseNonsense, type MessageOptions } from './options.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { genesis } from '#reference/layers/swarm/state.ts';
import type { SwarmTelemetry } from '../telemetry/signals.ts';

export interface SwarmStage {
  /** All agents, indexed by their numbers. */
  readonly everybody: readonly SwarmAgent[];
  readonly correct: ReadonlyMap<AgentNumber, CorrectAgent>;
  readonly liars: readonly AgentNumber[];
  /** The proposal of a correct writer; undefined if the writer is Byzantine. */
  readonly proposal: Proposal | undefined;
  readonly start: Standing;
  readonly checks: Checks;
  readonly drops: ReadonlyMap<Drop, number>;
  readonly telemetry: SwarmTelemetry;
  callsOf(liar: AgentNumber, round: number): Iterable<AgentNumber>;
  /** Whether nothing can change any more, as far as correct agents go. */
  isOver(round: number): boolean;
}

/** The default size of the inbox. At a fan-out of 1, it turns away fewer than one sender in ten million (Poisson). */
const inboxOf = (fanOut: number): number => 4 * fanOut + 32;

/** The state that a correct writer proposes in every run. */
export const proposalAfter = (start: Standing, keys: SwarmKeys): Proposal =>
  propose(keys, start, Buffer.from('proposed'));

/** Creates the agents of a run. Throws if the options are invalid. */
export const createStage = (options: MessageOptions, telemetry: SwarmTelemetry): SwarmStage => {
  refuseNonsense(options);
  const { agents, fanOut, rule, adversary } = options;
  const liarNumbers = adversary?.liars ?? [];
  const isLiar = new Set(liarNumbers);
  const numbers = Array.from({ length: agents }, (_, agent) => agent);
  const correctNumbers = numbers.filter((agent) => !isLiar.has(agent));
  const writer = options.writer ?? (hasLyingWriter(adversary?.lie) ? liarNumbers[0]! : 0);
  const start = genesis(writer);
  const keys = createKeys(agents);
  const checks = createChecks(keys, telemetry);
  const committee = rule === 'committee' ? options.committee : undefined;
  const voters = committee ?? numbers;
  const quorum = quorumOf(voters.length);
  const proposal = isLiar.has(writer) ? undefined : proposalAfter(start, keys);
  // If the writer is Byzantine, the holders begin with the first of its states.
  const held = proposal ?? pairOf(keys, start, adversary?.valueSeed)[0];
  const holders = new Set([writer, ...(options.holders ?? [])]);
  const drops = new Map<Drop, number>();
  const electorate = committee && new Set(committee);
  const acceptanceOf =
    options.holding ??
    ((config: AgentConfig, first: Proposal | undefined) => createAcceptance(rule, config, first));

  const createCorrect = (number: AgentNumber): CorrectAgent => {
    const config: AgentConfig = {
      number,
      agents,
      start,
      committee: electorate,
      quorum,
      keys: keysOf(keys, new Set([number])),
      checks,
      counting: () => telemetry.span('swarm.vote.count', { agent: number }),
    };
    return createAgent({
      acceptance: acceptanceOf(config, holders.has(number) ? held : undefined),
      inboxMax: options.inboxMax ?? inboxOf(fanOut),
      dropped(why) {
        drops.set(why, (drops.get(why) ?? 0) + 1);
        telemetry.count('swarm_messages_dropped_total', 1, why);
      },
      shuns(whom) {
        telemetry.count('swarm_liar_detections_total', 1);
        telemetry.event('swarm.liar.detected', { agent: number, liar: whom });
      },
      merging(from) {
        const done = telemetry.span('swarm.state.merge', { agent: number, peer: from });
        return (taken) => {
          telemetry.count('swarm_merges_total', 1, taken);
          done();
        };
      },
    });
  };

  telemetry.count('swarm_liar_detections_total', 0);
  const correct = new Map(correctNumbers.map((number) => [number, createCorrect(number)]));
  const lying = createLiars(adversary ?? { lie: 'silent', liars: [] }, {
    rule,
    agents,
    start,
    correct: correctNumbers,
    voters,
    keys: keysOf(keys, isLiar),
  });
  const liars = new Map(
    liarNumbers.map((number, place): [AgentNumber, Liar] => [number, lying[place]!]),
  );

  return {
    everybody: numbers.map((number) => correct.get(number) ?? liars.get(number)!),
    correct,
    liars: liarNumbers,
    proposal,
    start,
    checks,
    drops,
    telemetry,
    callsOf: (liar, round) => liars.get(liar)!.calls(round),
    isOver(round) {
      if (round < (adversary?.lateRound ?? 0)) return false;
      const held = [...correct.values()].map((agent) => agent.held());
      if (held.some(({ version }) => version === start.version)) return false;
      return isFinal(rule) || held.every(({ id }) => id === held[0]!.id);
    },
  };
};
