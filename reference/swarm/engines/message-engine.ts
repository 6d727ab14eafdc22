/**
 * The message engine of the swarm simulator: up to 2 000 agents, some of them Byzantine, exchange real messages with
 * real signatures. A run is a pure function of its options.
 *
 * Rounds are strictly synchronous: all agents begin a round before its first contact, and send only what they knew at
 * that time. An engine that let them pass on what they learn during the round would converge up to a third faster than
 * the model allows. The contacts are those of the bulk engine, draw by draw.
 */
import type { AgentNumber, SwarmMessage } from '#contracts/swarm.ts';
import { contactsOf, flatOverlay } from './draws.ts';
import { createMeter, type MessageRound } from './meter.ts';
import type { MessageOptions } from './options.ts';
import { summarize, type SwarmRun } from './run.ts';
import { createStage, type SwarmStage } from './stage.ts';
import { noSwarmTelemetry } from '../telemetry/signals.ts';

/** The most messages in one contact. Correct agents need four. */
const CONTACT_MESSAGES_MAX = 8;

/** Plays a run to its end. */
export const runMessages = (options: MessageOptions): SwarmRun => {
  const rounds = playMessages(options);
  for (;;) {
    const step = rounds.next();
    if (step.done === true) return step.value;
  }
};

/** Plays a run, and yields each round as it ends. */
export function* playMessages(options: MessageOptions): Generator<MessageRound, SwarmRun> {
  const telemetry = options.telemetry ?? noSwarmTelemetry;
  const ready = telemetry.span('swarm.setup');
  const stage = createStage(options, telemetry);
  const meter = createMeter(options, stage, telemetry);
  ready();
  const rounds: MessageRound[] = [];
  for (let round = 1; round <= options.roundsMax; round++) {
    const end = meter.begin(round);
    for (const agent of stage.everybody) agent.begin(round);
    for (const liar of stage.liars) {
      for (const victim of stage.callsOf(liar, round)) meet(stage, meter.liarsSay, liar, victim);
    }
    for (const [from, to] of options.contacts?.(round) ?? drawn(options, round)) {
      meet(stage, meter.contact(), from, to);
    }
    const report = end();
    rounds.push(report);
    yield report;
    if (stage.isOver(round)) break;
  }
  meter.finish();
  return summarize(options, stage, rounds, meter);
}

const drawn = ({ agents, fanOut, seed, overlay }: MessageOptions, round: number) =>
  contactsOf({ overlay: overlay ?? flatOverlay(agents), fanOut, seed }, round);

type Carry = (from: AgentNumber, to: AgentNumber, message: SwarmMessage) => () => void;

/** Plays one contact, with all its messages. */
const meet = (
  { everybody, telemetry }: SwarmStage,
  carry: Carry,
  opener: AgentNumber,
  other: AgentNumber,
): void => {
  const opening = everybody[opener]!.open(other);
  if (opening === undefined) return;
  const ended = telemetry.span('swarm.contact', { agent: opener, peer: other });
  const under: [AgentNumber, AgentNumber, SwarmMessage][] = [[opener, other, opening]];
  for (let at = 0; at < under.length && at < CONTACT_MESSAGES_MAX; at++) {
    const [from, to, message] = under[at]!;
    const received = carry(from, to, message);
    for (const answer of everybody[to]!.hear(from, message)) under.push([to, from, answer]);
    received();
  }
  ended();
};
