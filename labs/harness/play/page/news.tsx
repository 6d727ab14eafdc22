/**
 * What is to be known beside the drawing: a bad outlook, a problem of the code, a saved file, the end of the command.
 */
import { useEffect, useRef } from 'preact/hooks';
import { capital } from '#reference/picture/sentences.ts';
import type { Beginning, OpenCheck, PlayedSchedule, Problem } from '../world.ts';
import type { Session, View } from '../session.ts';

interface NewsProps {
  readonly view: View;
  readonly session: Session;
  readonly beginning: Beginning;
  /** The ending is shown in place of what happened so far. */
  readonly showsEnding: boolean;
  readonly showEnding: (shows: boolean) => void;
}

const Where = ({ where }: { readonly where: string | undefined }) =>
  where === undefined ? null : (
    <p class="where">
      Look at <code>{where}</code>
    </p>
  );

const Kept = ({ file, line, test }: NonNullable<View['kept']> & { readonly test: string }) => {
  const box = useRef<HTMLDivElement>(null);
  // The button that had the focus is gone.
  useEffect(() => box.current?.focus({ preventScroll: true }), []);
  return (
    <div class="kept" ref={box} tabIndex={-1}>
      <p>
        <code>{file}</code> has this line now:
      </p>
      <pre>{line}</pre>
      <p>
        <code>{test}</code> plays it too.
      </p>
    </div>
  );
};

const Found = (props: NewsProps & { readonly played: PlayedSchedule }) => {
  const { view, session, beginning, played, showsEnding, showEnding } = props;
  const { recording, outlook, token, ending, isBeforeDigests } = played;
  const found = recording.finding ?? outlook;
  if (!found) return null;
  const { headline, because } = found;
  // Two places for one fault confuse: an earlier check names the one that causes it.
  const where = failingOf(view) ? undefined : found.where;
  const reason = because === undefined ? '' : `${capital(because, recording.names)}.`;
  return (
    <section class="news" data-tone="bad">
      <h2>{headline}</h2>
      <p>
        {!recording.finding && (
          <>
            If you do nothing more, the run ends like this. All links work
            {isBeforeDigests && ', and no digest is sent'}.{' '}
          </>
        )}
        {reason}
      </p>
      <Where where={where} />
      <div class="buttons">
        {ending && (
          <button type="button" onClick={() => showEnding(!showsEnding)}>
            {showsEnding ? 'Back to your turn' : 'Show it'}
          </button>
        )}
        {view.whose === 'mine' && !view.kept && (
          <button type="button" onClick={() => void session.keep()}>
            Keep as a test
          </button>
        )}
      </div>
      {view.kept && <Kept {...view.kept} test={beginning.test} />}
      {token !== undefined && (
        <details>
          <summary>Replay it in the terminal</summary>
          <pre>
            {beginning.replay} {token}
          </pre>
        </details>
      )}
    </section>
  );
};

/** The learner's own code is played, and a check of the lab fails at another place than this run. */
const failingOf = ({ whose, standing: { failing }, played }: View): OpenCheck | undefined => {
  const found = played?.recording.finding ?? played?.outlook;
  return whose === 'mine' && failing?.where !== found?.where ? failing : undefined;
};

const Failing = ({ check, headline, where }: OpenCheck) => (
  <section class="news" data-tone="calm">
    <h2>Check {check} fails in the terminal: begin there</h2>
    <p>{headline}.</p>
    <Where where={where} />
  </section>
);

const Broken = ({ reason, where }: Problem) => (
  <section class="news" data-tone="bad">
    <p>{/^\S+\.ts\b/.test(reason) ? reason : capital(reason, [])}.</p>
    <Where where={where} />
  </section>
);

/** The first task in the order of the lab, as soon as it is known: nodes may need a later one first. */
const Unwritten = ({ standing: { unwritten: task }, played }: View) => (
  <section class="news" data-tone="calm">
    <h2>{task ? `Task ${task.check}` : 'A part of your code'} is not written yet</h2>
    <p>
      {played?.recording.replicas ? 'Servers' : 'Nodes'} do nothing where it is needed. "Reference"
      shows what they should do. After each save the same steps are played again.
    </p>
    <Where where={task?.where} />
  </section>
);

export const News = (props: NewsProps) => {
  const { view, beginning } = props;
  const { played, notice, end } = view;
  const problem = played?.problem;
  const failing = failingOf(view);
  return (
    <>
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
            Start it again with <code>{beginning.command}</code>. It opens a new page.
          </p>
        </section>
      )}
      {notice && (
        <p class="news" data-tone={notice.tone} role="status">
          {notice.text}.
        </p>
      )}
      {problem && problem.task === undefined && <Broken {...problem} />}
      {failing && <Failing {...failing} />}
      {played && <Found {...props} played={played} />}
      {problem?.task !== undefined && <Unwritten {...view} />}
    </>
  );
};
