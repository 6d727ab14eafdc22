/**
 * Formats a student's grade as an HTML page with each lab and check. For a check that did not pass, it shows the
 * observed and the expected result, the place in the code, and which command to type next.
 */
import { isDeepStrictEqual } from 'node:util';
import { findLab } from '#labs/catalog.ts';
import type { CheckVerdict } from '../../grading/result.ts';
import type { Grade, Totals } from '../document.ts';
import { escaped, pageOf } from '../page.ts';
import type { ExplainedCheck } from '../../verdict/check.ts';
import type { Verdict } from '../../verdict/verdict.ts';
import { plain } from './plain.ts';
import {
  adviceFor,
  fieldsOf,
  isPass,
  labelOf,
  messageOf,
  reasonOfAll,
  remarkText,
  verdictsOf,
} from './told.ts';

const STYLE = `
.check { border-top: 1px solid var(--line); padding: .5rem 0; }
.law { display: flex; gap: .5rem; margin: 0; }
.law > :nth-child(3) { flex: 1; }
.wrong { border-left: .25rem solid; padding-left: .75rem; margin: .5rem 0; }
.wrong > * { color: CanvasText; }
dl { margin: .5rem 0; display: grid; grid-template-columns: max-content 1fr; gap: .25rem .75rem; }
dt { color: var(--faint); } dd { margin: 0; min-width: 0; }
dd pre { margin: 0; padding: 0; background: none; }
@media (max-width: 32rem) { dl { display: block; } dt { margin-top: .5rem; } }
`;

/** The CSS class of each verdict, which sets its colour, and a symbol for readers who cannot see colours. */
const LOOKS: { readonly [Name in CheckVerdict]: readonly [style: string, sign: string] } = {
  pass: ['good', '\u2713'],
  fail: ['bad', '\u2717'],
  unfinished: ['open', '\u25CB'],
  blocked: ['open', '\u25CB'],
  environment: ['faint', '?'],
  defect: ['bad', '?'],
};

const sum = ({ points, pointsMax }: Totals): string => `${points} of ${pointsMax}`;

const titleOf = (lab: string): string => escaped(`${lab} ${findLab(lab)?.title ?? ''}`.trim());

const wrongOf = (check: ExplainedCheck, lab: string): string => {
  const facts = fieldsOf(check).map(
    ({ name, text }) => `<dt>${name}</dt><dd><pre>${escaped(text)}</pre></dd>`,
  );
  const advice = adviceFor(check, lab).map(
    ({ what, command }) => `<dt>${what}</dt><dd><code>${escaped(command)}</code></dd>`,
  );
  const rows = [...facts, ...advice];
  const list = rows.length === 0 ? '' : `<dl>\n${rows.join('\n')}\n</dl>\n`;
  return `<div class="wrong ${LOOKS[check.verdict][0]}">
<p><strong>${escaped(messageOf(check))}</strong></p>
${list}</div>
`;
};

/** The first of these checks that went wrong for the same cause, in the same place. */
const firstLike = (check: ExplainedCheck, checks: readonly ExplainedCheck[]): ExplainedCheck =>
  checks.find(
    (other) =>
      !isPass(other) &&
      check.where !== undefined &&
      isDeepStrictEqual(other.where, check.where) &&
      messageOf(other) === messageOf(check),
  ) ?? check;

const checkOf = (check: ExplainedCheck, { lab, checks }: Verdict): string => {
  const { id, law, verdict } = check;
  const [style, sign] = LOOKS[verdict];
  const first = firstLike(check, checks).id;
  const wrong =
    first === id
      ? wrongOf(check, lab)
      : `<p class="faint">The same as <a href="#check-${escaped(first)}">${escaped(first)}</a></p>\n`;
  return `<div class="check" id="check-${escaped(id)}">
<p class="law"><span class="${style}" role="img" aria-label="${labelOf(check)}">${sign}</span><span>${escaped(id)}</span><span>${escaped(law)}</span><span class="number">${sum(check)}</span></p>
${isPass(check) ? '' : wrong}</div>`;
};

/** Whether there is something to read about a lab. For the others, the table has the reason. */
const hasSection = (result: Verdict): boolean =>
  result.problem !== undefined || reasonOfAll(result) === undefined;

const labOf = (result: Verdict): string => {
  const { lab, checks, problem, remarks = [] } = result;
  const body = problem
    ? `<p class="bad">${escaped(problem.reason)}</p>`
    : checks.map((check) => checkOf(check, result)).join('\n');
  const notes = [...result.notes, ...remarks.map(remarkText)].map(
    (note) => `<p class="faint">${escaped(note)}</p>\n`,
  );
  return `<section id="lab-${escaped(lab)}">
<h2>${titleOf(lab)}: ${sum(result)} points</h2>
${notes.join('')}${body}
</section>`;
};

const rowOf = (result: Verdict): string => {
  const { lab, checks } = result;
  const passed = `${checks.filter(isPass).length} of ${checks.length}`;
  const [title, state] = hasSection(result)
    ? [`<a href="#lab-${escaped(lab)}">${titleOf(lab)}</a>`, passed]
    : [titleOf(lab), `<span class="faint">${escaped(reasonOfAll(result) ?? '')}</span>`];
  return `<tr><td>${title}</td><td>${state}</td><td class="number">${sum(result)}</td></tr>`;
};

/** A link to the first check that failed: where a student begins. */
const beginning = (labs: readonly Verdict[]): string => {
  const checks = labs.filter(({ problem }) => !problem).flatMap((result) => result.checks);
  const first = checks.find(({ verdict }) => verdict === 'fail');
  if (!first) return '';
  return `<p>Begin with <a href="#check-${escaped(first.id)}">${escaped(first.id)}</a>: ${escaped(messageOf(first))}</p>\n`;
};

export interface PageOptions {
  /** The mark, if it is not the sum of the checks. It is null if the student has no mark. */
  readonly mark?: Totals | null;
  /** The sentences that are shown below the mark. */
  readonly notes?: readonly string[];
}

export const html = (grade: Grade, { mark, notes: aboutMark = [] }: PageOptions = {}): string => {
  const { student, labs, submission, complete, ...rest } = plain(grade);
  const verdicts = verdictsOf(labs);
  const notes = [
    ...aboutMark,
    ...(complete ? [] : ['Some checks are not graded. Their points are missing in the sum.']),
    ...submission.notes,
  ];
  const about = [student, rest.class].flatMap((text) =>
    text === undefined ? [] : [escaped(text)],
  );
  const total = `${sum(mark ?? rest)} points`;
  const body = `<h1>${mark === null ? 'No mark' : total}</h1>
<p class="faint">${about.join(', ')}</p>
${notes.map((note) => `<p class="open">${escaped(note)}</p>`).join('\n')}
${beginning(verdicts)}<div class="table"><table>
<thead><tr><th>Lab</th><th>Checks passed</th><th class="number">Points</th></tr></thead>
<tbody>
${verdicts.map(rowOf).join('\n')}
</tbody>
</table></div>
${verdicts.filter(hasSection).map(labOf).join('\n')}`;
  return pageOf({ title: `${student}: ${total}`, body, style: STYLE });
};
