/** 13.6: how often the news leaves a site, and the curve on which the design lies. */
import { check, type Check, type Finding, type Place } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import { grouped } from '#reference/commands/swarm/chart.ts';
import {
  AGENTS,
  curveLines,
  curveThrough,
  designText,
  FAR_MAX,
  isSame,
  rowOf,
  rowText,
  type Curve,
  type Row,
} from '../curve.ts';
import { functionsOf } from '../parts.ts';
import * as reference from '../reference/overlay.ts';
import { farIn, SITE_AGENTS } from '../swarm.ts';

interface Seen {
  readonly own: Row;
  readonly curve: Curve;
  /** Groups that fit into a site have members of many sites. */
  readonly areStrangers: boolean;
  /** Of the far contacts, most are made in the lowest level. */
  readonly isFarBelow: boolean;
}

const NEIGHBOURS = Array.from({ length: 10 * SITE_AGENTS }, (_, agent) => agent);

const GROUPS: Place = { file: 'overlay.ts', symbol: 'groups' };

const why = ({ own, areStrangers, isFarBelow }: Seen): Omit<Finding, 'trace'> => {
  const common = {
    headline: `An agent makes ${own.far.toFixed(1)} contacts that leave its site; the limit is ${FAR_MAX}`,
    input: `${grouped(AGENTS)} agents in sites of ${SITE_AGENTS}; ${designText(own)}`,
    saw: `${own.far.toFixed(1)} far contacts of an agent, on average`,
    expected: `at most ${FAR_MAX}`,
  };
  if (areStrangers) {
    return {
      diagnosis: 'groups-of-strangers',
      ...common,
      because: 'members of one group are in many sites, although the list has neighbours together',
      place: GROUPS,
    };
  }
  if (isFarBelow) {
    return {
      diagnosis: 'groups-across-sites',
      ...common,
      because: 'a group with members in two sites makes far contacts in every round',
    };
  }
  return {
    diagnosis: 'too-many-ambassadors',
    ...common,
    because: 'each ambassador makes a far contact in every round',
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
    /** Far contacts of an agent in a round, in groups of neighbours. */
    const farWith = (size: number): number =>
      farIn(functions.groups(NEIGHBOURS, size)) / NEIGHBOURS.length;
    return {
      own,
      curve: curveThrough(functions, own),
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
      trace: [
        {
          text: `${isSize ? 'size' : 'ambassadors'}, rounds, far contacts, largest group; x cuts off too many:`,
        },
        ...rows.map((row) => ({
          text: rowText(row, isSize ? 'size' : 'ambassadors', own),
          ...(isSame(row, own) && { bad: true, mark: 'yours' }),
        })),
      ],
    };
  },
  inputText: () => `${grouped(AGENTS)} agents in sites of ${SITE_AGENTS}`,
  proves(_, observations) {
    const { own, curve } = observations[0]!;
    const other = rowOf(reference, reference.design());
    const priceText = (row: Row): string =>
      `${designText(row)} in ${counted(row.levels, 'level')}: ${row.far.toFixed(1)} far contacts of an agent in ${Math.round(row.rounds ?? Infinity)} rounds; the largest group has ${grouped(row.largest)} members, who all know each other`;
    return [
      `yours, ${priceText(own)}`,
      `the reference, ${priceText(other)}`,
      ...curveLines(curve, own),
    ].join('\n');
  },
});
