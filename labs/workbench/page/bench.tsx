/** The workbench of one lab: a toolbar, and three panes for the text, the code and the checks. It holds what they share. */
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Verdict } from '../../harness/verdict/verdict.ts';
import { followLine } from '../editor/follow-line.ts';
import type { Line } from '../types/protocol.ts';
import { isBegun } from '../work/work.ts';
import type { BenchContext, Pane, TextTab } from './bench-context.ts';
import { ChecksPane } from './checks/pane.tsx';
import { CodePane, type OpenFile } from './code-pane.tsx';
import { createGrading, shownIn, type LabContext, type Run } from './grading.ts';
import { DownloadButton } from './keeping/download.tsx';
import { Notices } from './keeping/notices.tsx';
import { TerminalSteps } from './keeping/terminal-steps.tsx';
import { YourWork } from './keeping/your-work.tsx';
import { Dialog, Tabs } from './parts.tsx';
import { TextPane } from './text/pane.tsx';

const PANES: readonly Pane[] = ['Read', 'Code', 'Checks'];

/** Returns the file that was open last, at the line of the opening run or at its first task that is not written. */
const firstFileOf = ({ site: { learner }, lab }: LabContext, run: Run | undefined): OpenFile => {
  const { files } = learner.workOf(lab);
  const { file: last = '' } = learner.progressOf(lab);
  const file = last in files ? last : Object.keys(lab.stub)[0]!;
  const task = files[file]!.split('\n').findIndex((text) => text.includes("todo('")) + 1;
  return { file, jump: { line: run?.verdict?.shown?.where?.line ?? task, takesFocus: false } };
};

/** It listens before the editor does, which has its own meaning for Ctrl+Enter. */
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
  // A narrow window opens on the picture, if there is one already.
  const [pane, setPane] = useState<Pane>(grading.run ? 'Checks' : 'Read');
  const [isTextHidden, setTextHidden] = useState(false);
  const [tab, setTab] = useState<TextTab>('Steps');
  const [open, setOpen] = useState(() => firstFileOf(context, grading.run));
  const [chosen, choose] = useState<string | undefined>(undefined);
  const [dialog, setDialog] = useState<'Your work' | 'Go on in the terminal' | undefined>(
    undefined,
  );
  useEffect(() => grading.close, []);
  useLayoutEffect(() => grading.reopen(), [isBegun(learner.workOf(lab), lab.stub)]);

  const openFile = (next: OpenFile): void => {
    setOpen(next);
    if (next.file in lab.stub) learner.note(lab, { file: next.file });
    if (next.file === 'answers.ts') setTab('Questions');
    else if (next.file in lab.stub) setTab((now) => (now === 'Questions' ? 'Steps' : now));
  };
  const goTo = ({ file, line }: Line): void => {
    openFile({ file, jump: { line, takesFocus: true } });
    // On a tablet, the code stays visible beside either of the other panes.
    if (!document.querySelector<HTMLElement>('.code')!.offsetParent) setPane('Code');
  };
  /** Shows the line of a verdict. The cursor never moves while the learner is in the editor. */
  const follow = (verdict: Verdict | undefined): void => {
    const { where } = verdict?.problem ?? (grading.held ? undefined : verdict?.shown) ?? {};
    if (!where || document.activeElement?.closest('.code')) return;
    openFile({ file: where.file, jump: { line: where.line, takesFocus: false } });
  };
  const check = (): void => {
    choose(undefined);
    setPane('Checks');
    void grading.check().then(follow);
  };
  useCheckKeys(check);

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
    showTerminal: () => setDialog('Go on in the terminal'),
  };

  return (
    <main
      id="_main"
      class="bench"
      data-warm-up={lesson.isWarmUp}
      data-pane={pane}
      data-text-hidden={isTextHidden}
    >
      <div class="toolbar row">
        <h1>
          Lab {lab.number}: {lab.title}
        </h1>
        {!lesson.isWarmUp && (
          <>
            <span class="saved soft">
              {learner.isSaved ? 'Saved in this browser, which may forget it' : 'Not saved'}
            </span>
            <DownloadButton site={site} lab={lab} />
          </>
        )}
        <button onClick={() => setDialog('Your work')}>Your work</button>
        <button onClick={bench.showTerminal}>Terminal</button>
        <button class="wide" onClick={() => setTextHidden(!isTextHidden)}>
          {isTextHidden ? 'Show the text' : 'Hide the text'}
        </button>
        <Tabs label="Panes" names={PANES} chosen={pane} choose={setPane} />
        <button class="first" onClick={check}>
          Check
        </button>
      </div>
      <Notices site={site} lab={lab} asksName={!lesson.isWarmUp} />
      <div class="panes">
        <TextPane bench={bench} tab={tab} />
        <CodePane bench={bench} open={open} onOpen={openFile} />
        <ChecksPane bench={bench} />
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
