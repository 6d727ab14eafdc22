/**
 * Renders the answer key of a paper exam: a list of all sheets, and for each sheet the answers, the marking
 * instructions and a timeline that explains the answers.
 */
import { TimelineView } from '#reference/picture/page/drawings/timeline.tsx';
import { pointsOf, type Sheet, type SolvedPart, type SolvedQuestion } from '../content.ts';
import { Heading, PartView } from './question.tsx';

/** The other right answers of each column. Slashes separate the boxes of one answer. */
const Alternatives = ({ columns = [], alternatives = [] }: SolvedPart) => (
  <>
    {alternatives.flatMap((answers, column) =>
      answers.map((boxes) => (
        <p key={[column, boxes].join()} class="alternative">
          Also right for {columns[column]}: <b>{boxes.join(' / ')}</b>
        </p>
      )),
    )}
  </>
);

interface SolutionProps {
  readonly question: SolvedQuestion;
  readonly number: number;
}

const Solution = ({ question, number }: SolutionProps) => (
  <>
    <Heading question={question} number={number} />
    {question.parts.map((part) => (
      <div key={part.ask}>
        <PartView part={part} parts={question.parts} answer={part.answer} />
        {part.alternatives && <Alternatives {...part} />}
        <p class="marking">{part.marking}</p>
        {part.schedules && (
          <ul>
            {part.schedules.map((steps, index) => (
              <li key={index}>{steps.join(', ')}</li>
            ))}
          </ul>
        )}
      </div>
    ))}
    <p class="ask">
      <b>{question.run.title}.</b> {question.run.caption}
    </p>
    <TimelineView timeline={question.run} />
  </>
);

interface KeyProps {
  readonly title: string;
  readonly sheets: readonly Sheet<SolvedQuestion>[];
}

export const Key = ({ title, sheets }: KeyProps) => (
  <>
    <article>
      <h1>
        Key: <bdi>{title}</bdi>
      </h1>
      <p>
        Each sheet has {pointsOf(sheets[0]!.questions)} points. Mark it by the code in its top right
        corner. If that whole code is not in this list, the sheet belongs to another exam.
      </p>
      <ul>
        {sheets.map(({ code, student }) => (
          <li key={code}>
            <a href={`#${code}`}>{code}</a> <bdi>{student}</bdi>
          </li>
        ))}
      </ul>
    </article>
    {sheets.map(({ code, student, questions }) => (
      <article key={code} id={code} class="key">
        {questions.map((question, index) => (
          <section key={index}>
            <header>
              <small>
                <bdi>{student}</bdi>
              </small>
              <b>Key to {code}</b>
            </header>
            <Solution question={question} number={index + 1} />
          </section>
        ))}
      </article>
    ))}
  </>
);
