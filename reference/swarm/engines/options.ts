/** The options of the swarm's message engine, and their validation. A run depends on nothing else. */
import assert from 'node:assert/strict';
import type { Overlay } from '#contracts/hierarchy.ts';
import type { AcceptanceRule, AgentNumber, Proposal } from '#contracts/swarm.ts';
import { hasLyingWriter, type Adversary } from '../agents/adversaries.ts';
import type { Acceptance, AgentConfig } from '../agents/acceptance.ts';
import type { SwarmTelemetry } from '../telemetry/signals.ts';

/** A swarm with more agents needs the bulk engine. */
export const MESSAGE_AGENTS_MAX = 2_000;

export interface MessageOptions {
  readonly agents: number;
  readonly fanOut: number;
  readonly seed: number;
  readonly rule: AcceptanceRule;
  /** The run ends after this round at the latest. */
  readonly roundsMax: number;
  /** The writer. By default it is agent 0, or the first Byzantine agent if the attack needs a Byzantine writer. */
  readonly writer?: AgentNumber;
  readonly adversary?: Adversary;
  /** The agents that vote under the rule `committee`. */
  readonly committee?: readonly AgentNumber[];
  /** The agents that hold the writer's (first) state before the first round, as the writer does. */
  readonly holders?: readonly AgentNumber[];
  readonly overlay?: Overlay;
  /** The contacts of each round, in place of the uniform draws. */
  readonly contacts?: (round: number) => Iterable<readonly [AgentNumber, AgentNumber]>;
  /** Contacts that an agent lets others open in one round. */
  readonly inboxMax?: number;
  readonly telemetry?: SwarmTelemetry;
  /** Creates the `Acceptance` of each correct agent. By default, the rule decides which one. */
  readonly holding?: (config: AgentConfig, first: Proposal | undefined) => Acceptance;
}

/** Throws if the options describe no meaningful run. */
export const refuseNonsense = (options: MessageOptions): void => {
  const { agents, fanOut, roundsMax, rule, adversary, committee } = options;
  const isWhole = (value: number, min: number, max: number): boolean =>
    Number.isSafeInteger(value) && value >= min && value <= max;
  assert(
    isWhole(agents, 2, MESSAGE_AGENTS_MAX),
    `expected from 2 to ${MESSAGE_AGENTS_MAX} agents, came ${agents}`,
  );
  assert(isWhole(fanOut, 1, agents), `expected a fan-out of at least 1, came ${fanOut}`);
  assert(isWhole(roundsMax, 1, 1_000_000), `expected at least one round, came ${roundsMax}`);
  assert(
    (rule === 'committee') === (committee !== undefined),
    'a committee goes with the rule of that name',
  );
  const liars = adversary?.liars ?? [];
  assert(liars.length < agents, 'expected an agent that does not lie');
  assert(new Set(liars).size === liars.length, 'expected each liar once');
  assert(
    liars.every((liar) => isWhole(liar, 0, agents - 1)),
    `expected liars below ${agents}`,
  );
  assert(!hasLyingWriter(adversary?.lie) || liars.length > 0, 'expected a writer that lies');
};
