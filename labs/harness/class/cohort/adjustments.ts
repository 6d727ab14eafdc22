/**
 * Computes the weights and late penalties that turn a student's raw points into a mark in `npm run grade cohort`, and
 * describes them in words.
 */
import { capital } from '#reference/terminal/words.ts';
import type { Lab } from '#labs/catalog.ts';
import { listed } from '../../context/layout.ts';
import type { Penalty } from '../../context/schedule-text.ts';
import { weightOf } from '../../context/schedule.ts';
import { lateText } from '../formats/told.ts';
import { grouped } from '../report/grouped.ts';
import { lateDayOf } from './deadline.ts';
import { labsOverridden, rounded } from './decisions.ts';
import type { Entrant, Entrants, Lateness } from './entrants.ts';
import { latenessOf } from './lateness.ts';

export interface Adjustment extends Lateness {
  readonly lab: Lab;
  readonly weight: number;
  /** The penalty is 0 for a lab whose points the teacher has set. */
  readonly penaltyPercent: number;
}

/** The share of its points that a lab loses, in percent. */
export const penaltyPercentOf = (lateMinutes: number, penalty: Penalty | undefined): number => {
  const { percentPerDay = 0, percentMax = 100 } = penalty ?? {};
  return rounded(Math.min(percentMax, percentPerDay * lateDayOf(lateMinutes)));
};

/** The points that are left after a penalty. */
export const lessPenalty = (points: number, penaltyPercent: number): number =>
  rounded((points * (100 - penaltyPercent)) / 100);

/** Returns a student's adjustment for each lab that counts, in the order of the labs. */
export const adjustmentsOf = (
  entrant: Entrant,
  setting: Pick<Entrants, 'labs' | 'classFile'>,
): readonly Adjustment[] => {
  const { labs, classFile } = setting;
  const overridden = (entrant.decisions ?? []).flatMap(labsOverridden);
  return labs.map((lab) => {
    const lateness = latenessOf(entrant, setting, lab);
    const penalty = overridden.includes(lab) ? undefined : classFile?.penalty;
    const penaltyPercent = penaltyPercentOf(lateness.lateMinutes, penalty);
    return { ...lateness, lab, weight: weightOf(classFile, lab), penaltyPercent };
  });
};

/**
 * Returns each distinct text with the labs that it applies to: `01 and 02`, or an empty string if it applies to all.
 */
const byText = (all: readonly Adjustment[], textOf: (each: Adjustment) => string | undefined) =>
  [...grouped(all, (each) => [textOf(each) ?? []].flat())].map(([text, some]) => ({
    text,
    labs: some.length < all.length ? listed(some.map(({ lab }) => lab.number)) : '',
  }));

const notesOf = (
  all: readonly Adjustment[],
  textOf: (each: Adjustment) => string | undefined,
): string[] => byText(all, textOf).map(({ labs, text }) => (labs ? `lab ${labs}: ${text}` : text));

const lateTextOf = (
  { lateMinutes, commitTime, penaltyPercent }: Adjustment,
  whose: string,
): string | undefined => {
  const source = commitTime ? ` by ${whose} own commit time` : '';
  const cost = penaltyPercent > 0 ? `, which costs ${penaltyPercent}%` : '';
  return lateMinutes > 0 ? lateText(lateMinutes) + source + cost : undefined;
};

/** Describes the late labs: `lab 02: 25 minutes late by the student's own commit time, which costs 10%`. */
export const lateTexts = (all: readonly Adjustment[]): string[] =>
  notesOf(all, (each) => lateTextOf(each, "the student's"));

/**
 * Describes which version of a lab counts: `lab 02: the punctual version counts, with 85 points, and not the later one,
 * with 80 points`.
 */
export const versionTexts = (all: readonly Adjustment[]): string[] =>
  notesOf(all, ({ versions }) => versions?.text);

/** Describes the late labs and the versions that count, in sentences for the student. */
export const lateSentences = (all: readonly Adjustment[]): string[] => [
  ...byText(all, (each) => lateTextOf(each, 'your')).map(({ labs, text }) =>
    labs ? `Lab ${labs} came ${text}.` : `Handed in ${text}.`,
  ),
  ...versionTexts(all).map((text) => `${capital(text)}.`),
];

export const doubtTexts = (all: readonly Adjustment[]): string[] =>
  notesOf(all, ({ doubt }) => doubt);

/** Lists the weights, such as `2 for lab 07`. The text is empty if each weight is 1. */
export const weightsText = (all: readonly Adjustment[]): string =>
  listed(all.flatMap(({ lab, weight }) => (weight === 1 ? [] : `${weight} for lab ${lab.number}`)));

/** Lists the penalties, such as `20% for lab 07`. The text is empty if no lab has a penalty. */
export const penaltiesText = (all: readonly Adjustment[]): string =>
  listed(
    all.flatMap(({ lab, penaltyPercent }) =>
      penaltyPercent === 0 ? [] : `${penaltyPercent}% for lab ${lab.number}`,
    ),
  );
