/** The workbench's full view of one check: its finding, its line, its hints, what the code printed, and its trace. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { GAP } from '../../../checkpoint.ts';
import { allowanceText } from '../../../harness/grading/allowance.ts';
import type { ExplainedCheck } from '../../../harness/verdict/check.ts';
import type { BenchProps } from '../bench-context.ts';
import { Awaiting, useAnswer } from '../parts.tsx';
import { PlayRun } from '../play/play-run.tsx';
import { Facts, Source, Where } from './facts.tsx';
import { Hints } from './hints.tsx';
import { Trace } from './trace.tsx';

interface DetailProps extends BenchProps {
  readonly check: ExplainedCheck;
}

export const Printed = ({
  check: { id, printed, printedByNodes = printed, finding },
}: Pick<DetailProps, 'check'>): JSX.Element | null =>
  printedByNodes ? (
    <>
      <h3>Your console.log in {id}</h3>
      <pre tabIndex={0}>{printedByNodes.trimEnd()}</pre>
      {finding?.call !== undefined && <p class="soft">The call that failed: {finding.call}</p>}
    </>
  ) : null;

const Events = ({
  bench,
  check: { token, finding, where, events = 0 },
}: DetailProps): JSX.Element | null => {
  const { grading } = bench;
  const { job } = grading.run!;
  const [isWhole, setWhole] = useState(false);
  const replay = useAnswer(
    () =>
      isWhole
        ? grading.grader().then((grader) => grader.call('replay', { ...job, token: token! }))
        : undefined,
    [isWhole, job, token],
  );
  const trace = finding?.trace ?? [];
  const traced = trace.filter(({ printed, text }) => !printed && text !== GAP).length;
  const hasMore = token !== undefined && events > Math.max(1, traced);
  if (trace.length === 0 && !hasMore) return null;
  return (
    <>
      <div class="row">
        <h3>Trace</h3>
        {hasMore && (
          <button onClick={() => setWhole(!isWhole)}>
            {isWhole ? 'Short trace' : 'Whole trace'}
          </button>
        )}
      </div>
      {isWhole && <Awaiting answer={replay}>Replaying …</Awaiting>}
      <Trace
        events={replay.value?.events ?? trace}
        linkTo={(source) => <Source bench={bench} source={source} mainFile={where?.file} />}
      />
    </>
  );
};

export const Detail = ({ bench, check }: DetailProps): JSX.Element => {
  const { id, verdict, label, headline, facts, progress, goal, where, finding, toDo } = check;
  const { checks, isWarmUp } = bench.lesson;
  const asks = checks.find((each) => each.id === id)?.asks;
  const isPrintTraced = finding?.trace?.some(({ printed }) => printed);
  const allFacts = (
    <Facts
      of={{
        ...Object.fromEntries(facts.map(({ name, text }) => [name, text])),
        note: verdict === 'pass' ? undefined : check.standIns && `this ran ${allowanceText(check)}`,
        progress: progress && [progress.summary, ...progress.holding].join('\n✓ '),
        broken: progress?.broken.map((rule) => `✗ ${rule}`).join('\n'),
        'not tested yet': progress?.untested.join('\n'),
        tested: check.proved,
        goal: goal && `${goal.isMet ? 'met' : 'optional, not met yet'}: ${goal.text}`,
        'do this': toDo,
      }}
    />
  );
  return (
    <div class="detail">
      <h2>
        <span data-verdict={verdict}>{`${id} ${label}`}</span> {headline}
      </h2>
      {!isWarmUp && allFacts}
      <Hints bench={bench} check={check}>
        {where && <Where bench={bench} where={where} />}
        <PlayRun bench={bench} check={check} />
        {asks && <button onClick={() => bench.read('Questions')}>Show the question</button>}
        {verdict === 'environment' && (
          <button onClick={bench.showTerminal}>Go on in the terminal</button>
        )}
      </Hints>
      {/* In the warm-up the facts come later, because its picture shows the same, and needs the room. */}
      {isWarmUp && allFacts}
      {!isPrintTraced && <Printed check={check} />}
      <Events bench={bench} check={check} />
    </div>
  );
};
