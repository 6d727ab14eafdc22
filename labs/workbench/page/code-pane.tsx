/** The workbench's middle pane: a tab for each file, the editor, and the list of its keyboard shortcuts. */
import type { JSX } from 'preact';
import { Editor, type Jump } from '../editor/editor.tsx';
import { KIT } from '../types/protocol.ts';
import { edited } from '../work/work.ts';
import type { BenchProps } from './bench-context.ts';
import { Awaiting, Tabs, useAnswer } from './parts.tsx';

export interface OpenFile {
  readonly file: string;
  readonly jump?: Jump;
}

interface CodePaneProps extends BenchProps {
  readonly open: OpenFile;
  onOpen(open: OpenFile): void;
}

const MOD = /Mac|iP/.test(navigator.platform) ? 'Cmd' : 'Ctrl';

const KEYS = {
  [`${MOD}+S`]: 'check',
  F4: "the check's line",
  F8: 'next type error',
  [`${MOD}+I`]: 'show the type',
  F12: 'definition',
  Tab: 'indent',
  'Esc, then Tab': 'leave the editor',
};

const titleOf = (file: string): string =>
  file.startsWith(KIT) ? `${file.split('/').slice(-2).join('/')} (read-only)` : file;

export const CodePane = ({ bench, open: { file, jump }, onOpen }: CodePaneProps): JSX.Element => {
  const {
    site: { learner, leftFiles, askTypes },
    lab,
    lesson,
    grading: { run },
    shown = '',
    goTo,
  } = bench;
  const { files } = learner.workOf(lab);
  const isGiven = file.startsWith(KIT);
  const given = useAnswer(() => (isGiven ? askTypes('read', file) : undefined), [file]);
  const ownFile = lesson.isWarmUp ? undefined : lesson.own?.file;
  const names = [...new Set([...Object.keys(files), ownFile ?? file, file])];
  const check = run?.checks.get(shown);
  const where = run?.verdict?.problem?.where ?? check?.where;
  const line = where?.file === file && !where.isLineUnknown ? bench.lineNow(where) : undefined;
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    if (key === 'F4' && where) goTo({ ...where, line: bench.lineNow(where) ?? where.line });
  };
  const onEdit = (name: string, text: string, editedLine: number): void => {
    learner.change(lab, (work) => edited(work, name, text));
    learner.note(lab, { file: name, line: editedLine });
    learner.noteProfile({ lab: lab.name });
  };
  return (
    <section class="code" aria-label="Code" onKeyDown={onKeyDown}>
      <Tabs
        label="Files"
        names={names}
        chosen={file}
        choose={(name) => onOpen({ file: name })}
        titleOf={titleOf}
      />
      {isGiven && <Awaiting answer={given}>Loading …</Awaiting>}
      <Editor
        left={leftFiles.get(lab)!}
        file={file}
        text={given.value ?? files[file] ?? ''}
        jump={isGiven && given.value === undefined ? undefined : jump}
        mark={line === undefined ? undefined : { line, verdict: check?.verdict ?? 'fail' }}
        types={{ ask: askTypes, files: () => learner.workOf(lab).files, goTo }}
        onEdit={onEdit}
      />
      <p id="_keys" class="keys soft">
        {Object.entries(KEYS).map(([key, action]) => (
          <span key={key}>
            <kbd>{key}</kbd> {action}{' '}
          </span>
        ))}
      </p>
    </section>
  );
};
