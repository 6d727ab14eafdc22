/** Renders the pieces of an exam question that look the same on a student's sheet and in the answer key. */
import type { ComponentChildren } from 'preact';
import { pointsOf, type Cells, type Part, type Question } from '../content.ts';

/** Makes the text between stars bold. */
export const withBold = (text: string): ComponentChildren =>
  text.split('*').map((piece, index) => (index % 2 === 0 ? piece : <b key={index}>{piece}</b>));

export const Heading = ({
  question,
  number,
}: {
  readonly question: Question;
  readonly number: number;
}) => (
  <h2>
    <span>
      {number}. {question.title}
    </span>{' '}
    <small>
      {pointsOf([question])} points, about {question.minutes} minutes
    </small>
  </h2>
);

interface PartProps {
  readonly part: Part;
  /** All parts of the question. A single one needs no letter. */
  readonly parts: readonly Part[];
  readonly answer?: Cells;
}

/** What a part asks, and its boxes. */
export const PartView = ({ part, parts, answer = [] }: PartProps) => {
  const { ask, points, columns, rows } = part;
  return (
    <>
      <p class="ask">
        {parts.length > 1 && <b>({'abcd'[parts.indexOf(part)]}) </b>}
        {withBold(ask)}{' '}
        <small>
          [{points} {points === 1 ? 'point' : 'points'}]
        </small>
      </p>
      {columns ? (
        <table class="answer">
          <tr>
            {rows && <th />}
            {columns.map((column) => (
              <th key={column}>{column}</th>
            ))}
          </tr>
          {(rows ?? ['']).map((heading, row) => (
            <tr key={row}>
              {rows && <th scope="row">{heading}</th>}
              {columns.map((_, column) => (
                <td key={column}>{answer[row]?.[column]}</td>
              ))}
            </tr>
          ))}
        </table>
      ) : (
        <p class="answer">{answer[0]}</p>
      )}
    </>
  );
};
