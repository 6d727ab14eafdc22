/** The workbench's notice that the learner's code may be in an endless loop. */
import type { JSX } from 'preact';
import type { Suspicion } from '../../grader/protocol.ts';
import type { BenchProps } from '../bench-context.ts';

export const SuspectedLoop = ({
  bench: { grading },
  suspicion: { check, printed },
}: BenchProps & { readonly suspicion: Suspicion }): JSX.Element => (
  <div class="notice suspicion">
    <div class="row">
      <h2>An endless loop?</h2>
      {grading.isRunning && (
        <button class="first" onClick={() => grading.stop()}>
          Stop
        </button>
      )}
    </div>
    <p>
      Your code took unusually long{' '}
      {check === undefined ? 'to load' : <>for one input of check {check}</>}. Look for a loop whose
      condition never changes.
      {grading.isRunning && ' A slow computer can cause this too, so the checks go on.'}
    </p>
    {printed === '' ? (
      <p>It has printed nothing there. A console.log inside the loop would show here.</p>
    ) : (
      <>
        <h3>Your console.log so far</h3>
        <pre tabIndex={0}>{printed.trimEnd()}</pre>
      </>
    )}
  </div>
);
