/**
 * The notices beside the drawing of the `play` page: a violated property, a problem with the code, the state of an
 * answer, or the end of the command.
 */
import { createContext } from 'preact';
import { useContext, useEffect, useRef } from 'preact/hooks';
import { capital } from '#reference/picture/sentences.ts';
import type { Beginning, OpenCheck, PlayedSchedule, Problem } from '../world.ts';
import type { Session, View } from '../session.ts';
import { Keeping } from './keeping.tsx';

/** Opens the learner's editor at a line. Only the workbench can do that. */
export type ShowLine = (line: { readonly file: string; readonly line: number }) => void;

interface NewsProps {
  readonly view: View;
  readonly session: Session;
  readonly beginning: Beginning;
  readonly showLine?: ShowLine | undefined;
  /** Whether the ending (how the run goes on after the steps) is shown in place of what happened so far. */
  readonly showsEnding: boolean;
  readonly showEnding: (shows: boolean) => void;
}

const Editor = createContext<ShowLine | undefined>(undefined);

const Where = ({ where }: { readonly where: string | undefined }) => {
  const showLine = useContext(Editor);
  if (where === undefined) return null;
  const [, file = '', line] = /^(.*?):(\d+)/.exec(where) ?? [];
  const place = <code>{where}</code>;
  return (
    <p class="where">
      Look at{' '}
      {showLine && line !== undefined ? (
        <button type="button" onClick={() => showLine({ file, line: Number(line) })}>
          {place}
        </button>
      ) : (
        place
      )}
    </p>
  );
};

const EndingButton = ({ view, beginning, showsEnding, showEnding }: NewsProps) =>
  view.played?.ending ? (
    <button type="button" onClick={() => showEnding(!showsEnding)}>
      {showsEnding ? 'Back to your turn' : beginning.question ? 'Show how it ends' : 'Show it'}
    </button>
  ) : null;

const Found = (props: NewsProps & { readonly played: PlayedSchedule }) => {
  const { view, beginning, played } = props;
  const { recording, outlook, token, isBeforeDigests } = played;
  const found = recording.finding ?? outlook;
  if (!found) return null;
  const { headline, saw, because } = found;
  // Two locations for one mistake would confuse. If an earlier check fails, it names the location of the cause.
  const where = failingOf(view) ? undefined : found.where;
  const reason = because === undefined ? '' : `${capital(because, recording.names)}.`;
  return (
    <section class="news" data-tone="bad">
      <h2>{recording.finding ? headline : `In the end: ${headline}`}</h2>
      <p>
        {!recording.finding && (
          <>
            If you do nothing more, the run ends like this. All links work
            {isBeforeDigests && ', and no digest is sent'}.{' '}
          </>
        )}
        {saw !== undefined && `Seen: ${saw}. `}
        {reason}
      </p>
      <Where where={where} />
      <Keeping {...props} label={view.whose === 'mine' ? 'Keep as a test' : undefined}>
        <EndingButton {...props} />
      </Keeping>
      {token !== undefined && (
        <details>
          <summary>Replay it in the terminal</summary>
          <pre>
            {beginning.commands?.replay ?? 'npm run lab replay'} {token}
          </pre>
        </details>
      )}
    </section>
  );
};

const Answer = (props: NewsProps & { readonly lines: readonly string[] }) => {
  const { outcome, objection } = props.view.played?.answer ?? {};
  const isRight = outcome !== undefined && objection === undefined;
  return (
    <section class="news answer" data-tone={isRight ? 'good' : 'calm'}>
      {outcome !== undefined && (
        <>
          <div role="status">
            <h2>{objection ?? 'These steps answer the question'}</h2>
            <p>{capital(outcome, props.beginning.names)}.</p>
          </div>
          <Keeping {...props} label={isRight ? 'Keep as my answer' : undefined}>
            <EndingButton {...props} />
          </Keeping>
        </>
      )}
      <details>
        <summary>The question</summary>
        {props.lines.map((line) => (
          <p key={line}>{line}</p>
        ))}
      </details>
    </section>
  );
};

/**
 * Returns the lab's first failing check, if the learner's own code is played and that check points to another source
 * line than this run.
 */
const failingOf = ({ whose, standing: { failing }, played }: View): OpenCheck | undefined => {
  const found = played?.recording.finding ?? played?.outlook;
  return whose === 'mine' && failing?.where !== found?.where ? failing : undefined;
};

const Failing = ({ check, headline, where }: OpenCheck) => (
  <section class="news" data-tone="calm">
    <h2>Check {check} fails: begin there</h2>
    <p>{headline}.</p>
    <Where where={where} />
  </section>
);

const Broken = ({ reason, where, step, isInEnding }: Problem) => (
  <section class="news" data-tone="bad">
    <p>{/^\S+\.ts\b/.test(reason) ? reason : capital(reason, [])}.</p>
    {isInEnding && <p>That happens after your steps, when the faults end and time passes.</p>}
    {step !== undefined && (
      <p>
        That happens in the step <code>{step}</code>.
      </p>
    )}
    <Where where={where} />
  </section>
);

/**
 * Shows the first unwritten task in the order of the lab, as soon as it is known. The nodes may reach a later task
 * first.
 */
const Unwritten = ({ standing: { unwritten: task }, played }: View) => (
  <section class="news" data-tone="calm">
    <h2>{task ? `Task ${task.check}` : 'A part of your code'} is not written yet</h2>
    <p>
      {played?.recording.replicas ? 'Servers' : 'Nodes'} do nothing where it is needed. "Reference"
      shows what they should do. After each change the same steps are played again.
    </p>
    <Where where={task?.where} />
  </section>
);

export const News = (props: NewsProps) => {
  const { view, beginning } = props;
  const { played, notice, end } = view;
  const problem = played?.problem;
  const failing = failingOf(view);
  const noticed = useRef<HTMLParagraphElement>(null);
  // The notice is scrolled into view, because a refused step changes nothing else on the page.
  useEffect(() => {
    if (notice?.tone === 'bad') noticed.current!.scrollIntoView({ block: 'center' });
  }, [notice]);
  return (
    <Editor.Provider value={view.whose === 'mine' ? props.showLine : undefined}>
      {end === 'refused' && (
        <section class="news" data-tone="bad" role="alert">
          <h2>This address is not complete</h2>
          <p>Open the whole address that the terminal shows, with the part after "#".</p>
        </section>
      )}
      {end === 'over' && (
        <section class="news" data-tone="bad" role="alert">
          <h2>The command in the terminal has ended</h2>
          <p>
            Start it again with <code>{beginning.commands?.play}</code>. It opens a new page.
          </p>
        </section>
      )}
      {notice && (
        <p class="news" ref={noticed} data-tone={notice.tone} role="status">
          {notice.text}.
        </p>
      )}
      {problem && problem.task === undefined && <Broken {...problem} />}
      {failing && <Failing {...failing} />}
      {beginning.question ? (
        <Answer {...props} lines={beginning.question.lines} />
      ) : (
        played && <Found {...props} played={played} />
      )}
      {problem?.task !== undefined && <Unwritten {...view} />}
    </Editor.Provider>
  );
};
