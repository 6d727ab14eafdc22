/**
 * The workbench's frame with the page of a play, a run that the learner steers by hand. It keeps the play up to date
 * with the learner's edits and check results, and stores the steps taken.
 */
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { openChecksIn } from '../../../harness/play/open-checks.ts';
import type { Session } from '../../../harness/play/session.ts';
import type { OpenChecks } from '../../../harness/play/world.ts';
import type { Texts } from '../../grader/protocol.ts';
import type { Play } from '../../work/learner.ts';
import { differences } from '../../work/work.ts';
import type { BenchProps } from '../bench-context.ts';
import { codeIn, type Connection, type FrameHost } from './connection.ts';

interface PlayFrameProps extends BenchProps {
  readonly play: Play;
  readonly connection: Connection;
}

/** The steps are played again when the learner has not typed for this many milliseconds. */
const PAUSE_MS = 700;

const isSameCode = (left: Texts, right: Texts): boolean =>
  differences(codeIn(left), codeIn(right)).length === 0;

/**
 * Focuses the frame, because the button that opened the play may be hidden now. A learner who has moved to the editor
 * or the search field keeps the focus there.
 */
const takeFocus = ({ currentTarget }: Event): void => {
  if (!document.activeElement?.closest('.code, .toolbar input'))
    (currentTarget as HTMLElement).focus();
};

export const PlayFrame = ({ bench, play, connection }: PlayFrameProps): JSX.Element => {
  const { site, lab, lesson, grading } = bench;
  const { files } = site.learner.workOf(lab);
  const [played, setPlayed] = useState(connection.files);
  const [hasSyntaxError, setSyntaxError] = useState(false);
  const session = useRef<Session>(undefined);
  /** Answers the page's latest question about the lab's checks. */
  const [asking, setAsking] = useState<{ resolve(checks: OpenChecks): void }>();
  const isBehind = !connection.beginning.question && !isSameCode(played, files);

  // Half a statement must not erase the drawing, so code with a syntax error is not played.
  useEffect(() => {
    if (!isBehind) return setSyntaxError(false);
    let isLatest = true;
    const playAgain = async (): Promise<void> => {
      const parses = await connection.parses(files);
      if (!isLatest) return;
      setSyntaxError(!parses);
      if (!parses) return;
      await connection.save(files);
      setPlayed(files);
      void session.current?.playAgain();
    };
    // A call fails if the worker has ended. The error is ignored here, because the next step reports it.
    const timer = setTimeout(() => void playAgain().catch(() => {}), PAUSE_MS);
    return () => {
      isLatest = false;
      clearTimeout(timer);
    };
  }, [files, isBehind]);

  const { verdict, job } = grading.run ?? {};
  useEffect(() => {
    if (!verdict || verdict.problem || !isSameCode(job!.files, played)) return;
    if (connection.beginning.question) return;
    const ofCode = verdict.checks.filter(({ id }) =>
      lesson.checks.some((each) => each.id === id && !each.asks),
    );
    asking?.resolve(openChecksIn(ofCode, (file) => file));
  }, [verdict, asking]);

  const attach = useMemo(() => {
    let { turns } = play;
    const host: FrameHost = {
      beginning: connection.beginning,
      server: { ...connection, standing: () => new Promise((resolve) => setAsking({ resolve })) },
      turns,
      remember(next) {
        if (next !== turns) site.learner.note(lab, { play: { ...play, turns: (turns = next) } });
      },
      showLine: bench.goTo,
      onStart: (started) => (session.current = started),
    };
    return (frame: HTMLIFrameElement | null) => void (frame && Object.assign(frame, { host }));
  }, []);

  return (
    <>
      <p role="status" class="behind">
        {hasSyntaxError && 'Your code has a syntax error, so an earlier version is played.'}
      </p>
      <iframe ref={attach} title="Play" srcdoc={connection.html} onLoad={takeFocus} />
    </>
  );
};
