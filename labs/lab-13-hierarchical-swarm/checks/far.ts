/** 13.6: how many cross-site contacts an agent makes, and the curve on which the design lies. */
import { check, type Check, type Finding, type Goal, type Place } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import { grouped } from '#reference/commands/swarm/chart.ts';
import {
  AGENTS,
  curveLines,
  curveThrough,
  designText,
  FAR_MAX,
  isSame,
  priceText,
  rowOf,
  type Curve,
  type Row,
} from '../curve.ts';
import { functionsOf } from '../parts.ts';
import * as reference from '../reference/overlay.ts';
import { farIn, SITE_AGENTS } from '../swarm.ts';
import { growsTooFast, readsOf } from './work.ts';

interface Seen {
  readonly own: Row;
  readonly curve: Curve;
  /** Groups that fit into a site have members of many sites. */
  readonly areStrangers: boolean;
  /** Most cross-site contacts are made in the lowest level. */
  readonly isFarBelow: boolean;
}

const NEIGHBOURS = Array.from({ length: 10 * SITE_AGENTS }, (_, agent) => agent);

/** The goal: faster than groups of a whole site, with fewer contacts than the limit. */
const GOAL = { rounds: 11, far: 2 };

const GROUPS: Place = { file: 'overlay.ts', symbol: 'groups' };

const why = ({ own, areStrangers, isFarBelow }: Seen): Omit<Finding, 'trace'> => {
  const common = {
    headline: `An agent makes ${own.far.toFixed(1)} cross-site contacts; the limit is ${FAR_MAX}`,
    input: `${grouped(AGENTS)} agents in sites of ${SITE_AGENTS}; ${designText(own)}`,
    saw: `${own.far.toFixed(1)} cross-site contacts of an agent, on average`,
    expected: `at most ${FAR_MAX}`,
  };
  if (areStrangers) {
    return {
      diagnosis: 'groups-of-strangers',
      ...common,
      because:
        'from the agents 0 to 999, groups makes groups that mix sites; agents with close numbers belong together',
      place: GROUPS,
    };
  }
  if (isFarBelow) {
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
  // The world does not change: a design that has passed passes again.
  inputs: () => [null],
  observe(parts): Seen {
    const functions = functionsOf(parts);
    const own = rowOf(functions, functions.design());
    /** Cross-site contacts of an agent in a round, in the lowest level. */
    const farWith = (size: number): number =>
      farIn(functions.groups(NEIGHBOURS, size)) / NEIGHBOURS.length;
    // A slow `groups` is the subject of 13.7. With a dozen more designs, it would run out of time here.
    const isSlow = growsTooFast(readsOf(parts));
    return {
      own,
      curve: isSlow ? { byAmbassadors: [own], bySize: [own] } : curveThrough(functions, own),
      areStrangers: farWith(SITE_AGENTS / 2) > 1 / 2,
      isFarBelow: farWith(own.size) > own.farPerRound / 2,
    };
  },
  judge(_, seen): Finding | undefined {
    const { own, curve } = seen;
    if (own.far <= FAR_MAX) return undefined;
    const finding = why(seen);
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
    const { own, curve } = observations[0]!;
    const other = rowOf(reference, reference.design());
    const textOf = (row: Row): string =>
      `${designText(row)} in ${counted(row.levels, 'level')}: ${priceText(row)}; the largest group has ${grouped(row.largest)} members`;
    return [
      `yours, ${textOf(own)}`,
      `the reference, ${textOf(other)}`,
      ...curveLines(curve, own),
    ].join('\n');
  },
  goal(observations): Goal {
    const { own } = observations[0]!;
    return {
      isMet: (own.rounds ?? Infinity) <= GOAL.rounds && Number(own.far.toFixed(1)) <= GOAL.far,
      text: `at most ${GOAL.rounds} rounds and ${GOAL.far} cross-site contacts; yours has ${priceText(own)}`,
    };
  },
});
