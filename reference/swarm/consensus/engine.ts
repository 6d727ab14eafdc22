/**
 * The engine that runs a consensus algorithm in the swarm simulator, message by message. A run is a pure function of
 * its options.
 *
 * A round has three steps: timers tick, waiting messages are sent, and messages arrive. So an answer leaves in the next
 * round. A run ends when all correct agents have decided, when a safety property is violated, or after `roundsMaxOf`.
 */
import assert from 'node:assert/strict';
import type { AgentNumber } from '#contracts/swarm.ts';
import { CALLS_PER_VICTIM_DEFAULT } from '../agents/adversaries.ts';
import { blake3, toHex } from '#reference/layers/swarm/hash.ts';
import type { Algorithm, Message, Replica, ReplicaContext } from './algorithm.ts';
import { CANARIES, CATALOG, type Canary } from './catalog.ts';
import { chanceOf } from './faults.ts';
import { createJudge } from './laws.ts';
import { createNetwork } from './network.ts';
import { castRoles, reaches, type Role } from './roles.ts';
import {
  roundsMaxOf,
  TIMEOUT_ROUNDS_DEFAULT,
  type ConsensusHappening,
  type ConsensusRun,
  type RunOptions,
  type RunRound,
} from './run.ts';
import { createSharedKeys, createSignatures } from './signing.ts';
import { withTampering } from './tampering.ts';

/** A role at run time. */
interface Actor extends Role {
  readonly algorithm: Algorithm;
  /** The running agent; undefined while it is down. */
  replica: Replica | undefined;
  disk: unknown;
  /** The messages for the next round. `to` is undefined for a broadcast. */
  outbox: { readonly to: AgentNumber | undefined; readonly message: Message }[];
  readonly toSelf: Message[];
  load: number;
  bytes: number;
  checks: number;
}

interface Parcel {
  readonly from: AgentNumber;
  readonly to: Actor;
  readonly message: Message;
  readonly bytes: number;
}

/** Plays a run, and yields each round as it ends. */
export function* playConsensus(options: RunOptions): Generator<RunRound, ConsensusRun> {
  const { agents, seed, faults, observe } = options;
  const { agentsMax, bounds } = CATALOG[options.algorithm];
  assert(agents >= 2 && agents <= agentsMax, `expected 2 to ${agentsMax} agents, got ${agents}`);
  assert(faults.liars.length < agents, 'expected an agent that does not lie');
  const signatures = createSignatures(options.keys ?? createSharedKeys(), agents);
  const roles = castRoles(agents, faults, signatures);
  const byAgent = roles.byAgent.map((copies) =>
    copies.map((role) => actorOf(role, algorithmOf(role, options))),
  );
  const actors = byAgent.flat();
  const correct = actors.filter(({ lie }) => lie === undefined);
  const judge = createJudge(correct.length, roles.requested);
  const network = createNetwork<Parcel>(faults, seed);
  const chance = chanceOf(seed, 'agents');
  const rounds: RunRound[] = [];
  const totals = { messages: 0, bytes: 0, views: 1 };
  let [round, happenings, sent] = [0, [] as ConsensusHappening[], new Map<string, number>()];

  const happen = (happening: ConsensusHappening): void => {
    happenings.push(happening);
    observe?.({ round, ...happening });
  };

  const contextOf = (actor: Actor): ReplicaContext => {
    const { agent, lie, request } = actor;
    return {
      ...signatures.signingOf(agent, (count) => (actor.checks += count)),
      ...(lie && { isGenuine: () => true }),
      self: agent,
      agents,
      votesMin: bounds(agents).votesMin,
      timeoutRounds: options.timeoutRounds ?? TIMEOUT_ROUNDS_DEFAULT,
      fanOut: options.fanOut ?? 1,
      request,
      send(to, message) {
        if (to === agent) actor.toSelf.push(message);
        else actor.outbox.push({ to, message });
      },
      broadcast(message) {
        actor.toSelf.push(message);
        actor.outbox.push({ to: undefined, message });
      },
      decide({ value }) {
        if (lie || !judge.note(agent, value)) return;
        happen({ kind: 'decision', agent, value });
        if (faults.isolates && judge.decided() === 1 && round < faults.calmRound) {
          happen({ kind: 'isolation', agent, lost: network.isolate(agent) });
        }
      },
      enter(view) {
        if (lie) return;
        totals.views = Math.max(totals.views, view);
        happen({ kind: 'view', agent, view });
      },
      random: (count) => Math.floor(chance() * count),
    };
  };

  /** Starts the agents that should run in this round, and stops the others. */
  const switchPower = (): void => {
    const crashes = faults.crashes.filter(({ from, until }) => from <= round && round < until);
    const down = new Set(crashes.map(({ agent }) => agent));
    for (const actor of actors) {
      if (!actor.replica && (round === 1 || !down.has(actor.agent))) {
        if (round > 1) happen({ kind: 'restart', agent: actor.agent });
        actor.replica = actor.algorithm.start(contextOf(actor), actor.disk);
        actor.disk = actor.replica.disk;
        hearSelf(actor);
      }
      if (actor.replica && down.has(actor.agent)) {
        happen({ kind: 'crash', agent: actor.agent });
        [actor.replica, actor.outbox] = [undefined, []];
      }
    }
  };

  const transmit = (sender: Actor, to: AgentNumber, message: Message, bytes: number): void => {
    const { agent: from } = sender;
    const receiver = byAgent[to]!.find((copy) => reaches(sender, copy));
    if (!receiver && sender.lie === 'equivocate') return;
    const arrival = network.send(from, to, receiver && { from, to: receiver, message, bytes });
    sender.load++;
    sender.bytes += bytes;
    totals.messages++;
    totals.bytes += bytes;
    sent.set(message.type, (sent.get(message.type) ?? 0) + 1);
    observe?.({ round, kind: 'message', from, to, type: message.type, bytes, arrival });
  };

  const flush = (sender: Actor): void => {
    /** A flood repeats one message to each agent in a round. Otherwise its answers would multiply. */
    const flooded = new Set<AgentNumber>();
    for (const { to, message } of sender.outbox.splice(0)) {
      const bytes = sender.algorithm.bytesOf(message);
      for (const receiver of to === undefined ? byAgent.keys() : [to]) {
        if (receiver === sender.agent) continue;
        const isFlood = sender.lie === 'flood' && !flooded.has(receiver);
        if (isFlood) flooded.add(receiver);
        for (let left = isFlood ? CALLS_PER_VICTIM_DEFAULT : 1; left > 0; left--) {
          transmit(sender, receiver, message, bytes);
        }
      }
    }
  };

  const roundsMax = roundsMaxOf(options);
  while (round < roundsMax && !judge.unsafe() && judge.decided() < correct.length) {
    [round, happenings, sent] = [round + 1, [], new Map()];
    observe?.({ round, kind: 'round' });
    network.begin(round);
    for (const { from, until, apart } of faults.partitions) {
      if (from === round) happen({ kind: 'partition', apart, until });
    }
    if (round === faults.calmRound) happen({ kind: 'calm' });
    switchPower();
    for (const actor of actors) {
      actor.replica?.tick();
      hearSelf(actor);
      flush(actor);
    }
    for (const { from, to, message, bytes } of network.arrivals()) {
      if (!to.replica) continue;
      to.load++;
      to.bytes += bytes;
      to.replica.hear(from, message);
      hearSelf(to);
    }
    const messages = Object.fromEntries(sent);
    rounds.push({ round, messages, happenings, decided: judge.decided() });
    yield rounds.at(-1)!;
  }

  const violation = judge.verdict(round);
  if (violation) observe?.({ round, kind: 'violation', ...violation });
  return {
    rounds,
    correct: correct.length,
    decisions: judge.decisions(),
    violation,
    ...totals,
    peakLoad: Math.max(...correct.map(({ load }) => load)),
    peakBytes: Math.max(...correct.map(({ bytes }) => bytes)),
    peakChecks: Math.max(...correct.map(({ checks }) => checks)),
    traceHash: toHex(blake3(Buffer.from(JSON.stringify([rounds, totals])))),
  };
}

/** The code that a role runs. */
const algorithmOf = ({ lie }: Role, options: RunOptions): Algorithm => {
  const { honest, lying } = CATALOG[options.algorithm];
  const canary: Canary | undefined = options.canary && CANARIES[options.canary];
  if (lie === undefined) return canary?.plant(honest) ?? honest;
  const liar = lie === 'tamper' ? withTampering(lying) : lying;
  return canary?.isInFormat ? canary.plant(liar) : liar;
};

/**
 * Copies the role field by field. With a spread, V8 gives each actor its own hidden class, and a large run of PBFT
 * takes twice as long.
 */
const actorOf = ({ agent, lie, side, request }: Role, algorithm: Algorithm): Actor => ({
  agent,
  lie,
  side,
  request,
  algorithm,
  replica: undefined,
  disk: undefined,
  outbox: [],
  toSelf: [],
  load: 0,
  bytes: 0,
  checks: 0,
});

/** Delivers an agent's messages to itself. A real agent would not verify them, so those checks are not counted. */
const hearSelf = (actor: Actor): void => {
  const { checks, toSelf, replica, agent } = actor;
  while (toSelf.length > 0) replica!.hear(agent, toSelf.shift()!);
  actor.checks = checks;
};
