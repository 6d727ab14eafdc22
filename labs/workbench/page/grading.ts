/**
 * Manages the grader of the lab that is open in the workbench, and the state of its last run. The learner's code runs
 * only when they ask for it.
 */
import { seedFor } from '../../harness/context/seed-rules.ts';
import type { ExplainedCheck } from '../../harness/verdict/check.ts';
import { newBestOf } from '../../harness/verdict/figure.ts';
import type { Verdict } from '../../harness/verdict/verdict.ts';
import { messageOf } from '../../../reference/contracts/faults.ts';
import type { PageContent } from '../../../reference/picture/drawing.ts';
import { openGrader, type PageGrader } from '../grader/client.ts';
import type { Job, LabAssets } from '../grader/protocol.ts';
import type { LabEntry, Lesson } from '../data.ts';
import { keepRun, lastRunOf, type LastRun } from '../work/last-run.ts';
import { UNCHECKED } from '../work/learner.ts';
import { hashOfTexts, isBegun } from '../work/work.ts';
import type { Site } from './site.ts';

export interface LabContext {
  readonly site: Site;
  readonly lab: LabEntry;
  readonly lesson: Lesson;
}

export interface Run {
  readonly job: Job;
  /** The check that is graded before all others. */
  readonly first: string;
  /** The results so far, by the id of their check. */
  readonly checks: Map<string, ExplainedCheck>;
  /** Whether grading has begun. Until the grader has loaded, a run only waits. */
  hasBegun?: boolean;
  verdict?: Verdict;
  /** The checks that pass in this verdict, and did not pass in the one before. */
  newlyPassed?: readonly string[];
  /** The pictures so far, by the id of their check. */
  readonly pictures: Record<string, PageContent>;
  /** Whether the run is from an earlier visit. */
  readonly isReopened?: boolean;
  /** Why the run has ended without a verdict. */
  error?: string;
}

export interface Grading {
  readonly run: Run | undefined;
  readonly isRunning: boolean;
  /** In the warm-up, a check that has turned green stays in view until `release`. */
  readonly held: string | undefined;
  release(): void;
  /** Goes back to the run that the build has made, if there is one and the code is the stub. */
  reopen(): void;
  /** Loads and starts the grader, unless it runs already. */
  grader(): Promise<PageGrader>;
  /** Grades the files as they are now. It cancels a run that has not ended. */
  check(): Promise<Verdict | undefined>;
  /** Returns the picture of a check in the last run. Drawing it runs the code of that run. */
  draw(check: ExplainedCheck): Promise<PageContent>;
  /** Ends the run at once. */
  stop(): void;
  close(): void;
}

export const jobOf = ({ site: { learner }, lab }: LabContext): Job => {
  const ownSeed = learner.seedOf(lab);
  return { files: learner.workOf(lab).files, ownSeed, seed: seedFor(ownSeed, lab) };
};

/** The check of the learner's own schedules belongs to no step, so it is left out. */
const passedIn = ({ checks }: Verdict, { own }: Lesson): string[] =>
  checks
    .filter(({ id, verdict }) => verdict === 'pass' && id !== own?.check.id)
    .map(({ id }) => id);

/** Whether all checks pass that a browser can run. */
export const isFinished = ({ state, shown }: Verdict): boolean =>
  state === 'passed' || shown?.needsTerminal === true;

export const scoreOf = (verdict: Verdict, lesson: Lesson): string =>
  lesson.isWarmUp
    ? `${passedIn(verdict, lesson).length} of ${lesson.checks.length} checks`
    : `${verdict.points} of ${verdict.pointsMax} points`;

const runOf = ({ seeds, files, verdict, pictures }: LastRun): Run => ({
  job: { ...seeds, files },
  first: verdict.checks[0]!.id,
  checks: new Map(verdict.checks.map((check) => [check.id, check])),
  verdict,
  pictures: { ...pictures },
});

/** Returns the run that the build has made, if the learner's code is still the stub. */
const openingRunOf = ({ site, lab, lesson: { opening } }: LabContext): Run | undefined =>
  opening && !isBegun(site.learner.workOf(lab), lab.stub)
    ? runOf({ ...opening, files: lab.stub })
    : undefined;

const reopenedRunOf = ({ site, lab }: LabContext): Run | undefined => {
  const last = lastRunOf(site.learner, lab);
  return last && { ...runOf(last), isReopened: true };
};

/** Returns the check to show in full. */
export const shownIn = ({ verdict, first, checks }: Run): string | undefined =>
  verdict ? verdict.shown?.id : checks.get(first)?.id;

const startGrader = async (context: LabContext): Promise<PageGrader> => {
  const { site, lab } = context;
  const [assets, esbuild] = await Promise.all([
    site.loader.json<LabAssets>(lab.grader),
    site.esbuild(),
  ]);
  const grader = openGrader(assets, esbuild);
  // The first bundling is slow, so it is done with the stub while the learner reads.
  await grader.call('grade', { ...jobOf(context), files: lab.stub, checks: [] });
  await grader.call('prepare', undefined);
  return grader;
};

const remember = (
  { site: { learner }, lab, lesson }: LabContext,
  verdict: Verdict,
  { files }: Job,
): void => {
  const { edition } = lesson;
  const { red, best: before } = learner.progressOf(lab);
  const best =
    verdict.state === 'passed' &&
    newBestOf(verdict, before?.edition === edition ? before : undefined, edition);
  learner.note(lab, {
    red: verdict.problem ? (red ?? lesson.checks[0]!.id) : verdict.shown?.id,
    explainedBy: verdict.shown?.finding?.explainedBy,
    score: scoreOf(verdict, lesson),
    checked: hashOfTexts(files),
    needsTerminal: verdict.shown?.needsTerminal === true,
    ...(!verdict.problem && { passed: passedIn(verdict, lesson) }),
    ...(best && { best }),
  });
};

export const createGrading = (context: LabContext, onChange: () => void): Grading => {
  const { site, lab, lesson } = context;
  let started: Promise<PageGrader> | undefined;
  let latest = openingRunOf(context) ?? reopenedRunOf(context);
  let held: string | undefined;

  const close = (): void => {
    started?.then((each) => each.close()).catch(() => {});
    started = undefined;
  };
  const grader = (): Promise<PageGrader> =>
    (started ??= startGrader(context).catch((error: unknown) => {
      close();
      throw error;
    }));
  /** Stores a run for the next visit, with only the picture that a reopened lab shows first. */
  const keep = ({ job: { files, ...seeds }, verdict, pictures }: Run): void => {
    const shown = Object.entries(pictures).filter(([id]) => id === verdict!.shown?.id);
    keepRun(site.learner, lab, {
      files,
      seeds,
      verdict: verdict!,
      pictures: Object.fromEntries(shown),
    });
  };

  return {
    get run() {
      return latest;
    },
    get isRunning() {
      return latest !== undefined && !latest.verdict && latest.error === undefined;
    },
    get held() {
      return held;
    },
    release() {
      held = undefined;
      latest!.newlyPassed = [];
      onChange();
    },
    reopen() {
      const opening = openingRunOf(context);
      if (!opening) return;
      [latest, held] = [opening, undefined];
      site.learner.note(lab, UNCHECKED);
    },
    grader,
    async check() {
      const first = held ?? site.learner.progressOf(lab).red ?? lesson.checks[0]!.id;
      const { earlier } = site.learner.workOf(lab);
      const run: Run = (latest = { job: jobOf(context), first, checks: new Map(), pictures: {} });
      const onCheck = (check: ExplainedCheck): void => {
        run.checks.set(check.id, check);
        onChange();
      };
      site.learner.noteProfile({ lab: lab.name });
      onChange();
      try {
        const worker = await grader();
        if (run !== latest || run.error !== undefined) return undefined;
        run.hasBegun = true;
        const verdict = await worker.call(
          'grade',
          { ...run.job, first, withProgress: true },
          onCheck,
        );
        if (run !== latest) return undefined;
        run.verdict = verdict;
        const { passed = [] } = site.learner.progressOf(lab);
        run.newlyPassed = passedIn(verdict, lesson).filter((id) => !passed.includes(id));
        if (lesson.isWarmUp && !verdict.problem)
          held = run.newlyPassed.at(-1) ?? passedIn(verdict, lesson).find((id) => id === held);
        for (const check of verdict.checks) run.checks.set(check.id, check);
        // After a reset or an import, these points are no longer those of the learner's files.
        if (site.learner.workOf(lab).earlier === earlier) {
          remember(context, verdict, run.job);
          keep(run);
        }
        worker.call('prepare', undefined).catch(() => {});
      } catch (error) {
        if (run === latest && run.error === undefined) close();
        run.error ??= `The checks did not run: ${messageOf(error)}`;
      }
      onChange();
      return run.verdict;
    },
    async draw({ id, token }) {
      const run = latest!;
      if (run.pictures[id]) return run.pictures[id];
      const picture = await (await grader()).call('draw', { ...run.job, check: id, token });
      run.pictures[id] = picture;
      if (run === latest && id === run.verdict!.shown?.id) keep(run);
      return picture;
    },
    stop() {
      latest!.error = 'You stopped the checks.';
      if (latest!.hasBegun) close();
      onChange();
    },
    close,
  };
};
