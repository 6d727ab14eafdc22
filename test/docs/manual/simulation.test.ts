/** The page on simulation agrees with the code. */
import { describe, expect, it } from 'vitest';
import { ACCEPTANCE_RULES } from '#contracts/swarm.ts';
import { SWARM_LIES } from '#reference/swarm/agents/adversaries.ts';
import { optionSpec as demoWords } from '#reference/commands/demo.ts';
import { sim } from '#reference/commands/sim/sim.ts';
import { historySpec, ledgersSpec, optionSpec as simWords } from '#reference/commands/sim/words.ts';
import { grouped } from '#reference/commands/swarm/chart.ts';
import {
  AGENTS_DEFAULT,
  ENGINES,
  readPlan,
  optionSpec as swarmWords,
} from '#reference/commands/swarm/plan.ts';
import { swarm } from '#reference/commands/swarm/swarm.ts';
import { exitOfVerdict, VERDICTS } from '#reference/commands/swarm/verdict.ts';
import { LIES } from '#reference/sim/adversary/lies.ts';
import { canaries } from '#reference/sim/canary/canary.ts';
import { LAWS } from '#reference/sim/checkers.ts';
import { TACTICS } from '#reference/sim/council/liars.ts';
import { SCENARIOS } from '#reference/sim/council/scenarios.ts';
import { LAWS as LEDGER_LAWS } from '#reference/sim/ledgers/laws.ts';
import { NEMESES } from '#reference/sim/nemesis/draw.ts';
import { VERDICTS as SIM_VERDICTS } from '#reference/sim/simulation.ts';
import { MESSAGE_AGENTS_MAX } from '#reference/swarm/engines/options.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { COMMITTEE_CHANCE_MAX, LIAR_SHARE_BOUND } from '#reference/swarm/sizing/committee.ts';
import { idleChance, lateChance, ROUNDS_MAX } from '#reference/swarm/sizing/oracle.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { readWords } from '#reference/terminal/words.ts';
import { inProcessOf } from '#test/support/command.ts';
import {
  code,
  codesIn,
  hasTables,
  listOf,
  namesUnder,
  pageOf,
  rowsUnder,
  sectionOf,
  wordsOf,
} from './page.ts';
import { shortWordsOf } from './words.ts';

const codesOf = (names: readonly string[]): string => names.map(code).join(', ');

const summariesOf = (named: { readonly [name: string]: { readonly summary: string } }) => () =>
  listOf(Object.entries(named).map(([name, { summary }]) => [name, summary]));

hasTables('simulation', {
  'demo words': () => wordsOf(demoWords),
  'sim words': () =>
    shortWordsOf(
      'sim',
      simWords,
      'seed ledgers history mixture many canary json envelope html to text mermaid',
    ),
  'ledgers words': () => shortWordsOf('sim ledgers', ledgersSpec, 'seed with json envelope'),
  'history words': () => shortWordsOf('sim history', historySpec, 'json envelope html to'),
  'ledgers laws': () => listOf(Object.entries(LEDGER_LAWS)),
  nemeses: () => {
    const names = Object.keys(NEMESES);
    const lies = names.filter((name) => Object.hasOwn(LIES, name));
    const others = names.filter((name) => !lies.includes(name));
    return `- Without a liar: ${codesOf(others)}\n- With a liar: ${codesOf(lies)}`;
  },
  canaries: () =>
    [...Map.groupBy(Object.entries(canaries), ([, { laws }]) => laws.map(code).join(' or '))]
      .map(([laws, caught]) => `- ${laws} catches ${codesOf(caught.map(([name]) => name))}`)
      .join('\n'),
  tactics: () => summariesOf(TACTICS)(),
  scenarios: () =>
    listOf(
      Object.entries(SCENARIOS).map(([name, { summary, stewardsMin }]) => [
        name,
        `${summary} (stewards: ${stewardsMin} or more)`,
      ]),
    ),
});

hasTables('swarm', {
  'swarm words': () =>
    shortWordsOf('swarm', swarmWords, 'anyway seed svg metrics otlp page json envelope'),
});

const printed = async (command: typeof sim, words: string): Promise<string> =>
  (await inProcessOf({ node: command, reportFailure })(...words.split(' '))).out;

const planOf = (words: string) => readPlan(readWords(words.split(' '), swarmWords, 1));

it.each([
  ['Laws', 'simulation', LAWS],
  ['Engines', 'swarm', ENGINES],
  ['Rules', 'swarm', ACCEPTANCE_RULES],
  ['Lies', 'swarm', SWARM_LIES],
])('lists all %s', (heading, page, names) => {
  expect(namesUnder(page, heading)).toEqual(names);
});

it.each([
  ['sim', 'The simulator', 'simulation', sim],
  ['sim', 'Churn', 'simulation', sim],
  ['swarm', 'A run', 'swarm', swarm],
])('shows what %s prints under %s', async (name, heading, page, command) => {
  const [typed = '', ...shown] = /(?:^ {4}.*\n)+/m
    .exec(sectionOf(page, heading))![0]
    .trim()
    .split(/\n +/);
  const plain = (text: string): string => text.replace(/took [\d.]+ s/, '').replace(/\s+/g, ' ');
  const out = await printed(command, typed.replace(`$ npm run ${name} `, ''));
  expect(plain(out)).toContain(plain(shown.filter((line) => line !== '...').join(' ')));
});

describe('the swarm', () => {
  it('has the bounds of the code', () => {
    const page = pageOf('swarm').replace(/\s+/g, ' ');
    const agentsMax = grouped(MESSAGE_AGENTS_MAX);
    for (const bound of [
      `By default it is ${grouped(AGENTS_DEFAULT)}.`,
      `| at most ${agentsMax} |`,
      `more than ${agentsMax} members`,
      `at most ${COMMITTEE_CHANCE_MAX}.`,
      `A share of ${LIAR_SHARE_BOUND} or more`,
      `more than ${ROUNDS_MAX} rounds`,
    ]) {
      expect(page).toContain(bound);
    }
    const [, memory] = /fit in (\d+ MiB)/.exec(page)!;
    expect(() => planOf('2000000000')).toThrow(`at most ${memory}`);
  });

  it('has the quorum of the code', () => {
    expect(sectionOf('swarm', 'Rules')).toMatch(
      /f += floor\(\(n - 1\) \/ 3\)\n +quorum = floor\(\(n \+ f\) \/ 2\) \+ 1\n/,
    );
    for (let n = 1; n <= 20; n++) {
      const f = Math.floor((n - 1) / 3);
      expect(quorumOf(n)).toMatchObject({ faultsMax: f, votesMin: Math.floor((n + f) / 2) + 1 });
    }
  });

  it('has committees of these sizes', () => {
    const rows = rowsUnder('swarm', 'Committees');
    const sizeOf = (share = '') => planOf(`1000000 rule committee liars ${share}`).committee;
    expect(rows).toHaveLength(2);
    expect(rows).toEqual(rows.map(([share]) => [share, String(sizeOf(share))]));
  });

  it('is late with these chances', () => {
    expect(sectionOf('swarm', 'Expected rounds')).toContain(
      'q = (s * e^-(1 - s))^k\n    chance that a run is more than x rounds late < x * q^(x - 1)\n',
    );
    for (const s of [1 / 10, 1 / 3, 1 / 2]) {
      const spreading = { agents: 1e6, fanOut: 1, silentShare: s };
      const q = s * Math.exp(-(1 - s));
      expect(idleChance(spreading)).toBeCloseTo(q, 5);
      expect(idleChance({ ...spreading, fanOut: 2 })).toBeCloseTo(q ** 2, 5);
      expect(lateChance(spreading, 3)).toBeCloseTo(3 * q ** 2, 5);
    }
  });
});

describe('JSON', () => {
  const fieldsOf = async (command: typeof sim, runs: readonly string[]): Promise<string[]> => {
    const lines = await Promise.all(runs.map((words) => printed(command, `${words} json`)));
    return [...new Set(lines.flatMap((line) => Object.keys(JSON.parse(line) as object)))].sort();
  };

  it('has the fields and verdicts of sim', async () => {
    const small = 'seed 1 nodes 2 entries 3 partitions 0 crashes 0';
    expect(namesUnder('simulation', 'Fields of sim').sort()).toEqual(
      await fieldsOf(sim, [
        small,
        `${small} churn 0.5 canary mint keep 1`,
        'seed 1 stewards 1 scenario replace',
      ]),
    );
    const [, verdicts = ''] = rowsUnder('simulation', 'Fields of sim').find(
      ([name]) => name === '`verdict`',
    )!;
    expect(codesIn(verdicts).sort()).toEqual([...SIM_VERDICTS].sort());
  });

  it('has the fields and verdicts of swarm', async () => {
    expect(namesUnder('swarm', 'Fields of swarm').sort()).toEqual(
      await fieldsOf(swarm, ['20 seed 1 rule committee', '20 seed 1 groups 10']),
    );
    expect(rowsUnder('swarm', 'Verdicts of swarm').map(([name, , exit]) => [name, exit])).toEqual(
      VERDICTS.map((verdict) => [code(verdict), String(exitOfVerdict(verdict))]),
    );
  });
});
