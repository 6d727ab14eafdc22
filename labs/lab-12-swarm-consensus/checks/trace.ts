/**
 * Check 12.8 of lab 12 (swarm consensus) asks the learner how many of two states get a quorum if the Byzantine members
 * vote for both.
 */
import type { Check } from '#checkpoint';
import { comparing, fields, printed, type Part } from '#labs/harness/checks/answering.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Random } from '#reference/sim/random.ts';
import { OUTCOMES, type Outcome, type Swarm } from '../given.ts';

const NAMES = ['w', 'x', 'y', 'z'] as const;
const MEMBERS_MAX = 16;

const decidedWith = ({ votesMin, a, b }: Swarm, liars: number): Outcome => {
  const decided = [a, b].filter((honest) => honest + liars >= votesMin);
  return (['none', 'one', 'both'] as const)[decided.length]!;
};

/** The states that get a quorum. */
export const outcomeOf = (swarm: Swarm): Outcome => decidedWith(swarm, swarm.liars);

const drawSwarm = (random: Random, name: string, outcome: Outcome): Swarm => {
  for (;;) {
    const members = 4 + random.integer(MEMBERS_MAX - 3);
    const { faultsMax, votesMin } = quorumOf(members);
    const liars = Math.max(1, faultsMax + random.integer(2));
    const a = random.integer(members - liars + 1);
    const swarm = { name, members, votesMin, liars, a, b: members - liars - a };
    // The Byzantine votes must matter, or an answer that ignores them would be right.
    const isTold = outcome === 'none' || decidedWith(swarm, 0) !== outcome;
    if (Math.min(swarm.a, swarm.b) > 0 && outcomeOf(swarm) === outcome && isTold) return swarm;
  }
};

const textOf = ({ name, members, votesMin, liars, a, b }: Swarm): string =>
  `${name}: ${members} members, quorum ${votesMin}; Byzantine: ${liars}; honest: ${a} got a first, ${b} got b first`;

const swarmsCheck: Check = comparing<readonly Swarm[]>({
  id: '12.8',
  verb: 'trace',
  law: 'You can say when Byzantine agents stop a decision, and when they split it',
  points: 5,
  symbol: 'trace',
  form: { '*': 'string' },
  draw: ({ own }) => {
    const outcomes = own.shuffle([...OUTCOMES, own.pick(OUTCOMES)]);
    return [NAMES.map((name, place) => drawSwarm(own, name, outcomes[place]!))];
  },
  argumentsOf: (swarms) => [swarms],
  inputText: (swarms) => swarms.map(textOf).join('; '),
  partsOf: (swarms, answer) =>
    swarms.map((swarm): Part => {
      const said = answer[swarm.name];
      return {
        isRight: said === outcomeOf(swarm),
        diagnosis: 'trace-outcome',
        headline: `Your answer for swarm ${swarm.name} is wrong`,
        saw: said === undefined ? 'nothing' : printed(said),
        expected: `another of the answers ${OUTCOMES.map((each) => `"${each}"`).join(', ')}`,
        because:
          'each Byzantine member votes for a and for b, and each honest one only for the state that it received first',
      };
    }),
  question: (swarms) => ({
    lines: [
      'In each of four swarms, the writer has signed two states of one version, a and b. All Byzantine members vote for both.',
      'An honest member votes for the state that it received first. In the end, everybody has all votes.',
      ...swarms.map((swarm) => `  ${textOf(swarm)}`),
      'Which states get a quorum: one of them, none, or both?',
    ],
  }),
  proves: 'four swarms, some of them with one Byzantine member too many',
});

/** Wraps `swarmsCheck`. A finding is about one swarm, so its input shows only that swarm. */
export const traceCheck: Check = {
  ...swarmsCheck,
  judge(input, answer) {
    const found = swarmsCheck.judge(input, answer);
    const said = fields(answer);
    const wrong = (input as readonly Swarm[]).find(
      (swarm) => said[swarm.name] !== outcomeOf(swarm),
    );
    return found && wrong && { ...found, input: textOf(wrong) };
  },
};
