/**
 * Builds `index.html`, the page that a teacher opens after grading a class. Its sections follow the order of the
 * teacher's work: what must be decided before marks are published, what to talk about in class, which checks may be
 * wrong, and then every student.
 */
import type { Lab } from '#labs/catalog.ts';
import { counted } from '../../context/layout.ts';
import { hasMarkingRules, weightOf } from '../../context/schedule.ts';
import {
  type Cohort,
  folderNameOf,
  type GradedStudent,
  markMaxOf,
  markOf,
  rawPointsOf,
} from '../cohort/graded.ts';
import { escaped, pageOf } from '../page.ts';
import { type CheckCount, isSuspicious } from './checks.ts';
import { type Concern, hasHandedIn } from './concerns.ts';
import type { Misconception } from './misconceptions.ts';
import { MISTAKES_FILE, TALK_STYLE, talkOf } from './mistakes-page.ts';
import type { SameText } from './same-text.ts';

export interface Findings {
  readonly concerns: readonly Concern[];
  readonly misconceptions: readonly Misconception[];
  readonly checks: readonly (readonly CheckCount[])[];
  readonly sameText: readonly SameText[];
}

/** @param part an anchor on the student's page, such as `#check-07.4` */
const linksTo = (students: readonly GradedStudent[], part = ''): string =>
  students
    .map(({ student: { name } }) => {
      const folder = encodeURIComponent(folderNameOf(name));
      return `<a href="students/${folder}/index.html${part}">${escaped(name)}</a>`;
    })
    .join(', ');

const concernOf = ({ title, advice, facts }: Concern): string => {
  const lines = facts.map(({ students, text }) => {
    const parts = [linksTo(students), escaped(text)].filter((part) => part !== '');
    return `<li>${parts.join(': ')}</li>`;
  });
  const hint = advice === undefined ? '' : `<p class="faint">${escaped(advice)}</p>`;
  return `<section><h3>${escaped(title)}</h3>${hint}<ul>${lines.join('\n')}</ul></section>`;
};

/** Lists the students who made a mistake. The other details of the mistake are on the page for the projector. */
const authorsOf = ({ check, finding, students }: Misconception): string =>
  `<li><b>${check.id}</b> ${escaped(finding.headline)}: ${linksTo(students, `#check-${check.id}`)}</li>`;

const countOf = ({ check, passed, failed, others }: CheckCount): string =>
  `<li><b>${check.id}</b><span class="bar"><i class="good" style="flex:${passed}"></i><i class="bad" style="flex:${failed}"></i><i style="flex:${others}"></i></span><span>${escaped(check.law)}${failed === 0 ? '' : `: <b>${failed} failed</b>`}</span></li>`;

const checksOf = (labs: readonly (readonly CheckCount[])[]): string => {
  const doubted = labs.flat().filter(isSuspicious);
  const lines = doubted.map(
    ({ check, passed, failed }) =>
      `<li><b>${check.id}</b> ${escaped(check.law)}: ${failed} of ${passed + failed} failed</li>`,
  );
  const warning =
    lines.length === 0
      ? ''
      : `<p>Most students who wrote these tasks fail. Perhaps the check is wrong, or the task was not clear.</p><ul>${lines.join('\n')}</ul>`;
  const rows = labs.map(
    (counts) =>
      `<h3>Lab ${counts[0]?.lab.number} <small>${escaped(counts[0]?.lab.title ?? '')}</small></h3><ul class="counts">${counts.map(countOf).join('\n')}</ul>`,
  );
  return `${warning}${rows.join('\n')}<p class="faint legend"><i class="good"></i> passed <i class="bad"></i> failed <i></i> not written or not loaded</p>`;
};

const answersOf = (groups: readonly SameText[]): string => {
  const computed = groups.flatMap(({ lab, students, answers }) =>
    answers === undefined
      ? []
      : [`<li>${linksTo(students)}: lab ${lab.number}, ${escaped(answers)}</li>`],
  );
  if (computed.length === 0) return '';
  return `<h2>Answers that fit every student</h2>
<p>These files compute their answers from the question, so they earn the points under any name. The labs allow this, and
the points are given. But such a file can be passed on, and the public solutions have one. Ask the student to explain it.</p>
<ul>${computed.join('\n')}</ul>`;
};

/** A lab's raw points, if they differ from its mark. */
const rawOf = (graded: GradedStudent, lab: Lab): string => {
  const raw = rawPointsOf(graded, lab);
  return raw === markOf(graded, lab) ? '' : `<small>raw ${raw}</small> `;
};

const studentsOf = ({ class: classFile, labs, students }: Cohort): string => {
  const hasRaw = hasMarkingRules(classFile);
  const columns = labs.length > 1 ? labs : [];
  const rows = students.map((graded) => {
    const cells = columns.map(
      (lab) =>
        `<td class="number">${hasHandedIn(graded) ? rawOf(graded, lab) + (markOf(graded, lab) ?? '') : ''}</td>`,
    );
    const { name, fullName = name } = graded.student;
    const raw = hasRaw ? `<td class="number">${rawPointsOf(graded) ?? ''}</td>` : '';
    const called = name.includes(fullName) ? '' : ` <small>${escaped(fullName)}</small>`;
    return `<tr><th scope="row">${linksTo([graded])}${called}</th><td class="number"><b>${markOf(graded) ?? 'no mark'}</b></td>${raw}${cells.join('')}</tr>`;
  });
  const heads = columns.map((lab) => {
    const weight = classFile?.weights ? ` <small>× ${weightOf(classFile, lab)}</small>` : '';
    return `<th scope="col" class="number">${lab.number}${weight}</th>`;
  });
  if (hasRaw)
    heads.unshift(
      `<th scope="col" class="number">raw, of ${students[0]?.grade.pointsMax ?? 0}</th>`,
    );
  return `<div class="table"><table class="students">
<thead><tr><th scope="col">Student</th><th scope="col" class="number">of ${students[0] ? markMaxOf(students[0]) : 0}</th>${heads.join('')}</tr></thead>
<tbody>${rows.join('\n')}</tbody>
</table></div>`;
};

const TABLES = ['marks.csv', 'checks.csv', 'misconceptions.csv', 'same-text.csv'];

/** The CSS of this page, which follows the common CSS. */
const STYLE = `
main { max-width: 66rem; }
ul { margin: .25rem 0; padding-left: 1.25rem; }
small { font-weight: 400; color: var(--faint); }
.concerns { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 26rem), 1fr)); gap: 0 2.5rem; }
${TALK_STYLE}
.counts { list-style: none; padding: 0; columns: 28rem; column-gap: 2.5rem; }
.counts > li { display: grid; grid-template-columns: 3.25rem 4rem 1fr; gap: .5rem; align-items: baseline; line-height: 1.4; break-inside: avoid; }
.bar { display: flex; height: .5rem; background: var(--line); }
.bar > *, .legend i { background: var(--line); print-color-adjust: exact; }
.bar > .good, .legend .good { background: var(--good); }
.bar > .bad, .legend .bad { background: var(--bad); }
.legend i { display: inline-block; width: 1rem; height: .5rem; margin-left: .75rem; }
.students { width: auto; }
.students th, .students td { padding: .125rem 1.25rem .125rem 0; }
.students tbody th { font-weight: 400; min-width: 10rem; }
@media print { section, li, tr { break-inside: avoid; } }
`;

/** The whole page. */
export const indexPage = (cohort: Cohort, findings: Findings): string => {
  const { concerns, misconceptions, checks, sameText } = findings;
  const { students } = cohort;
  const title = `${cohort.class?.class ?? 'Class'}: ${counted(students.length, 'student')}`;
  const nobody = '<p>Nobody. Every submission was handed in, and graded without trouble.</p>';
  const tables = TABLES.map((file) => `<a href="${file}">${file}</a>`);
  return pageOf({
    title,
    style: STYLE,
    body: `<h1>${escaped(title)}</h1>
<h2>Who needs a look</h2>
${concerns.length === 0 ? nobody : `<div class="concerns">${concerns.map(concernOf).join('\n')}</div>`}
<h2>To talk about</h2>
<p><a href="${MISTAKES_FILE}">${MISTAKES_FILE}</a> has this section alone, for the projector.</p>
${talkOf(cohort, misconceptions)}
${misconceptions.length === 0 ? '' : `<h2>Who made which mistake</h2><ul>${misconceptions.map(authorsOf).join('\n')}</ul>`}
<h2>Checks</h2>
${checksOf(checks)}
${answersOf(sameText)}
<h2>All students</h2>
${studentsOf(cohort)}
<p class="faint">To see a failure again, take the command <code>npm run lab replay TOKEN</code> from the student's page, and add <code>of</code> and the folder of that page.</p>
<h2>Tables</h2>
<p>${tables.join(', ')}</p>
<p class="faint">If your spreadsheet shows a table in one column, grade again with the word <code>semicolon</code>. Finished results are kept.</p>`,
  });
};
