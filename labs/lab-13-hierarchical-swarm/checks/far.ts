/**
 * Check 13.6 of lab 13 (hierarchical swarm) limits the cross-site contacts (`far`) of an agent. It also shows the
 * trade-off curve on which the learner's design lies.
 */
import {
  check,
  type Check,
  type Finding,
  type Goal,
  type Parts,
  type Replaceable,
} from '#checkpoint';
import { remembering } from '#labs/harness/checks/remembering.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { grouped } from '#reference/commands/swarm/chart.ts';
import {
  AGENTS,
  build,
  curveLines,
  curveThrough,
  designsAround,
  designText,
  FAR_MAX,
  isSame,
  priceText,
  rowOf,
  type Built,
  type Row,
} from '../curve.ts';
import { functionsOf } from '../parts.ts';
import * as reference from '../reference/overlay.ts';
import { farIn, SITE_AGENTS } from '../swarm.ts';
import { agentsFrom } from './groups.ts';
import { AMBASSADORS, GROUPS } from './slips.ts';
import { slowGrowthOf } from './work.ts';

interface Seen {
  readonly own: Built;
  /** Other designs, which only appear on the curve and do not change the verdict. */
  readonly others: readonly Built[];
  /** Whether `groups` mixes members of many sites in groups that would fit into one site. */
  readonly areStrangers: boolean;
}

const NEIGHBOURS = 10 * SITE_AGENTS;

/** The goal: faster than groups of a whole site, with fewer contacts than the limit. */
const GOAL = { rounds: 11, far: 2 };

const groupsStrangers = (parts: Parts): boolean =>
  farIn(functionsOf(parts).groups(agentsFrom(0, NEIGHBOURS), SITE_AGENTS / 2)) > NEIGHBOURS / 2;

/**
 * Only this check judges whether agents of one site stay together, so the reference's `groups` must not replace one
 * that mixes sites.
 */
const GROUPS_OF_NEIGHBOURS: Replaceable = {
  ...GROUPS,
  hasTheIdea: (parts) => GROUPS.hasTheIdea(parts) && !groupsStrangers(parts),
};

const ownRow = remembering(rowOf);
const referenceRow = remembering((code: typeof reference) => rowOf(build(code, code.design())));

const roundsOf = ({ rounds = Infinity }: Row): number => Number(rounds.toFixed(1));

const why = (own: Row, seen: Seen): Omit<Finding, 'trace'> => {
  // Close to the limit, one decimal would show the limit itself.
  const far = own.far < FAR_MAX + 0.05 ? own.far.toFixed(3) : own.far.toFixed(1);
  const common = {
    headline: `An agent makes ${far} cross-site contacts; the limit is ${FAR_MAX}`,
    input: `${grouped(AGENTS)} agents in sites of ${SITE_AGENTS}; ${designText(own)}`,
    saw: `${far} cross-site contacts of an agent, on average`,
    expected: `at most ${FAR_MAX}`,
  };
  if (seen.areStrangers) {
    return {
      diagnosis: 'groups-of-strangers',
      ...common,
      because:
        'from the agents 0 to 999, groups makes groups that mix sites; agents with close numbers belong together',
      place: { file: 'overlay.ts', symbol: 'groups' },
    };
  }
  if (farIn(seen.own.levels[0]!) / AGENTS > own.farPerRound / 2) {
    return {
      diagnosis: 'groups-across-sites',
      ...common,
      because:
        'most of them are made in the lowest level, by groups that have members in several sites',
    };
  }
  return {
    diagnosis: 'too-many-ambassadors',
    ...common,
    because:
      'most of them are made above the lowest level, where each super-peer makes a contact in every round',
  };
};

export const farCheck: Check = check({
  id: '13.6',
  law: `On average, an agent makes at most ${FAR_MAX} cross-site contacts`,
  points: 14,
  place: { file: 'overlay.ts', symbol: 'design' },
  // The simulated swarm is always the same, so a design that has passed passes again.
  inputs: () => [null],
  uses: [GROUPS_OF_NEIGHBOURS, AMBASSADORS],
  observe(parts, _, __, load = () => parts): Seen {
    const functions = functionsOf(parts);
    const own = build(functions, functions.design());
    const areStrangers = groupsStrangers(parts);
    // A slow `groups` is the subject of 13.7. With a dozen more designs, it would use up the steps here.
    const others = (slowGrowthOf(parts) ? [] : designsAround(own)).flatMap((design) => {
      try {
        return [build(functionsOf(load()), design)];
      } catch {
        // Other designs are the subject of 13.3. The curve only loses a row.
        return [];
      }
    });
    return { own, others, areStrangers };
  },
  judge(_, seen): Finding | undefined {
    const own = ownRow(seen.own);
    if (own.far <= FAR_MAX) return undefined;
    const curve = curveThrough(own, seen.others);
    const finding = why(own, seen);
    const isSize = finding.diagnosis !== 'too-many-ambassadors';
    const rows = isSize ? curve.bySize : curve.byAmbassadors;
    return {
      ...finding,
      trace: rows.map((row) => ({
        text: `${designText(row)}: ${priceText(row)}`,
        ...(isSame(row, own) && { bad: true, mark: 'yours' }),
      })),
    };
  },
  inputText: () => `${grouped(AGENTS)} agents in sites of ${SITE_AGENTS}`,
  proves(_, observations) {
    const own = ownRow(observations[0]!.own);
    const curve = curveThrough(own, observations[0]!.others);
    const other = referenceRow(reference);
    const textOf = (row: Row): string =>
      `${designText(row)} in ${counted(row.levels, 'level')}: ${priceText(row)}; the largest group has ${grouped(row.largest)} members`;
    return [
      `yours, ${textOf(own)}`,
      `the reference, ${textOf(other)}`,
      ...curveLines(curve, own),
    ].join('\n');
  },
  goal(observations): Goal {
    const own = ownRow(observations[0]!.own);
    return {
      isMet: (own.rounds ?? Infinity) <= GOAL.rounds && Number(own.far.toFixed(1)) <= GOAL.far,
      text: `at most ${GOAL.rounds} rounds and ${GOAL.far} cross-site contacts; yours has ${priceText(own)}`,
    };
  },
  figure(observations) {
    const [own, other] = [ownRow(observations[0]!.own), referenceRow(reference)];
    return {
      value: roundsOf(own),
      reference: roundsOf(other),
      unit: 'rounds to spread an update',
      better: 'less',
      price: `${own.far.toFixed(1)} cross-site contacts per agent; the reference has ${other.far.toFixed(1)}`,
    };
  },
});
