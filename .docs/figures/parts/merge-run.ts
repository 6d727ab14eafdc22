/** Draws a run of `modules/run/19-replicas.ts` between ann and ben: each step with its result, and time downwards. */
import type { Row } from '../../../modules/run/19-replicas.ts';
import { arrow, box, figure, line, text } from './shapes.ts';

const COLUMNS: Readonly<Record<string, number>> = { ann: 94, ben: 306 };
const [TOP, HALF_WIDTH] = [40, 86];

/** The figure as SVG. The step in the place `marked` stands out. */
export const drawMerges = (title: string, rows: readonly Row[], marked: number): string => {
  const halfHeight = rows[0]!.explanation === undefined ? 13 : 21;
  const yOf = (place: number): number => TOP + halfHeight + place * (2 * halfHeight + 10);
  const height = yOf(rows.length) - halfHeight + 4;

  const lanes = Object.entries(COLUMNS).flatMap(([name, x]) => [
    text([x, 18], name, 'strong'),
    line([x, 30], [x, height - 6], 'faint'),
  ]);
  const steps = rows.flatMap(({ at, from, words, value, explanation }, place) => {
    const [x, y] = [COLUMNS[at]!, yOf(place)];
    const corners = [
      [x - HALF_WIDTH, y - halfHeight],
      [x + HALF_WIDTH, y + halfHeight],
    ] as const;
    const tone = place === marked ? 'amber strong' : '';
    const shapes = [
      box(...corners, 'plate'),
      place === marked ? box(...corners, 'area amber') : '',
      text([x, y - halfHeight + 13], `${words} → ${value}`, tone),
      explanation === undefined ? '' : text([x, y + 9], explanation, 'blue'),
    ];
    if (from === undefined) return shapes;
    // The sender's state is that of its last step.
    const sentAt = rows.findLastIndex((row, earlier) => earlier < place && row.at === from);
    const side = Math.sign(x - COLUMNS[from]!) * HALF_WIDTH;
    return [...shapes, arrow([COLUMNS[from]! + side, yOf(sentAt)], [x - side, y])];
  });
  return figure(title, height, [...lanes, text([200, 18], 'time ↓'), ...steps]);
};
