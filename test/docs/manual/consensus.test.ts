/** The pages on consensus, in the manual and in the course, agree with the code. */
import { describe, expect, it } from 'vitest';
import { grouped } from '#reference/commands/swarm/chart.ts';
import { advise } from '#reference/commands/swarm/consensus/advise.ts';
import { algorithm } from '#reference/commands/swarm/consensus/algorithm.ts';
import { COMPARE_AGENTS_MAX } from '#reference/commands/swarm/consensus/compare.ts';
import { swarm } from '#reference/commands/swarm/swarm.ts';
import { CALLS_PER_VICTIM_DEFAULT } from '#reference/swarm/agents/adversaries.ts';
import { CANARIES, CATALOG } from '#reference/swarm/consensus/catalog.ts';
import {
  ALGORITHM_LIES,
  MIXTURE_CALM_ROUND,
  SLOW_ROUNDS,
} from '#reference/swarm/consensus/faults.ts';
import { LAWS } from '#reference/swarm/consensus/laws.ts';
import { COPIES_MAX } from '#reference/swarm/consensus/tampering.ts';
import {
  COMMITTEE_AGENTS_MIN,
  COMMITTEE_LIAR_SHARE,
  DELAYS_PER_GOSSIP_ROUND,
  PRICES_DEFAULT,
} from '#reference/swarm/sizing/strategy.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { inProcessOf } from '#test/support/command.ts';
import {
  code,
  fenced,
  hasTables,
  listOf,
  namesUnder,
  pageOf,
  sectionOf,
  table,
  wordsOf,
} from './page.ts';
import { shortWordsOf } from './words.ts';

const PAGE = 'consensus';
const CHAPTER = 'modules/consensus.md';

const ran = (words: string) => inProcessOf({ node: swarm, reportFailure })(...words.split(' '));
const printed = async (words: string): Promise<string> => (await ran(words)).out.trimEnd();

hasTables(PAGE, {
  laws: () => listOf(Object.entries(LAWS)),
  algorithms: () =>
    table(
      ['name', 'source', 'replaces a faulty leader', 'agents in a run, at most'],
      Object.entries(CATALOG).map(([name, { source, replacesLeader, agentsMax }]) => [
        code(name),
        source,
        replacesLeader ? 'yes' : 'no',
        grouped(agentsMax),
      ]),
    ),
  canaries: () =>
    listOf(
      Object.entries(CANARIES).map(([name, { summary, algorithms }]) => [
        name,
        `${summary} (${algorithms.join(', ')})`,
      ]),
    ),
  'algorithm words': () => shortWordsOf('swarm', algorithm.optionSpec, 'algorithm many canary'),
  'advise words': () => wordsOf(advise.optionSpec),
});

it('has the lies and the numbers of the code', () => {
  expect(namesUnder(PAGE, 'Faults').sort()).toEqual(ALGORITHM_LIES.toSorted());
  const page = pageOf(PAGE).replace(/\s+/g, ' ');
  const { messageMs, checkMs, messagesPerAgentBound } = PRICES_DEFAULT;
  for (const fact of [
    `${CALLS_PER_VICTIM_DEFAULT} copies`,
    `up to ${COPIES_MAX} changed copies`,
    `agent 0 by ${SLOW_ROUNDS} rounds`,
    `until round ${MIXTURE_CALM_ROUND}.`,
    `at most ${COMPARE_AGENTS_MAX} agents`,
    `fewer than ${grouped(messagesPerAgentBound)} messages for each agent`,
    `From ${COMMITTEE_AGENTS_MIN} agents on`,
    `sized for ${100 * COMMITTEE_LIAR_SHARE} %`,
    `peak load * ${messageMs} ms + peak checks * ${checkMs} ms`,
    `${DELAYS_PER_GOSSIP_ROUND} message delays`,
  ]) {
    expect(page).toContain(fact);
  }
});

it('shows three commands in which liars that tamper break validity', async () => {
  const commands = pageOf(PAGE).match(/(?<=^ {4}npm run swarm ).*lie tamper.*/gm)!;
  expect(commands).toHaveLength(3);
  for (const words of commands) expect(await printed(words)).toContain('VALIDITY IS BROKEN');
});

it('shows the invisible character by which a tampered value differs from a request', async () => {
  const out = await printed('4 algorithm raft lie tamper liars 1 seed 8');
  expect(out).toContain('decided "\\u0003plan 0"');
  expect(out).not.toContain('\u0003');
});

it.each([
  ['a run', 'algorithm raft'],
  ['many', '4 algorithm raft many 100 canary stale-leader seed 1'],
  ['compare', '2 compare'],
  ['advise', 'advise'],
])('has the fields of %s', async (name, words) => {
  const fields = Object.keys(JSON.parse(await printed(`${words} json`)) as object);
  expect(['ok', 'reason', ...namesUnder(PAGE, `Fields of ${name}`)].sort()).toEqual(fields.sort());
});

describe('the course', async () => {
  const BROADCAST = 'modules/13-swarm-consensus.md';
  const commandsUnder = (heading: string, page: string): string[] =>
    sectionOf(page, heading).match(/(?<=^ {4}npm run swarm ).*/gm)!;
  /** For each command of a section, the paragraphs of its output. */
  const outputsUnder = (heading: string, page = CHAPTER): Promise<string[][]> =>
    Promise.all(
      commandsUnder(heading, page).map(async (words) => (await printed(words)).split('\n\n')),
    );
  const verdictOf = (output: string[]): string => output.at(-1)!.split('\n')[0]!;

  const violationOf = (output: string[]): string =>
    /AGREEMENT IS BROKEN.*/.exec(output.join('\n'))![0];

  const [forged] = await outputsUnder('Predict Before You Code', BROADCAST);
  const [compared] = await outputsUnder('What a Decision Costs');
  const [equivocated] = await outputsUnder('What if the leader equivocates?');
  const [isolated] = await outputsUnder('What must a new leader know?');
  const planted = await outputsUnder('The same idea in Raft and HotStuff');
  const impatient = await outputsUnder('What if the timeout is too short?');
  const advised = await outputsUnder('Choosing an Algorithm');

  /** The titles of the columns, and one part of the comparison. */
  const partOf = (title: string) => {
    const [titles, ...parts] = compared![1]!.split(/\n(?=\S)/);
    return fenced(
      'text',
      titles!,
      parts.find((part) => part.startsWith(title))!,
    );
  };

  hasTables(CHAPTER, {
    table: () => partOf('a correct leader'),
    'cost of a view change': () => partOf('a new leader'),
    'lying leader': () => fenced('text', equivocated![1]!),
    'new leader': () => fenced('text', isolated![1]!),
    'without protection': () => fenced('text', ...planted.map(violationOf)),
    timeout: () => fenced('text', ...impatient.map(verdictOf)),
  });

  describe('on broadcast', () => {
    hasTables(BROADCAST, { 'forged state': () => fenced('text', forged![1]!) });
  });

  it('is right that one forger deceives all others', () => {
    expect(verdictOf(forged!)).toMatch(/^SAFETY IS BROKEN.*\(999 accepted/);
  });

  it('shows that only relayed votes give totality', async () => {
    const [direct, relayed] = await outputsUnder('Certificates Give Totality', BROADCAST);
    expect(direct!.join('\n')).toContain('NOT EVERYBODY: 4 of 7 correct agents');
    expect(relayed!.join('\n')).toContain('all 7 correct agents hold the same state');
  });

  it('plants three bugs that break agreement', () => {
    expect(planted).toHaveLength(3);
    for (const output of planted) expect(output.join('\n')).toContain('AGREEMENT IS BROKEN');
  });

  it('has one case for each consensus algorithm, and one for a committee', () => {
    const chosen = advised.map((output) => /Choose (.+?):/.exec(output.join('\n'))?.[1]);
    expect(chosen).toEqual(['Raft', 'PBFT', 'HotStuff', 'PBFT in a committee']);
    expect(sectionOf(CHAPTER, 'Choosing an Algorithm').match(/(?<=: ).+(?=\.\*\*)/g)).toEqual(
      chosen,
    );
    expect(advised[2]!.join('\n')).toMatch(/4\s497\s000 .* 11\s992/);
    expect(advised[3]!.join('\n')).toMatch(/a committee of 88; 100\s000 may lie/);
  });
});
