/** What turns the raw points of a student's labs into a mark: weights and penalties, as numbers and in words. */
import type { Lab } from '#labs/catalog.ts';
import { listed } from '../../context/layout.ts';
import { weightOf } from '../../context/schedule.ts';
import { lateText } from '../formats/told.ts';
import { grouped } from '../report/grouped.ts';
import { labsOverridden, rounded } from './decisions.ts';
import type { Entrant, Entrants } from './entrants.ts';
import { type Lateness, latenessOf, penaltyPercentOf } from './lateness.ts';

export interface Adjustment extends Lateness {
  readonly lab: Lab;
  readonly weight: number;
  /** 0 for a lab whose points the teacher has set. */
  readonly penaltyPercent: number;
}

/** One for each lab that counts, in their order. */
export const adjustmentsOf = (
  entrant: Entrant,
  setting: Pick<Entrants, 'labs' | 'classFile'>,
): readonly Adjustment[] => {
  const { labs, classFile } = setting;
  const overridden = (entrant.decisions ?? []).flatMap(labsOverridden);
  return labs.map((lab) => {
    const lateness = latenessOf(entrant, setting, lab);
    const penalty = overridden.includes(lab) ? undefined : classFile?.penalty;
    const penaltyPercent = penalty ? rounded(penaltyPercentOf(lateness.lateMinutes, penalty)) : 0;
    return { ...lateness, lab, weight: weightOf(classFile, lab), penaltyPercent };
  });
};

const labsText = (some: readonly Adjustment[]): string =>
  `lab ${listed(some.map(({ lab }) => lab.number))}`;

/** Each text once, after the labs that it is about, unless these are all. */
const textsOf = (
  all: readonly Adjustment[],
  textOf: (each: Adjustment) => string | undefined,
): string[] =>
  [...grouped(all, (each) => [textOf(each) ?? []].flat())].map(([text, some]) =>
    some.length === all.length ? text : `${labsText(some)}: ${text}`,
  );

/** `lab 02: 25 minutes late by the student's own commit time, which costs 10%`. */
export const lateTexts = (all: readonly Adjustment[], whose: 'your' | "the student's"): string[] =>
  textsOf(all, ({ lateMinutes, commitTime, penaltyPercent }) => {
    const source = commitTime ? ` by ${whose} own commit time` : '';
    const cost = penaltyPercent > 0 ? `, which costs ${penaltyPercent}%` : '';
    return lateMinutes > 0 ? lateText(lateMinutes) + source + cost : undefined;
  });

export const doubtTexts = (all: readonly Adjustment[]): string[] =>
  textsOf(all, ({ doubt }) => doubt);

/** `2 for lab 07`; empty if each weight is 1. */
export const weightsText = (all: readonly Adjustment[]): string =>
  listed(all.flatMap(({ lab, weight }) => (weight === 1 ? [] : `${weight} for lab ${lab.number}`)));

/** `20% for lab 07`; empty if no lab has a penalty. */
export const penaltiesText = (all: readonly Adjustment[]): string =>
  listed(
    all.flatMap(({ lab, penaltyPercent }) =>
      penaltyPercent === 0 ? [] : `${penaltyPercent}% for lab ${lab.number}`,
    ),
  );
