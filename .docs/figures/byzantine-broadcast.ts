/**
 * The chapter "Quorums and Byzantine Broadcast": the agents of the simulator meet in one order, without and with
 * relayed votes.
 */
import type {
  AcceptanceRule,
  AgentNumber,
  StateId,
  SwarmMessage,
} from '../../reference/contracts/swarm.ts';
import { createStage } from '../../reference/swarm/engines/stage.ts';
import { noSwarmTelemetry } from '../../reference/swarm/telemetry/signals.ts';
import { arrow, circle, figure, text } from './parts/shapes.ts';
import { spaceTime } from './parts/space-time.ts';

const NAMES = ['ann', 'ben', 'cleo', 'dora'];
const [ANN, BEN, CLEO, DORA] = [0, 1, 2, 3] as const;
/** One contact in each round. */
const CONTACTS = [
  [DORA, ANN],
  [DORA, CLEO],
  [ANN, BEN],
  [BEN, ANN],
  [BEN, CLEO],
  [ANN, CLEO],
] as const;

/** A message with votes. */
interface Push {
  readonly round: number;
  readonly from: AgentNumber;
  readonly to: AgentNumber;
  /** The voters for the first state, a, whose votes it carries. */
  readonly voters: readonly AgentNumber[];
  readonly hasDecided: boolean;
}

const play = (rule: AcceptanceRule): Push[] => {
  const adversary = { lie: 'equivocate', liars: [DORA], shownFirst: [ANN] } as const;
  const options = {
    agents: NAMES.length,
    fanOut: 1,
    seed: 1,
    rule,
    roundsMax: CONTACTS.length,
    adversary,
  };
  const { everybody } = createStage(options, noSwarmTelemetry);
  const pushes: Push[] = [];
  let a: StateId | undefined;
  const deliver = (
    round: number,
    from: AgentNumber,
    to: AgentNumber,
    message: SwarmMessage,
  ): void => {
    const answers = everybody[to]!.hear(from, message);
    if (message.type === 'push') {
      a ??= message.votes[0]!.id;
      const voters = message.votes.filter(({ id }) => id === a).map(({ voter }) => voter);
      pushes.push({ round, from, to, voters, hasDecided: everybody[to]!.held().id === a });
    }
    for (const answer of answers) deliver(round, to, from, answer);
  };
  for (const [index, [from, to]] of CONTACTS.entries()) {
    for (const agent of everybody) agent.begin(index + 1);
    deliver(index + 1, from, to, everybody[from]!.open(to)!);
  }
  return pushes;
};

/** The votes for a that the receiver of a push has after it. It votes for the first state that it gets. */
const votesAfter = (push: Push, pushes: readonly Push[]): number => {
  const received = pushes.filter(({ to, round }) => to === push.to && round <= push.round);
  const own = received[0]!.voters.length > 0 ? [push.to] : [];
  return new Set([...own, ...received.flatMap(({ voters }) => voters)]).size;
};

const panel = (title: string, rule: AcceptanceRule, top: number): string[] => {
  const pushes = play(rule);
  const duration = CONTACTS.length + 0.3;
  const { lanes, at } = spaceTime({
    names: NAMES,
    origin: [46, top + 30],
    duration,
    stepWidth: 54,
    laneHeight: 36,
  });
  const arrowOf = ({ round, from, to }: Push, classes: string): string =>
    arrow(at(from, round - 0.8), at(to + Math.sign(from - to) * 0.22, round - 0.1), classes);
  // Votes for b that come later change nothing, and are left out.
  const shown = pushes.filter(({ from, voters }) => from === DORA || voters.length > 0);
  return [
    text([10, top], title, 'start strong'),
    ...lanes,
    ...shown.flatMap((push) => {
      const point = at(push.to, push.round);
      return [
        arrowOf(push, push.voters.length > 0 ? 'blue' : 'amber dashed'),
        circle(point, 9, push.hasDecided ? 'solid' : 'plate'),
        text(point, String(votesAfter(push, pushes)), push.hasDecided ? 'inverse strong' : ''),
      ];
    }),
  ];
};

/** The figure as SVG. */
export const draw = (): string =>
  figure('A Byzantine writer, without and with relayed votes', 424, [
    ...panel('Each agent sends only its own vote', 'direct-votes', 16),
    ...panel('Each agent relays all votes', 'relayed-votes', 186),
    arrow([16, 356], [44, 356], 'blue'),
    text([52, 356], 'state a, with votes', 'start'),
    arrow([16, 380], [44, 380], 'amber dashed'),
    text([52, 380], 'state b, with a vote', 'start'),
    circle([200, 356], 9, 'plate'),
    text([200, 356], '2'),
    text([216, 356], 'has 2 votes for a', 'start'),
    circle([200, 380], 9, 'solid'),
    text([200, 380], '3', 'inverse strong'),
    text([216, 380], 'has 3, and has decided', 'start'),
    text([16, 406], 'Later votes for b change nothing, and are left out.', 'start'),
  ]);
