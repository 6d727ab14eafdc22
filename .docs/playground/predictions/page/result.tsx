/** What the visitor predicted, next to what happened. The explanation follows when the run is over. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Prediction } from '../prediction.ts';
import { Drawing } from './drawing.tsx';
import type { Run } from './run.ts';

interface ResultProps {
  readonly prediction: Prediction;
  readonly guess: string;
  readonly run: Run;
}

const HEADINGS: Record<Run['state'], string> = {
  running: 'Running in your browser…',
  ended: 'What happened in your browser',
  failed: 'The run failed',
  recorded: 'Recorded output, not run here',
};

/** It takes the focus when it appears, because it replaces the button that had the focus. */
export const Result = ({ prediction, guess, run }: ResultProps) => {
  const { state, output, reason, recording } = run;
  const result = useRef<HTMLElement>(null);
  useLayoutEffect(() => result.current?.focus(), []);
  return (
    <>
      <section class="result" ref={result} tabIndex={-1} aria-label="Result" data-state={state}>
        <div class="guess">
          <h2>Your prediction</h2>
          {guess.trim() === '' ? <p class="hint">You wrote none.</p> : <p>{guess}</p>}
        </div>
        <div class="output">
          <h2>{HEADINGS[state]}</h2>
          <p class="hint">
            <code>{prediction.command}</code>
          </p>
          {output !== '' && (
            <pre tabIndex={0} role="group" aria-label="Output">
              {output}
            </pre>
          )}
          {reason !== undefined && <p>{reason}</p>}
        </div>
      </section>
      {(state === 'ended' || state === 'recorded') && (
        <section class="prose explanation">
          <h2>What it means</h2>
          <div dangerouslySetInnerHTML={{ __html: prediction.explanationHtml }} />
        </section>
      )}
      {recording && <Drawing recording={recording} />}
    </>
  );
};
