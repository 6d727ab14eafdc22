/**
 * The types of the data that the build gives to the page of the workbench (the labs in a browser). All of it is JSON.
 */
import type { Check, HintsByDiagnosis } from '../checkpoint.ts';
import type { Penalty, ScheduledLab } from '../harness/context/schedule-text.ts';
import type { Seeds } from '../harness/grading/target.ts';
import type { Verdict } from '../harness/verdict/verdict.ts';
import type { PageContent } from '../../reference/picture/drawing.ts';
import type { Texts } from './grader/protocol.ts';

/** This fragment of the address opens the lab in which the learner stopped, or else the first lab. */
export const CONTINUE = '#continue';

/** The names of the scripts that carry some bytes, in order. `build/assets.ts` writes them. */
export type Asset = readonly string[];

/** The data that is embedded in the page itself. The rest is loaded as assets. */
export interface Course {
  readonly labs: readonly LabEntry[];
  /** The class of a handout, and the labs that count in it. */
  readonly class?: {
    readonly name: string;
    readonly seed: string;
    readonly schedule: readonly ScheduledLab[];
    readonly penalty?: Penalty | undefined;
  };
  readonly esbuildWasm: Asset;
  /** The asset with the `TypesAssets`. */
  readonly types: Asset;
  /** The asset with the HTML of a picture without data. */
  readonly picture: Asset;
  /** The asset with the HTML of the page for a play, a run that the learner steers by hand. */
  readonly playPage: Asset;
}

export interface LabEntry {
  readonly number: string;
  readonly name: string;
  readonly title: string;
  readonly question?: string | undefined;
  /** The time that the lab takes, as words. */
  readonly time: string;
  /** The heading under which the lab is listed. */
  readonly group: string;
  /** The starter files, in the order of the tasks. */
  readonly stub: Texts;
  /** The asset with the `Lesson`. */
  readonly lesson: Asset;
  /** The asset with the HTML of the chapter, unless the kit lacks that chapter. */
  readonly chapter?: Asset | undefined;
  /** The asset with the grader's `LabAssets`. */
  readonly grader: Asset;
  /** The asset with the `PlayAssets`, if the lab can be played by hand. */
  readonly play?: Asset | undefined;
}

/** The ids of a chapter's headings begin with this, because the lab's page may have the same headings. */
export const CHAPTER_ID = 'chapter:';

/** A heading of the lab's page, and the HTML below it. */
export interface Section {
  readonly id: string;
  readonly title: string;
  readonly html: string;
}

export interface CheckEntry extends Pick<Check, 'id' | 'law' | 'hints'> {
  readonly asks: boolean;
  readonly isDrawn: boolean;
  /** Whether its picture is a run of nodes. */
  readonly isRecorded: boolean;
}

/** A run of the grader that the page can show without running any code. */
export interface RecordedRun {
  readonly seeds: Seeds;
  readonly verdict: Verdict;
  /** The pictures that have been drawn, by the id of their check. */
  readonly pictures: { readonly [check: string]: PageContent };
}

export interface Lesson {
  /** Whether this is the warm-up lab, which counts for no mark, asks no questions, and waits after each step. */
  readonly isWarmUp: boolean;
  /** The grader's result for the stub. Only the warm-up has it. */
  readonly opening?: RecordedRun;
  /** The introduction, each step at the index of its number, and what comes after the steps. */
  readonly sections: readonly Section[];
  /** The ids of the checks of each step. */
  readonly steps: readonly (readonly string[])[];
  readonly lookups: readonly Section[];
  /** Hidden HTML with the definitions of the terms in these sections and in the chapter. */
  readonly definitions: string;
  /** The files of the kit that the stub imports, by their import specifiers. */
  readonly given: { readonly [specifier: string]: string };
  readonly checks: readonly CheckEntry[];
  /** The file for the learner's own schedules, and the check that runs them. */
  readonly own?: { readonly file: string; readonly check: CheckEntry };
  readonly hintsByDiagnosis: HintsByDiagnosis;
  /** A hash of the checks. A learner's personal best counts only as long as the checks are the same. */
  readonly edition: string;
}
