/**
 * Two parts of the workbench's checks pane: the labelled lines of a verdict, and the button that leads to a line of the
 * graded code.
 */
import { Fragment, type JSX } from 'preact';
import type { SourceLine } from '../../../harness/grading/result.ts';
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
  const { file, symbol = '', or = [] } = where;
  const line = bench.lineNow(where) ?? where.line;
  return (
    <button class="place" title="Go to this line" onClick={() => bench.goTo({ file, line })}>
      {`${file}:${line} ${[symbol, ...or].join(' or ')}`}
    </button>
  );
};
