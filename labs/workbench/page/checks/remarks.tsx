/** Shows type errors and remarks with a verdict in the workbench. They cost no points. */
import type { JSX } from 'preact';
import type { Verdict } from '../../../harness/verdict/verdict.ts';
import type { BenchProps } from '../bench-context.ts';
import { useAnswer } from '../parts.tsx';
import { Facts, Where } from './facts.tsx';

interface VerdictProps extends BenchProps {
  readonly verdict: Verdict;
}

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
