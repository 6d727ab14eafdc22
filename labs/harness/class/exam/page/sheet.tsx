/**
 * Renders one student's sheet of a paper exam. Each of its pages has the student's name and the sheet's code, because
 * pages can get separated.
 */
import { GraphView } from '#reference/picture/page/drawings/graph.tsx';
import { minutesOf, pagesOf, pointsOf, type Question, type Sheet, type Table } from '../content.ts';
import { HistoriesView } from './histories.tsx';
import { Heading, PartView, withBold } from './question.tsx';

const TableView = ({ columns, rows }: Table) => (
  <table>
    <tr>
      {columns.map((column) => (
        <th key={column}>{column}</th>
      ))}
    </tr>
    {rows.map((cells, row) => (
      <tr key={row}>
        {cells.map((cell, column) => (
          <td key={column}>{withBold(cell)}</td>
        ))}
      </tr>
    ))}
  </table>
);

const QuestionView = ({
  question,
  number,
}: {
  readonly question: Question;
  readonly number: number;
}) => {
  const { fillsPage, paragraphs, figure, parts } = question;
  return (
    <section class="question" data-fills-page={fillsPage}>
      <Heading question={question} number={number} />
      <div class="given">
        {figure?.kind === 'table' && <TableView {...figure} />}
        {figure?.kind === 'graph' && <GraphView graph={figure} />}

        {paragraphs.map((text) => (
          <p key={text}>{withBold(text)}</p>
        ))}
      </div>
      {figure?.kind === 'histories' && <HistoriesView {...figure} />}
      {parts.map((part) => (
        <PartView key={part.ask} part={part} parts={parts} />
      ))}
    </section>
  );
};

export const SheetView = ({
  title,
  sheet: { code, student, questions },
}: {
  readonly title: string;
  readonly sheet: Sheet;
}) => (
  <>
    {pagesOf(questions).map((shown, page, { length }) => (
      <article key={page} class="sheet">
        <header>
          <p class="name">
            Name: <bdi>{student}</bdi>
          </p>
          <h1>Sheet {code}</h1>
          <small>
            {pointsOf(questions)} points, about {minutesOf(questions)} minutes · Answer in the boxes
            · <bdi>{title}</bdi>
          </small>
          <small>
            page {page + 1} of {length}
          </small>
        </header>
        {shown.map((question) => (
          <QuestionView
            key={question.title}
            question={question}
            number={questions.indexOf(question) + 1}
          />
        ))}
        {shown.length === 0 && <h2>For rough work. This page is not marked.</h2>}
      </article>
    ))}
  </>
);
