/**
 * The browser script that renders a paper exam's sheets, or its answer key. The data are embedded in the page, as the
 * JSON of `ExamContent`.
 */
import { render } from 'preact';
import type { ExamContent } from '../content.ts';
import { Key } from './key.tsx';
import { SheetView } from './sheet.tsx';
// oxlint-disable-next-line import/no-unassigned-import -- the bundler makes a style sheet of it
import './exam.css';

const { kind, title, sheets } = JSON.parse(
  document.getElementById('takes')!.textContent,
) as ExamContent;
const page = document.getElementById('page')!;
page.replaceChildren();
render(
  <main>
    {kind === 'key' ? (
      <Key title={title} sheets={sheets} />
    ) : (
      sheets.map((sheet) => <SheetView key={sheet.code} title={title} sheet={sheet} />)
    )}
  </main>,
  page,
);
