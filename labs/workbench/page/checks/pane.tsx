/** The right pane: the points, a button for each check, and one check in full. */
import type { JSX } from 'preact';
import type { CheckVerdict } from '../../../harness/context/verdict.ts';
import { differences } from '../../work/work.ts';
import type { BenchContext, BenchProps } from '../bench-context.ts';
import { scoreOf } from '../grading.ts';
import { Awaiting, useAnswer } from '../parts.tsx';
import { Detail, Printed } from './detail.tsx';
import { Where } from './facts.tsx';
import { newsOf, Passed } from './passed.tsx';
import { FirstTypeError, Milestone, Remarks, WarmedUp } from './summary.tsx';

/** A sign repeats each colour. */
const SIGNS: { readonly [Name in CheckVerdict]: string } = {
  pass: '✓',
  fail: '✗',
  unfinished: '○',
  blocked: '○',
  environment: '?',
  defect: '!',
};

const statusOf = ({ site: { learner }, lab, lesson, grading: { run } }: BenchContext): string => {
  if (!run) {
    const { score } = learner.progressOf(lab);
    return score === undefined ? 'Not checked yet' : `${score} at the last check`;
  }
  const {
    job,
    verdict,
    hasBegun,
    error = hasBegun ? 'Checking …' : 'Waiting for the grader …',
  } = run;
  if (!verdict) return error;
  const score = scoreOf(verdict, lesson);
  if (!lesson.isWarmUp && job.ownSeed !== learner.seedOf(lab))
    return `${score}, before your questions changed`;
  const isStale = differences(job.files, learner.workOf(lab).files).length > 0;
  return isStale ? `${score}, before your last change` : score;
};

/** A screen reader hears this after the status: first what has turned green, and then what is wrong, unless that waits. */
const spokenOf = (bench: BenchContext): string => {
  const { shown, problem } = bench.grading.run?.verdict ?? {};
  const wrong =
    shown && !bench.grading.held
      ? `${shown.id} ${shown.label}: ${shown.headline}`
      : problem?.reason;
  return [newsOf(bench), wrong].map((sentence) => (sentence ? `. ${sentence}` : '')).join('');
};

/** The checks are one stop for Tab, and the arrow keys choose among them. */
const chooseByArrow = ({ key, target }: KeyboardEvent): void => {
  const { previousElementSibling, nextElementSibling } = target as Element;
  const next = { ArrowLeft: previousElementSibling, ArrowRight: nextElementSibling }[key];
  if (!(next instanceof HTMLElement)) return;
  next.focus();
  next.click();
};

/** Starts the grader and TypeScript while the learner reads. */
const Loading = ({ bench: { site, lab, grading } }: BenchProps): JSX.Element => {
  const { course, loader } = site;
  const share = loader.shareOf(lab.grader, course.esbuildWasm, course.types, course.picture);
  const answer = useAnswer(async () => {
    // The small page of the picture comes first, because the warm-up shows it at once.
    await loader.bytes(course.picture);
    return Promise.all([grading.grader(), site.askTypes('problems', lab.stub)]);
  }, [share === 1]);
  return (
    <Awaiting answer={answer}>
      <label>
        {share < 1 ? 'Loading' : 'Starting'} the grader and TypeScript. You can already type.{' '}
        <progress value={share} />
      </label>
    </Awaiting>
  );
};

export const ChecksPane = ({ bench }: BenchProps): JSX.Element => {
  const {
    lesson: { checks, own, isWarmUp },
    grading,
    shown,
  } = bench;
  const { run } = grading;
  const verdict = run?.verdict;
  const problem = verdict?.state === 'not-loaded' ? verdict.problem : undefined;
  const results = problem ? undefined : run?.checks;
  const entries = own && results?.has(own.check.id) ? [...checks, own.check] : checks;
  const check = results?.get(shown ?? '');
  const printing = check?.printed ? undefined : verdict?.checks.find(({ printed }) => printed);
  return (
    <section class="checks" aria-label="Checks">
      <div class="row">
        <p role="status" class="score" tabIndex={-1}>
          {statusOf(bench)}
          <span class="spoken">{spokenOf(bench)}</span>
        </p>
        {isWarmUp && (
          <button class="narrow" onClick={() => bench.read('Steps')}>
            Read the step
          </button>
        )}
        {grading.isRunning && <button onClick={() => grading.stop()}>Stop</button>}
      </div>
      <div class="chips" role="toolbar" aria-label="All checks" onKeyDown={chooseByArrow}>
        {entries.map(({ id, law }) => {
          const result = results?.get(id);
          const words = `${id} ${result?.label ?? 'not checked'}: ${law}`;
          return (
            <button
              key={id}
              data-verdict={result?.verdict}
              aria-pressed={id === shown}
              tabIndex={id === (shown ?? checks[0]!.id) ? 0 : -1}
              aria-label={words}
              title={words}
              onClick={() => bench.show(id)}
            >
              <i>{result ? SIGNS[result.verdict] : '·'}</i>
              {id}
            </button>
          );
        })}
      </div>
      {!isWarmUp && <Loading bench={bench} />}
      {problem && (
        <div class="detail">
          <h2>
            <span data-verdict="fail">No check can run</span> {problem.reason}
          </h2>
          {problem.where && <Where bench={bench} where={problem.where} />}
        </div>
      )}
      <Passed bench={bench} />
      {verdict && !isWarmUp && <Milestone bench={bench} verdict={verdict} />}
      {verdict?.state === 'passed' && isWarmUp && <WarmedUp bench={bench} />}
      {verdict && <FirstTypeError bench={bench} verdict={verdict} />}
      {check && <Detail key={check.id} bench={bench} check={check} />}
      {isWarmUp && <Loading bench={bench} />}
      {!run && (
        <>
          <p>
            Press <b>Check</b> to test your code for these properties.
          </p>
          <ul class="laws">
            {checks.map(({ id, law }) => (
              <li key={id} class={id === shown ? '' : 'soft'}>
                <b>{id}</b> {law}
              </li>
            ))}
          </ul>
        </>
      )}
      {printing && <Printed check={printing} />}
      {verdict && <Remarks bench={bench} verdict={verdict} />}
    </section>
  );
};
