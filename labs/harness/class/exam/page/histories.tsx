/**
 * Draws the histories of an exam question on linearizability side by side. Each operation is a bar, over faint lines
 * that show which bars overlap.
 */
import type { Histories } from '../content.ts';

const [LABEL_MM, TICK_MM, ROW_MM, BAR_MM] = [21, 3.8, 6, 2.4];

const xOf = (time: number): string => `${LABEL_MM + time * TICK_MM}mm`;
/** The title is in row 0. */
const yOf = (row: number, offsetMm = 0): string => `${(row + 0.5) * ROW_MM + offsetMm}mm`;

export const HistoriesView = ({ histories }: Histories) => (
  <div class="histories">
    {histories.map(({ title, bars }) => (
      <svg key={title} width={xOf(2 * bars.length - 0.9)} height={yOf(bars.length + 0.5)}>
        <text y={yOf(0)} font-weight="bold">
          {title}
        </text>
        {bars
          .flatMap(({ from, to }) => [xOf(from), xOf(to)])
          .map((x) => (
            <line key={x} x1={x} x2={x} y1={yOf(0.5)} y2="100%" />
          ))}
        {bars.map(({ text, from, to }, place) => (
          <g key={text}>
            <text y={yOf(place + 1)}>{text}</text>
            <rect
              x={xOf(from)}
              y={yOf(place + 1, -BAR_MM / 2)}
              width={`${(to - from) * TICK_MM}mm`}
              height={`${BAR_MM}mm`}
            />
          </g>
        ))}
      </svg>
    ))}
  </div>
);
