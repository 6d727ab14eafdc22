/** One prediction: the question, the visitor's answer, and then the result. */
import type { Prediction } from '../prediction.ts';
import { Result } from './result.tsx';
import { play, type Run } from './run.ts';

/** What the visitor has done with a prediction. */
export interface Attempt {
  readonly guess?: string;
  readonly run?: Run | undefined;
}

interface QuestionProps {
  readonly prediction: Prediction;
  readonly next: Prediction | undefined;
  readonly attempt: Attempt;
  readonly change: (more: Attempt) => void;
}

/** The text that a screen reader announces for each state of a run. */
const STATUS: Record<Run['state'], string> = {
  running: 'The program is running.',
  ended: 'The program has ended. Its output follows your prediction.',
  failed: 'The run failed.',
  recorded: 'The recorded output follows your prediction.',
};

const Form = ({ prediction, attempt, change }: QuestionProps) => {
  const { recorded } = prediction;
  const submit = (event: Event): void => {
    event.preventDefault();
    void play(prediction, (run) => change({ run }));
  };
  return (
    <form onSubmit={submit}>
      <label for="guess">Your prediction</label>
      <textarea
        id="guess"
        rows={3}
        value={attempt.guess ?? ''}
        onInput={({ currentTarget }) => change({ guess: currentTarget.value })}
      />
      <div class="buttons">
        <button class="first" aria-describedby="how">
          {recorded ? 'Show the recorded output' : 'Run it'}
        </button>
        <p id="how" class="hint">
          {recorded
            ? `This program needs ${recorded.needs}, so a browser cannot run it.`
            : 'The real code runs here, in your browser.'}
        </p>
      </div>
    </form>
  );
};

/** The heading can take the focus. */
export const Question = (props: QuestionProps) => {
  const { prediction, next, attempt, change } = props;
  const { chapter, title, url, questionHtml, source } = prediction;
  const { guess = '', run } = attempt;
  const again = (): void => {
    change({ run: undefined });
    requestAnimationFrame(() => document.getElementById('guess')?.focus());
  };
  return (
    <main id="_main">
      <p class="hint">
        A prediction from the chapter <a href={url}>{chapter}</a>
      </p>
      <h1 tabIndex={-1}>{title}</h1>
      <div class="prose" dangerouslySetInnerHTML={{ __html: questionHtml }} />
      {run ? <Result {...{ prediction, guess, run }} /> : <Form {...props} />}
      <p role="status" class="spoken">
        {run && STATUS[run.state]}
      </p>
      {run && source !== undefined && (
        <details>
          <summary>The program</summary>
          <pre tabIndex={0} role="group" aria-label="Source">
            {source}
          </pre>
        </details>
      )}
      {run && run.state !== 'running' && (
        <div class="buttons onward">
          {next && (
            <a class="first" href={`#${next.id}`}>
              Next prediction
            </a>
          )}
          <a href={url}>Read the chapter</a>
          <button type="button" onClick={again}>
            Try again
          </button>
        </div>
      )}
    </main>
  );
};
