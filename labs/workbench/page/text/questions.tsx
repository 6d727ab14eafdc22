/** Shows a lab's questions in the workbench. They are generated for this learner, who answers them in `answers.ts`. */
import type { JSX } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { CheckEntry } from '../../data.ts';
import type { AskedQuestion } from '../../grader/protocol.ts';
import type { BenchProps } from '../bench-context.ts';
import { Enlarged } from '../checks/picture.tsx';
import { Trace } from '../checks/trace.tsx';
import { jobOf } from '../grading.ts';
import { Awaiting, Tabs, useAnswer } from '../parts.tsx';

const ALL = 'all nodes';

interface AskedProps extends BenchProps {
  /** The id of the question's check. */
  readonly check: string;
  readonly question: AskedQuestion;
}

const Asked = ({
  bench,
  check,
  question: { lines, events = [], recording, playedAs },
}: AskedProps): JSX.Element => {
  const [node, setNode] = useState(ALL);
  const nodes = [...new Set(events.flatMap((event) => event.nodes ?? []))].sort();
  const picture = useMemo(() => recording && [{ label: recording.title, recording }], [recording]);
  const trace = useMemo(
    () => (
      <Trace
        events={events.filter((event) => node === ALL || (event.nodes?.includes(node) ?? true))}
      />
    ),
    [events, node],
  );
  return (
    <>
      <div class="asked">
        {lines.map((line, index) => (
          <div key={index} class={line.includes('  ') ? 'aligned' : ''}>
            {line}
          </div>
        ))}
      </div>
      {picture && <Enlarged site={bench.site} content={picture} label="Draw this run" />}
      {playedAs !== undefined && bench.lab.play && (
        <p>
          <button onClick={() => bench.play({ check, question: playedAs })}>Play {playedAs}</button>
        </p>
      )}
      {events.length > 0 && (
        <details>
          <summary>All that happened</summary>
          {nodes.length > 0 && (
            <Tabs label="Nodes" names={[ALL, ...nodes]} chosen={node} choose={setNode} />
          )}
          {trace}
        </details>
      )}
    </>
  );
};

const OfCheck = ({
  bench,
  check: { id, law },
}: BenchProps & { readonly check: CheckEntry }): JSX.Element => {
  const job = jobOf(bench);
  const answer = useAnswer(
    async () => (await bench.grading.grader()).call('ask', { ...job, check: id }),
    [job.ownSeed, Object.keys(job.files).join()],
  );
  const isAnotherShown = bench.lesson.checks.some(
    (other) => other.asks && other.id === bench.shown && other.id !== id,
  );
  return (
    <details open={!isAnotherShown}>
      <summary>
        {id} {law}
      </summary>
      <Awaiting answer={answer}>Loading the question …</Awaiting>
      {answer.value?.map((question, index) => (
        <Asked key={index} bench={bench} check={id} question={question} />
      ))}
    </details>
  );
};

/** Generating some questions takes time, so that waits until the learner opens the tab. */
export const Questions = ({
  bench,
  isVisible,
}: BenchProps & { readonly isVisible: boolean }): JSX.Element | null => {
  const wasVisible = useRef(false);
  if (!(wasVisible.current ||= isVisible)) return null;
  const checks = bench.lesson.checks.filter(({ asks }) => asks);
  if (checks.length === 0) return <p>This lab has no questions.</p>;
  if (bench.site.learner.lacksName)
    return <p>Your questions follow from your name. Type it above.</p>;
  return (
    <>
      <p class="soft">
        Answer in <code>answers.ts</code>. These are the questions that{' '}
        <code>npm run lab {bench.lab.number} questions</code> shows in a terminal.
      </p>
      {checks.map((check) => (
        <OfCheck key={check.id} bench={bench} check={check} />
      ))}
    </>
  );
};
