/**
 * Small parts of the workbench's checks pane: the labelled lines of a verdict, and the buttons that lead to a line of
 * the graded code.
 */
import { Fragment, type JSX } from 'preact';
import type { SourceLine } from '../../../harness/grading/result.ts';
import { sourceText } from '../../../harness/verdict/sources.ts';
import type { BenchProps } from '../bench-context.ts';

/** A fact without a text is left out. */
export const Facts = ({
  of,
}: {
  readonly of: { readonly [label: string]: string | undefined };
}): JSX.Element => (
  <dl class="facts">
    {Object.entries(of).map(
      ([label, text]) =>
        text && (
          <Fragment key={label}>
            <dt>{label}</dt>
            <dd class={/\n.*\S {2}/.test(text) ? 'aligned' : ''}>{text}</dd>
          </Fragment>
        ),
    )}
  </dl>
);

export const Where = ({
  bench,
  where,
}: BenchProps & { readonly where: SourceLine }): JSX.Element => {
  const { file, symbol = '', or = [], isLineUnknown } = where;
  const line = bench.lineNow(where) ?? where.line;
  return (
    <button
      class="place"
      title={isLineUnknown ? `Go to ${symbol}` : 'Go to this line'}
      onClick={() => bench.goTo({ file, line })}
    >
      {`${file}${isLineUnknown ? '' : `:${line}`} ${[symbol, ...or].join(' or ')}`}
    </button>
  );
};

interface SourceProps extends BenchProps {
  readonly source: SourceLine;
  readonly mainFile: string | undefined;
}

/** The line that took an action of a trace. Its number follows the learner's edits. */
export const Source = ({ bench, source, mainFile }: SourceProps): JSX.Element => {
  const now = { file: source.file, line: bench.lineNow(source) ?? source.line };
  return (
    <button class="place" title="Go to this line" onClick={() => bench.goTo(now)}>
      {sourceText(now, mainFile)}
    </button>
  );
};
