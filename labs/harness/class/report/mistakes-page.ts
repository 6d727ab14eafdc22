/**
 * Builds the page with the common mistakes of a class, which a teacher can show in a lesson. It names nobody, and
 * quotes no student's code or output.
 */
import type { Finding } from '#checkpoint';
import { counted } from '../../context/layout.ts';
import type { Cohort } from '../cohort/graded.ts';
import { escaped, pageOf } from '../page.ts';
import { hasMutants, type Misconception } from './misconceptions.ts';

export const MISTAKES_FILE = 'mistakes.html';

/** The number of checks that can be discussed in one lesson. */
const TALKS_MAX = 3;
/** The page shows at most these numbers of mistakes and sentences. The rest are in misconceptions.csv. */
const MISTAKES_MAX = 3;
const SENTENCES_MAX = 2;

const studentsIn = (mistakes: readonly Misconception[]): number =>
  mistakes.reduce((sum, { students }) => sum + students.length, 0);

const exampleOf = ({ input, expected, because }: Finding): string => {
  const rows = Object.entries({ input, expected, because }).flatMap(([name, text]) =>
    text === undefined ? [] : [`<dt>${name}</dt><dd>${escaped(text)}</dd>`],
  );
  return rows.length === 0
    ? ''
    : `<p>The first mistake as an example:</p><dl>${rows.join('\n')}</dl>`;
};

/** Shows what is wrong, how many students made this mistake, and what they may believe. */
const mistakeOf = ({ finding, mutants, students }: Misconception): string => {
  const sentences = mutants.slice(0, SENTENCES_MAX).map(({ misconception }) => misconception);
  const beliefs = sentences.map((sentence) => `<q>${escaped(sentence)}</q>`).join(' or ');
  return `<li><b>${escaped(finding.headline)}</b>: ${counted(students.length, 'student')}${beliefs === '' ? '' : `<br>${beliefs}`}</li>`;
};

/** @param mistakes the mistakes in one check, the most frequent first */
const checkTalkOf = (mistakes: readonly Misconception[]): string => {
  const { lab, check, finding } = mistakes[0]!;
  const { file, symbol, or = [] } = check.place;
  const left = mistakes.length - MISTAKES_MAX;
  const more = left > 0 ? `<li class="faint">${left} more in misconceptions.csv</li>` : '';
  // A check with a question gets no example, because the question and its answer belong to one student.
  const example = check.question ? '' : exampleOf(finding);
  return `<section>
<h3>${check.id} ${escaped(check.law)}</h3>
<p><b>${counted(studentsIn(mistakes), 'student')}</b> failed here first: <code>${escaped([symbol, ...or].join(' or '))}</code> in <code>${escaped(file)}</code>. See “Common Mistakes” in the chapter of lab ${escaped(lab.number)}.</p>
<ul>${mistakes.slice(0, MISTAKES_MAX).map(mistakeOf).join('\n')}${more}</ul>
${example}
</section>`;
};

/** The checks at which most students failed first, and why. */
export const talkOf = ({ labs }: Cohort, misconceptions: readonly Misconception[]): string => {
  if (misconceptions.length === 0) return '<p>No check shows a misconception.</p>';
  const about = labs.every(hasMutants)
    ? 'The sentences in quotation marks are guesses at what these students believe.'
    : 'The folder <code>solutions</code> is missing in this kit. So this page says what is wrong, and not what the students may believe.';
  const talks = [...Map.groupBy(misconceptions, ({ check }) => check.id).values()]
    .sort((left, right) => studentsIn(right) - studentsIn(left))
    .slice(0, TALKS_MAX);
  return `<p class="faint">${about}</p>\n<div class="talk">${talks.map(checkTalkOf).join('\n')}</div>`;
};

export const TALK_STYLE = `.talk { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 19rem), 1fr)); gap: 1rem; }
.talk > section { border: 1px solid var(--line); border-radius: .5rem; padding: .25rem 1rem .5rem; }
.talk h3 { font-size: 1.1rem; line-height: 1.35; }
dl { margin: .5rem 0; display: grid; grid-template-columns: max-content 1fr; gap: .125rem .75rem; font-size: .9rem; }
dt { color: var(--faint); }
dd { margin: 0; min-width: 0; white-space: pre-wrap; }`;

const PROJECTOR_STYLE = `
@media (min-width: 60rem) { html { font-size: 1.7vw; } }
.talk { grid-template-columns: minmax(0, 1fr); }
`;

/** A page that has only the section on common mistakes. */
export const mistakesPage = (cohort: Cohort, misconceptions: readonly Misconception[]): string =>
  pageOf({
    title: 'Common mistakes',
    style: TALK_STYLE + PROJECTOR_STYLE,
    body: `<h1>Common mistakes</h1>\n${talkOf(cohort, misconceptions)}`,
  });
