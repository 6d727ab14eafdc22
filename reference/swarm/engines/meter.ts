/**
 * Measures the rounds of the swarm's message engine: counts contacts, messages and bytes, reports them to telemetry,
 * and adds them to the trace hash of the run.
 */
import { blake3 } from '@noble/hashes/blake3.js';
import type { AgentNumber, RoundReport, SwarmMessage, SwarmMessageType } from '#contracts/swarm.ts';
import type { MessageOptions } from './options.ts';
import { fromHex, toHex } from '#reference/layers/swarm/hash.ts';
import { messageBytes } from './messages.ts';
import type { SwarmStage } from './stage.ts';
import { levelSpan } from '../telemetry/reports.ts';
import type { SwarmTelemetry } from '../telemetry/signals.ts';
import { createTracker, type Convergence } from '../tracker.ts';

export interface MessageRound extends RoundReport {
  readonly messages: Readonly<Record<SwarmMessageType, number>>;
  readonly bytes: number;
  /** The messages of the contacts that Byzantine agents opened in addition to the drawn ones. */
  readonly liarsMessages: number;
  readonly convergence: Convergence;
}

export interface Meter {
  /** Begins a round, and returns the function that ends it. */
  begin(round: number): () => MessageRound;
  /** Begins a contact, and returns the function that counts its messages. */
  contact(): Carry;
  /** Counts a message of a contact that a Byzantine agent opened in addition to the drawn ones. */
  readonly liarsSay: Carry;
  /** Reports the load of the agents. Call it after the last round. */
  finish(): void;
  /**
   * The hash of the run, in 64 hex digits. It covers the options and, for each round, the state of every correct agent
   * and the counts of contacts, messages and bytes.
   */
  traceHash(): string;
}

type Carry = (from: AgentNumber, to: AgentNumber, message: SwarmMessage) => () => void;

/** A meter for one run. */
export const createMeter = (
  options: MessageOptions,
  stage: SwarmStage,
  telemetry: SwarmTelemetry,
): Meter => {
  const expected = stage.proposal?.state.id;
  const tracker = createTracker({
    correct: [...stage.correct.keys()],
    ...(expected === undefined ? {} : { expected }),
  });
  const levels = createLevels(options, telemetry);
  /** For each agent, the messages that it sent and received. */
  const loads = new Uint32Array(options.agents);
  const trace = blake3.create().update(Buffer.from(JSON.stringify(settled(options))));
  let now = 0;
  let count = nothing();

  const carry: Carry = (from, to, message) => {
    const { type } = message;
    count.messages[type]++;
    count.bytes += messageBytes(message);
    telemetry.count('swarm_messages_sent_total', 1, type);
    loads[from]!++;
    loads[to]!++;
    return telemetry.span('swarm.message.receive', { agent: to, peer: from, type });
  };

  const look = (): Convergence => {
    const done = telemetry.span('swarm.convergence.check', { round: now });
    for (const [number, agent] of stage.correct) {
      const { id } = agent.held();
      tracker.report(number, id);
      trace.update(fromHex(id));
    }
    const seen = tracker.check(now);
    done();
    return seen;
  };

  const end = (): MessageRound => {
    const { contacts, bytes, messages, liarsMessages } = count;
    const convergence = look();
    trace.update(Buffer.from(JSON.stringify([now, contacts, bytes, messages])));
    const informed = informedOf(convergence, expected, stage.start.id);
    return { round: now, informed, contacts, messages, bytes, liarsMessages, convergence };
  };

  return {
    begin(round) {
      now = round;
      count = nothing();
      const executed = telemetry.span('swarm.round', { round });
      levels.begin();
      return () => {
        levels.end();
        const report = end();
        executed();
        return report;
      };
    },
    contact() {
      levels.next();
      let isOpen = false;
      return (sender, receiver, message) => {
        if (!isOpen) {
          isOpen = true;
          count.contacts++;
          levels.contacted();
        }
        return carry(sender, receiver, message);
      };
    },
    liarsSay(from, to, message) {
      count.liarsMessages++;
      return carry(from, to, message);
    },
    finish() {
      const ofCorrect = [...stage.correct.keys()].map((agent) => loads[agent]!);
      for (const load of ofCorrect) telemetry.measure('swarm_agent_load_messages', load, 1);
      telemetry.gauge('swarm_peak_load_messages', Math.max(...ofCorrect));
    },
    traceHash: () => toHex(trace.clone().digest()),
  };
};

const nothing = () => ({
  contacts: 0,
  bytes: 0,
  liarsMessages: 0,
  messages: { push_pull: 0, pull: 0, push: 0, ack: 0 },
});

/** The number of correct agents with the expected state or, if the writer is Byzantine, with any new state. */
const informedOf = (
  { holders }: Convergence,
  expected: string | undefined,
  start: string,
): number => {
  if (expected !== undefined) return holders.get(expected) ?? 0;
  return [...holders].reduce((sum, [id, count]) => sum + (id === start ? 0 : count), 0);
};

/** The options that decide how a run goes, for its trace. */
const settled = ({ telemetry: _telemetry, overlay, ...options }: MessageOptions): unknown => ({
  ...options,
  groups: overlay?.levels.map(({ groupStarts }) => groupStarts.length - 1),
});

/**
 * Attributes each contact to its level of the hierarchy (groups or super-peers), by its position among the draws of a
 * round.
 */
const createLevels = ({ overlay, fanOut, contacts }: MessageOptions, telemetry: SwarmTelemetry) => {
  const ends: number[] = [];
  for (const { groupStarts } of contacts === undefined ? (overlay?.levels ?? []) : []) {
    let members = 0;
    for (let group = 0; group + 1 < groupStarts.length; group++) {
      const size = groupStarts[group + 1]! - groupStarts[group]!;
      if (size > 1) members += size;
    }
    ends.push((ends.at(-1) ?? 0) + members * fanOut);
  }
  const hasLevels = ends.length > 1;
  let [drawn, level] = [0, 0];
  let done: (() => void) | undefined;

  const enter = (next: number): void => {
    done?.();
    level = next;
    done = levelSpan(telemetry, level);
  };

  return {
    begin(): void {
      if (!hasLevels) return;
      drawn = 0;
      enter(0);
    },
    next(): void {
      if (!hasLevels) return;
      while (drawn >= ends[level]! && level + 1 < ends.length) enter(level + 1);
      drawn++;
    },
    contacted(): void {
      if (hasLevels) telemetry.count('swarm_level_contacts_total', 1, String(level));
    },
    end(): void {
      done?.();
      done = undefined;
    },
  };
};
