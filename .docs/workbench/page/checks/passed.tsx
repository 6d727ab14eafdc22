/** The green line about the checks that have just turned green. It stands above the next failure. */
import type { JSX } from 'preact';
import type { BenchContext, BenchProps } from '../bench-context.ts';

const list = new Intl.ListFormat('en-GB');

/** Returns a sentence without its full stop, or nothing if no check has turned green. */
export const newsOf = ({ grading: { run } }: BenchContext): string | undefined => {
  const ids = run?.newlyPassed ?? [];
  if (ids.length === 0) return undefined;
  if (ids.length === 1) return `${ids[0]} passes now: ${run!.checks.get(ids[0]!)!.law}`;
  return `${list.format(ids)} pass now`;
};

export const Passed = ({ bench }: BenchProps): JSX.Element | null => {
  const news = newsOf(bench);
  // A pass of the whole lab has its own heading.
  if (news === undefined || bench.grading.run!.verdict!.state === 'passed') return null;
  return (
    <p class="passed" data-verdict="pass">
      ✓ {news}
    </p>
  );
};
