/** What a verdict says of the whole lab: a passed step or lab, type errors and remarks. */
import type { JSX } from 'preact';
import { explainFigure } from '../../../harness/verdict/figure.ts';
import type { Verdict } from '../../../harness/verdict/verdict.ts';
import type { BenchProps } from '../bench-context.ts';
import { DownloadButton } from '../keeping/download.tsx';
import { useAnswer } from '../parts.tsx';
import { Facts, Where } from './facts.tsx';

interface VerdictProps extends BenchProps {
  readonly verdict: Verdict;
}

/** Offers the download after each step, and the way on after the last check. */
export const Milestone = ({ bench, verdict }: VerdictProps): JSX.Element | null => {
  const { site, lab, lesson } = bench;
  const open = verdict.checks.filter((check) => check.verdict !== 'pass' && !check.needsTerminal);
  const done = lesson.steps.filter((ids) => !open.some(({ id }) => ids.includes(id))).length;
  if (open.length > 0) {
    return done === 0 ? null : (
      <p class="milestone row">
        <span>
          <b>
            {open.every(({ asks }) => asks)
              ? 'Only questions are left.'
              : `${done} of ${lesson.steps.length} steps done.`}
          </b>{' '}
          Keep a copy:
        </span>{' '}
        <DownloadButton site={site} lab={lab} />
      </p>
    );
  }
  const isPass = verdict.state === 'passed';
  const figure = explainFigure(verdict, isPass ? site.learner.progressOf(lab).best : undefined);
  const next = site.course.labs[site.course.labs.indexOf(lab) + 1];
  return (
    <div class="milestone">
      <h2>
        {isPass
          ? `PASS: all ${verdict.checks.length} checks`
          : 'All that a browser can check passes'}
      </h2>
      <p>
        Download your work, because a browser may forget it.
        {site.course.class && ' Your mark comes from the file that you hand in.'}
      </p>
      <p class="row">
        <DownloadButton site={site} lab={lab} />
        <button onClick={bench.showTerminal}>Go on in the terminal</button>
        {next && <a href={`#${next.number}`}>Next: lab {next.number}</a>}
      </p>
      {bench.shown === verdict.shown?.id && (
        <Facts
          of={{
            result: figure?.text,
            'trade-off': figure?.price,
            best: figure?.best,
            goal: isPass ? verdict.goals.join('\n') : undefined,
            untested: verdict.notCovered,
          }}
        />
      )}
    </div>
  );
};

/** The first lab, and the one that goes on with gossip. */
const AFTER_WARM_UP: { readonly [lab: string]: string } = {
  '01': 'where the course begins',
  '07': 'for more gossip',
};

/** Offers the way on after the warm-up. */
export const WarmedUp = ({ bench: { site, lesson } }: BenchProps): JSX.Element => (
  <div class="milestone">
    <h2>PASS: all {lesson.checks.length} checks</h2>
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
  </div>
);

/** Shows one type error of the graded files: an explained one, or else one in the shown check's file, or else any. */
export const FirstTypeError = ({ bench, verdict }: VerdictProps): JSX.Element | null => {
  const { files } = bench.grading.run!.job;
  const { value: all = [] } = useAnswer(() => bench.site.askTypes('problems', files), [files]);
  const problem =
    all.find(({ file, isExplained }) => isExplained || file === verdict.shown?.where?.file) ??
    all[0];
  if (!problem || verdict.problem?.kind === 'syntax') return null;
  return (
    <div class="notice">
      <b>{all.length === 1 ? 'Type error' : `1 of ${all.length} type errors`}</b>{' '}
      <Where bench={bench} where={problem} />{' '}
      {problem.message.includes('\n') ? <pre tabIndex={0}>{problem.message}</pre> : problem.message}
    </div>
  );
};

export const Remarks = ({ bench, verdict: { remarks = [], notes } }: VerdictProps): JSX.Element => (
  <>
    <Facts of={{ note: notes.join('\n') }} />
    {remarks.map(({ check, name, text, input, finding, reason, where }) => (
      <details key={check + name}>
        <summary>
          Remark on {check}, which costs no points: {text}
        </summary>
        <Facts
          of={{
            input,
            saw: finding?.saw,
            expected: finding?.expected,
            because: finding?.because,
            reason,
          }}
        />
        <Where bench={bench} where={where} />
      </details>
    ))}
  </>
);
