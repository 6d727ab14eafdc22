/**
 * Check 13.8 of lab 13 (hierarchical swarm) asks the learner which groups never get an update, because super-peers have
 * crashed. The right answer comes from a simulated run.
 */
import type { Check } from '#checkpoint';
import type { Letter, Swarm } from '#given/lab-13-hierarchical-swarm';
import { comparing, printed, type Part } from '#labs/harness/checks/answering.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Group } from '../given.ts';
import { overlayOf, spread } from '../swarm.ts';

const LETTERS: readonly Letter[] = ['a', 'b', 'c', 'd', 'e'];
const SIZE = 5;

const byNumber = (left: number, right: number): number => left - right;
const byLetter = (valueOf: (letter: Letter) => Group): Swarm['groups'] =>
  Object.fromEntries(LETTERS.map((letter) => [letter, valueOf(letter)])) as Swarm['groups'];

/**
 * In two groups all super-peers have crashed, and in each of two others one member has. The first update begins outside
 * the groups that are cut off, and the second one inside one of them.
 */
const drawSwarm = (own: Random): Swarm => {
  const groups = byLetter((letter) => {
    const first = SIZE * LETTERS.indexOf(letter);
    return Array.from({ length: SIZE }, (_, place) => first + place);
  });
  const drawn = byLetter((letter) => own.shuffle(groups[letter]));
  const ambassadors = byLetter((letter) => drawn[letter].slice(0, 2).sort(byNumber));
  const [silenced, too, half, other] = own.shuffle(LETTERS) as [Letter, Letter, Letter, Letter];
  return {
    groups,
    ambassadors,
    silent: [...ambassadors[silenced], ...ambassadors[too], drawn[half][0]!, drawn[other][4]!].sort(
      byNumber,
    ),
    first: drawn[half][3]!,
    second: drawn[silenced][3]!,
  };
};

/** Groups in which nobody gets the update that begins with this agent. */
const darkIn = ({ groups, ambassadors, silent }: Swarm, source: number): readonly Letter[] => {
  const lowest = LETTERS.map((letter) => groups[letter]);
  const top = LETTERS.flatMap((letter) => ambassadors[letter]);
  const run = spread(overlayOf(LETTERS.length * SIZE, [lowest, [top]]), {
    source,
    silent,
    seed: 1,
  });
  for (const _ of run.rounds());
  return LETTERS.filter((letter) =>
    groups[letter].every((agent) => run.learnedIn(agent) === undefined),
  );
};

const MESSAGES = [
  {
    name: 'first',
    because: 'an update from outside reaches a group unless all its super-peers have crashed',
  },
  {
    name: 'second',
    because: 'an update leaves its group only through a super-peer that has not crashed',
  },
] as const;

const isSame = (answer: unknown, right: readonly Letter[]): boolean =>
  Array.isArray(answer) &&
  answer.length === right.length &&
  right.every((letter) => answer.includes(letter));

export const traceCheck: Check = comparing<Swarm>({
  id: '13.8',
  verb: 'trace',
  law: 'You can say which groups never get the update',
  points: 8,
  symbol: 'trace',
  form: { first: ['string'], second: ['string'] },
  draw: ({ own }) => [drawSwarm(own)],
  argumentsOf: (swarm) => [swarm],
  inputText: ({ silent, first, second }) =>
    `crashed: ${silent.join(', ')}; the updates begin with ${first} and ${second}`,
  partsOf: (swarm, answer) =>
    MESSAGES.map(({ name, because }): Part => ({
      isRight: isSame(answer[name], darkIn(swarm, swarm[name])),
      diagnosis: name === 'first' ? 'trace-first' : 'trace-second',
      headline: `Your list of groups for the ${name} update is wrong`,
      saw: answer[name] === undefined ? 'no answer' : `your answer: ${printed(answer[name])}`,
      expected: 'another list of groups',
      because,
    })),
  question: ({ groups, ambassadors, silent, first, second }) => ({
    lines: [
      '25 agents are in five groups. Each group has two super-peers, and the ten super-peers are a group too:',
      ...LETTERS.map(
        (letter) =>
          `  ${letter}  agents ${groups[letter].join(', ')}; super-peers ${ambassadors[letter].join(' and ')}`,
      ),
      `Six agents have crashed: ${silent.join(', ')}. They neither ask nor answer.`,
      'In every round, each agent contacts one other agent in each of its groups. This goes on for many rounds.',
      `The first update begins with agent ${first}, and the second one with agent ${second}.`,
      'In which groups does nobody ever get the first update, and in which ones the second?',
    ],
  }),
  proves: 'two updates among 25 agents, drawn for you',
});
