/** Formats the result of a gossip run of `npm run swarm`, as text and as JSON. */
import chalk from 'chalk';
import { sum } from '#reference/layers/shared/sum.ts';
import { COMMITTEE_CHANCE_MAX } from '#reference/swarm/sizing/committee.ts';
import { closedFormRounds } from '#reference/swarm/sizing/oracle.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { sizeText } from '../../terminal/printable.ts';
import { counted, table } from '../../terminal/text.ts';
import { commandsHere } from '../../terminal/commands-here.ts';
import { grouped, percent, textChart } from './chart.ts';
import { replayWords, type Plan } from './plan.ts';
import type { SwarmPlayed } from './play.ts';
import { exitOfVerdict, explain, verdictOf } from './verdict.ts';

const duration = (milliseconds: number): string =>
  milliseconds >= 1_000
    ? `${(milliseconds / 1_000).toFixed(2)} s`
    : `${milliseconds.toFixed(milliseconds < 10 ? 2 : 0)} ms`;

const totalsOf = ({
  rounds,
}: SwarmPlayed): { readonly contacts: number; readonly bytes: number } => ({
  contacts: sum(rounds.map(({ contacts }) => contacts)),
  bytes: sum(rounds.map(({ bytes }) => bytes)),
});

/** What was set up, in words. */
export const titleOf = ({ agents, fanOut, engine, rule, lie, liars, groups }: Plan): string =>
  [
    `${grouped(agents)} agents, fan-out ${fanOut}`,
    groups
      ? `groups of ${groups.size}, ${counted(groups.ambassadors, 'ambassador', 'ambassadors')}`
      : 'flat',
    `engine ${engine}`,
    ...(rule ? [`rule ${rule}`] : []),
    liars > 0 ? `${grouped(liars)} ${liars === 1 ? 'liar' : 'liars'} (${lie})` : 'nobody lies',
  ].join(', ');

const committeeLines = ({ committee, decision }: SwarmPlayed): string[] => {
  if (!committee) return [];
  const { votesMin, faultsMax } = quorumOf(committee.members);
  const rounds = decision ? `in ${decision.rounds.length} rounds` : 'until it was stopped';
  return [
    `committee: ${committee.members} drawn by hash, ${committee.liars} of them lie; ${votesMin} votes decide, it survives up to ${faultsMax} liars`,
    `  (at most one draw in ${grouped(1 / COMMITTEE_CHANCE_MAX)} has more); it voted ${rounds}, with messages; the chart shows how its certificate spreads`,
  ];
};

/** With fewer contacts, a run ends before the JIT compiler has finished, so its time says nothing about the engine. */
const CONTACTS_TIMED_MIN = 1_000_000;

const figureRows = (
  plan: Plan,
  played: SwarmPlayed,
  bareMs: number | undefined,
): (readonly string[])[] => {
  const { rounds, expected, playMs, crossGroupShare, decision } = played;
  const { contacts, bytes } = totalsOf(played);
  const oracle = expected
    ? `${expected.length} expected, ${closedFormRounds(plan.agents, plan.fanOut).toFixed(1)} by log(2k+1) n + log(k+1) ln n without silent agents`
    : plan.groups
      ? 'about twice the flat swarm'
      : 'bounded by the votes that are needed';
  const checks = decision && plan.engine === 'messages' ? decision.checks : undefined;
  return [
    ['rounds', String(rounds.length), oracle],
    ['contacts', grouped(contacts), `${(contacts / plan.agents).toFixed(1)} per agent`],
    [
      'bytes, at most',
      sizeText(bytes),
      plan.engine === 'messages'
        ? 'as the messages would be on a wire'
        : 'a digest each way, and the state if one side lacks it',
    ],
    [
      'time of the rounds',
      duration(playMs),
      bareMs === undefined
        ? plan.engine === 'messages'
          ? 'including signatures'
          : 'of the rounds that were played'
        : contacts < CONTACTS_TIMED_MIN
          ? 'too few contacts to measure: this is mostly compile time'
          : `bare loop of as many random writes ${duration(bareMs)}: ${(playMs / bareMs).toFixed(2)} times`,
    ],
    ...(contacts >= CONTACTS_TIMED_MIN
      ? [
          [
            'a contact',
            `${((playMs / contacts) * 1e6).toFixed(1)} ns`,
            plan.engine === 'skipping'
              ? 'on average: most contacts are counted, but not played'
              : 'simulated on one core, without a network',
          ],
        ]
      : []),
    ...(crossGroupShare === undefined
      ? []
      : [
          [
            'across groups',
            percent(crossGroupShare),
            'of all contacts; in a flat swarm nearly all',
          ],
        ]),
    ...(checks
      ? [
          [
            'signatures',
            `${grouped(checks.made)} verified`,
            `of ${grouped(checks.asked)} received: each is verified only once`,
          ],
        ]
      : []),
  ];
};

/** Prints a run; `bareMs` is what the calibration loop took. */
export const printRun = (plan: Plan, played: SwarmPlayed, bareMs: number | undefined): void => {
  const verdict = verdictOf(plan, played);
  console.log(titleOf(plan));
  for (const line of committeeLines(played)) console.log(line);
  console.log('');
  console.log('round, and the share of the correct agents that hold a state of the writer:');
  for (const line of textChart(played)) console.log(line);
  console.log('');
  for (const line of table(['', '', 'for comparison'], figureRows(plan, played, bareMs))) {
    console.log(`  ${line}`);
  }
  console.log('');
  const [first = '', ...others] = explain(plan, played, verdict);
  const colour = verdict === 'converged' ? chalk.green : chalk.red;
  console.log(colour(first));
  for (const line of others) console.log(line);
  for (const line of evidenceLines(played)) console.log(line);
  if (played.traceHash !== '') console.log(`trace ${played.traceHash}`);
  console.log(`again: ${commandsHere(replayWords(plan))}`);
};

const evidenceLines = ({ decision }: SwarmPlayed): string[] => {
  const caught = decision?.evidence.map(({ by }) => by) ?? [];
  if (caught.length === 0) return [];
  const shown = caught.slice(0, 8).join(', ') + (caught.length > 8 ? ', ...' : '');
  return [
    `evidence that anybody can check: ${caught.length} signed two states for one version (agents ${shown})`,
  ];
};

/** The result of a run, for the option `json`. */
export const jsonOf = (plan: Plan, played: SwarmPlayed, bareMs: number | undefined): object => {
  const { rounds, correct, informed, expected, traceHash, playMs, decision, committee } = played;
  const verdict = verdictOf(plan, played);
  return {
    ok: exitOfVerdict(verdict) === 0,
    verdict,
    reason: explain(plan, played, verdict),
    plan,
    again: replayWords(plan),
    traceHash,
    correct,
    informed,
    ...totalsOf(played),
    rounds,
    ...(expected ? { oracle: { rounds: expected.length, shares: expected } } : {}),
    playMs,
    ...(bareMs === undefined ? {} : { bareMs }),
    ...(committee ? { committee } : {}),
    ...(played.crossGroupShare === undefined ? {} : { crossGroupShare: played.crossGroupShare }),
    ...(decision
      ? {
          safe: decision.isSafe,
          // No rule promises a decision if the writer lies. This field says whether there was one.
          live: verdict === 'converged',
          accepted: Object.fromEntries(decision.accepted),
          equivocators: decision.evidence.map(({ by }) => by),
        }
      : {}),
  };
};
