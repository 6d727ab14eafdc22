/**
 * The card that the workbench shows when all checks pass that a browser can run. It compares the learner's measured
 * result with the reference's, and offers the next steps.
 */
import { Fragment, type JSX } from 'preact';
import type { Figure } from '../../../checkpoint.ts';
import type { Best } from '../../../harness/context/state.ts';
import { explainFigure, numberText } from '../../../harness/verdict/figure.ts';
import type { Verdict } from '../../../harness/verdict/verdict.ts';
import type { BenchProps } from '../bench-context.ts';
import { DownloadButton } from '../keeping/download.tsx';
import { Facts } from './facts.tsx';

/** The labs that are suggested after the warm-up: the first lab, and the one that goes on with gossip. */
const AFTER_WARM_UP: { readonly [lab: string]: string } = {
  '01': 'where the course begins',
  '07': 'for more gossip',
};

const FigureToBeat = ({
  figure,
  best,
}: {
  readonly figure: Figure;
  readonly best: Best | undefined;
}): JSX.Element => {
  const { value, reference, unit, better } = figure;
  const rows: readonly (readonly [string, number])[] = [
    ['Your code', value],
    ...(best && best.value !== value ? [['Your best', best.value] as const] : []),
    ['The reference', reference],
  ];
  const largest = Math.max(...rows.map(([, number]) => number));
  return (
    <>
      <h3>
        The figure to beat: {unit} ({better} is better)
      </h3>
      <div class="figure">
        {rows.map(([label, number]) => (
          <Fragment key={label}>
            <span>{label}</span>
            <b>{numberText(number)}</b>
            <i class="bar" style={{ '--share': number / largest || 0 }} />
          </Fragment>
        ))}
      </div>
    </>
  );
};

const AfterWarmUp = ({ bench: { site } }: BenchProps): JSX.Element => (
  <p>
    Go on with
    {site.course.labs
      .filter(({ number }) => Object.hasOwn(AFTER_WARM_UP, number))
      .map(({ number, title }, index) => (
        <span key={number}>
          {index === 0 ? ' ' : ', or with '}
          <a href={`#${number}`}>
            lab {number}: {title}
          </a>
          , {AFTER_WARM_UP[number]}
        </span>
      ))}
    .
  </p>
);

const AfterLab = ({ bench, verdict }: BenchProps & { readonly verdict: Verdict }): JSX.Element => {
  const { site, lab } = bench;
  const { best } = site.learner.progressOf(lab);
  const figure = verdict.checks.find((check) => check.figure)?.figure;
  const next = site.course.labs[site.course.labs.indexOf(lab) + 1];
  const isNewBest = best?.code === verdict.code && best.before !== undefined;
  return (
    <>
      {figure && <FigureToBeat figure={figure} best={best} />}
      <Facts
        of={{
          best: isNewBest ? explainFigure(verdict, best)?.best : undefined,
          'trade-off': figure?.price,
          goal: verdict.state === 'passed' ? verdict.goals.join('\n') : undefined,
        }}
      />
      {site.course.class && <p>Your mark comes from the download that you hand in.</p>}
      <p class="row">
        <DownloadButton site={site} lab={lab} />
        <button onClick={bench.showTerminal}>Go on in the terminal</button>
        {next && <a href={`#${next.number}`}>Next: lab {next.number}</a>}
      </p>
      {verdict.notCovered && (
        <details>
          <summary>What the checks do not test</summary>
          {verdict.notCovered}
        </details>
      )}
    </>
  );
};

export const LabPassed = ({
  bench,
  verdict,
}: BenchProps & { readonly verdict: Verdict }): JSX.Element => (
  <div class="milestone" data-verdict="pass">
    <h2>
      <i aria-hidden="true">✓</i>
      {verdict.state === 'passed'
        ? `PASS: all ${verdict.checks.length} checks`
        : 'All that a browser can check passes'}
    </h2>
    {bench.lesson.isWarmUp ? (
      <AfterWarmUp bench={bench} />
    ) : (
      <AfterLab bench={bench} verdict={verdict} />
    )}
  </div>
);
