/**
 * The workbench's button that opens a play (a run steered by hand) with the failing run of a check, or else with one of
 * its examples.
 */
import type { JSX } from 'preact';
import { hasSteps } from '../../../harness/play/turns.ts';
import type { ExplainedCheck } from '../../../harness/verdict/check.ts';
import type { BenchProps } from '../bench-context.ts';
import { useAnswer } from '../parts.tsx';

export const PlayRun = ({
  bench: { lab, lesson, grading, play },
  check: { id, verdict, token },
}: BenchProps & { readonly check: ExplainedCheck }): JSX.Element | null => {
  const { job } = grading.run!;
  const isGraded = grading.run!.verdict !== undefined;
  const { isRecorded } = lesson.checks.find((each) => each.id === id) ?? lesson.own!.check;
  const hasFailed = verdict === 'fail' && token !== undefined;
  const { value: input } = useAnswer(async () => {
    if (!lab.play || !isRecorded || !isGraded) return undefined;
    const asked = { ...job, check: id, token: hasFailed ? token : undefined };
    return (await grading.grader()).call('inputOf', asked);
  }, [id, token, job, isGraded]);
  if (!hasSteps(input)) return null;
  const example = id === lesson.own!.check.id ? 'your last schedule' : 'an example';
  return (
    <button onClick={() => play({ check: id, input, hasFailed })}>
      Play {hasFailed ? 'this run' : example}
    </button>
  );
};
