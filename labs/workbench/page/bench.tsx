/**
 * The workbench page of one lab: a toolbar, the panes for the text, the code and the checks, and the pane for a play (a
 * run that the learner steers by hand).
 */
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Verdict } from '../../harness/verdict/verdict.ts';
import { followLine } from '../editor/follow-line.ts';
import type { Line } from '../types/protocol.ts';
import type { Play } from '../work/learner.ts';
import { isBegun } from '../work/work.ts';
import type { BenchContext, Pane, TextTab } from './bench-context.ts';
import { ChecksPane } from './checks/pane.tsx';
import { CodePane, type OpenFile } from './code-pane.tsx';
import { createGrading, shownIn, type LabContext, type Run } from './grading.ts';
import { Notices } from './keeping/notices.tsx';
import { TerminalSteps } from './keeping/terminal-steps.tsx';
import { YourWork } from './keeping/your-work.tsx';
import { Divider, styleOf } from './layout/divider.tsx';
import { Toolbar } from './layout/toolbar.tsx';
import { Dialog } from './parts.tsx';
import { PlayPane } from './play/pane.tsx';
import { TextPane } from './text/pane.tsx';

/**
 * Returns the file that was open last, with the cursor at the last edit, else at the line of the shown check, else at
 * the first `todo`.
 */
const firstFileOf = ({ site: { learner }, lab }: LabContext, run: Run | undefined): OpenFile => {
  const { files } = learner.workOf(lab);
  const { file: last = '', line: edited } = learner.progressOf(lab);
  const file = last in files ? last : Object.keys(lab.stub)[0]!;
  const where = run?.verdict?.shown?.where;
  const task = files[file]!.split('\n').findIndex((text) => text.includes("todo('")) + 1;
  const line = edited ?? (where?.file === file ? where.line : task);
  return { file, jump: { line, takesFocus: false } };
};

const isVisible = (pane: string): boolean =>
  !!document.querySelector<HTMLElement>(pane)?.offsetParent;

/**
 * Runs the checks on Ctrl+S and Ctrl+Enter. The listener comes before the editor's, which has its own meaning for
 * Ctrl+Enter.
 */
const useCheckKeys = (check: () => void): void =>
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => {
      const { ctrlKey, metaKey, altKey, key, repeat } = event;
      if (!(ctrlKey || metaKey) || altKey || !['s', 'S', 'Enter'].includes(key)) return;
      event.preventDefault();
      event.stopPropagation();
      if (!repeat) check();
    };
    addEventListener('keydown', listener, true);
    return () => removeEventListener('keydown', listener, true);
  }, []);

export const Bench = (context: LabContext): JSX.Element => {
  const { site, lab, lesson } = context;
  const { learner } = site;
  const [, redraw] = useState({});
  const grading = useMemo(() => createGrading(context, () => redraw({})), []);
  // A narrow window opens on the checks, if there is a run already.
  const [pane, choosePane] = useState<Pane>(grading.run ? 'Checks' : 'Read');
  const [play, setPlay] = useState<Play | undefined>(undefined);
  // A laptop shows a play beside the chosen pane. A smaller window shows only the one that is in front.
  const [isPlayInFront, setPlayInFront] = useState(false);
  const setPane = (next: Pane): void => {
    choosePane(next);
    setPlayInFront(false);
  };
  const [isTextHidden, setTextHidden] = useState(false);
  const [open, setOpen] = useState(() => firstFileOf(context, grading.run));
  const [tab, setTab] = useState<TextTab>(open.file === 'answers.ts' ? 'Questions' : 'Steps');
  const [chosen, choose] = useState<string | undefined>(undefined);
  const [dialog, setDialog] = useState<'Your work' | 'Go on in the terminal' | undefined>(
    undefined,
  );
  useEffect(() => grading.close, []);
  useLayoutEffect(() => grading.reopen(), [isBegun(learner.workOf(lab), lab.stub)]);

  const openFile = (next: OpenFile): void => {
    setOpen(next);
    if (next.file in lab.stub && next.file !== learner.progressOf(lab).file)
      learner.note(lab, { file: next.file, line: undefined });
    if (next.file === 'answers.ts') setTab('Questions');
    else if (next.file in lab.stub) setTab((now) => (now === 'Questions' ? 'Steps' : now));
  };
  const goTo = ({ file, line }: Line): void => {
    openFile({ file, jump: { line, takesFocus: true } });
    // On a tablet, the code stays visible beside either of the other panes.
    if (!isVisible('.code')) setPane('Code');
  };
  /** Shows the line of a verdict. The cursor never moves while the learner is in the editor. */
  const follow = (verdict: Verdict | undefined): void => {
    const { where } = verdict?.problem ?? (grading.held ? undefined : verdict?.shown) ?? {};
    if (!where || document.activeElement?.closest('.code')) return;
    const { file, line, isLineUnknown } = where;
    openFile(isLineUnknown ? { file } : { file, jump: { line, takesFocus: false } });
  };
  const check = (): void => {
    choose(undefined);
    // Beside a play there is room for one pane, and the editor keeps it while the learner types.
    if (!isVisible('.play') || !document.activeElement?.closest('.code')) setPane('Checks');
    // On a laptop, the chapter covers the checks.
    setTab((now) => (now === 'Chapter' ? 'Steps' : now));
    void grading.check().then(follow);
  };
  useCheckKeys(check);
  const closePlay = (): void => {
    setPlay(undefined);
    requestAnimationFrame(() => document.querySelector<HTMLElement>('.opens-play')?.focus());
  };

  const { run } = grading;
  const bench: BenchContext = {
    ...context,
    grading,
    shown: chosen ?? grading.held ?? (run && shownIn(run)),
    show: choose,
    goOn() {
      grading.release();
      choose(undefined);
      setTab('Steps');
      follow(run?.verdict);
    },
    goTo,
    lineNow: ({ file, line }) =>
      followLine(run?.job.files[file] ?? '', learner.workOf(lab).files[file] ?? '', line),
    read(next) {
      setTab(next);
      setPane('Read');
      setTextHidden(false);
    },
    play(start) {
      const last = learner.progressOf(lab).play ?? {};
      const isSame = JSON.stringify(last.start) === JSON.stringify(start);
      if (!play || !isSame) setPlay(isSame ? last : { start });
      setPlayInFront(true);
      if (pane === 'Checks') choosePane('Code');
      requestAnimationFrame(() => document.querySelector<HTMLElement>('.play iframe')?.focus());
    },
    showTerminal: () => setDialog('Go on in the terminal'),
  };

  return (
    <main
      id="_main"
      class="bench"
      style={styleOf(learner.profile.sizes)}
      data-warm-up={lesson.isWarmUp}
      data-pane={pane}
      data-text={play ? undefined : isTextHidden ? 'hidden' : tab}
      data-play={play && (isPlayInFront ? 'front' : 'beside')}
    >
      <Toolbar
        bench={bench}
        pane={pane}
        onPane={setPane}
        onPlay={() => bench.play(learner.progressOf(lab).play?.start)}
        onCheck={check}
      >
        <button onClick={() => setDialog('Your work')}>Your work</button>
        <button onClick={bench.showTerminal}>Terminal</button>
        <button class="wide" onClick={() => setTextHidden(!isTextHidden)}>
          {isTextHidden ? 'Show the text' : 'Hide the text'}
        </button>
      </Toolbar>
      <Notices site={site} lab={lab} asksName={!lesson.isWarmUp} />
      <div class="panes">
        <TextPane bench={bench} tab={tab} />
        <Divider learner={learner} label="Size of the text" pane="before" />
        <CodePane bench={bench} open={open} onOpen={openFile} />
        <Divider learner={learner} label="Size of the checks" pane="after" />
        <ChecksPane bench={bench} />
        {play && (
          <>
            <Divider learner={learner} label="Size of the play" pane="after" />
            <PlayPane bench={bench} play={play} onReplace={setPlay} onClose={closePlay} />
          </>
        )}
      </div>
      {dialog && (
        <Dialog title={dialog} onClose={() => setDialog(undefined)}>
          {dialog === 'Your work' ? (
            <YourWork site={site} lab={lab} />
          ) : (
            <TerminalSteps site={site} lab={lab} hasGraft={!lesson.isWarmUp} />
          )}
        </Dialog>
      )}
    </main>
  );
};
