/**
 * The workbench's right pane: the points, a button for each check, one check in full, and its picture, which never
 * scrolls away.
 */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { CheckVerdict } from '../../../harness/context/verdict.ts';
import type { BenchContext, BenchProps } from '../bench-context.ts';
import { isFinished } from '../grading.ts';
import { Divider } from '../layout/divider.tsx';
import { Awaiting, useAnswer } from '../parts.tsx';
import { Detail, Printed } from './detail.tsx';
import { Where } from './facts.tsx';
import { LabPassed } from './lab-passed.tsx';
import { newsOf, Passed } from './passed.tsx';
import { hasPicture, Picture } from './picture.tsx';
import { FirstTypeError, Remarks } from './remarks.tsx';
import { oldnessOf, Status } from './status.tsx';

/** Each verdict has a symbol, so that colour is not its only mark. */
const SIGNS: { readonly [Name in CheckVerdict]: string } = {
  pass: '✓',
  fail: '✗',
  unfinished: '○',
  blocked: '○',
  environment: '?',
  defect: '!',
};

/**
 * The text that a screen reader reads after the status: first the checks that have just passed, and then what is wrong,
 * unless the warm-up keeps a passed check in view.
 */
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
  const pass = verdict && isFinished(verdict) && <LabPassed bench={bench} verdict={verdict} />;
  // A check that the learner has chosen is shown above the card for the passed lab.
  const isCheckChosen = !isWarmUp && shown !== verdict?.shown?.id;
  // A run that is there from the start must not move when the loading ends.
  const [openedWithRun] = useState(run !== undefined);
  return (
    <section class="checks" aria-label="Checks" data-old={oldnessOf(bench) !== undefined}>
      <div class="split">
        <div class="report">
          <div class="row">
            <p role="status" class="score" tabIndex={-1}>
              <Status bench={bench} />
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
                  <span>{id.replace(/[^.]*$/, '')}</span>
                  {id.split('.').at(-1)}
                </button>
              );
            })}
          </div>
          {!openedWithRun && <Loading bench={bench} />}
          {problem && (
            <div class="detail">
              <h2>
                <span data-verdict="fail">No check can run</span> {problem.reason}
              </h2>
              {problem.where && <Where bench={bench} where={problem.where} />}
            </div>
          )}
          <Passed bench={bench} />
          {!isCheckChosen && pass}
          {verdict && <FirstTypeError bench={bench} verdict={verdict} />}
          {check && <Detail key={check.id} bench={bench} check={check} />}
          {isCheckChosen && pass}
          {openedWithRun && <Loading bench={bench} />}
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
        </div>
        {check && hasPicture(bench, check) && (
          <>
            <Divider learner={bench.site.learner} label="Size of the picture" pane="after" />
            <Picture bench={bench} check={check} />
          </>
        )}
      </div>
    </section>
  );
};
