/** Draws the tables of `swarm compare` and `swarm advise`, with a bar for each figure, for a terminal or as SVG. */
import chalk from 'chalk';
import { terminalColumns } from '../../../terminal/fitted.ts';
import { barOf, grouped } from '../chart.ts';
import { escapeXml, svgDocument } from '../svg.ts';

export interface ComparisonCell {
  readonly text: string;
  /** The figure as a share of the largest one in its row. Undefined for a word. */
  readonly share?: number;
  readonly isBroken?: boolean;
}

export interface ComparisonRow {
  readonly label: string;
  readonly cells: readonly ComparisonCell[];
}

export interface Section {
  readonly heading: string;
  readonly rows: readonly ComparisonRow[];
}

export const NO_FIGURE: ComparisonCell = { text: '-' };

/** Each entry is a figure, or the word that stands in its place. */
export const rowOf = (
  label: string,
  figures: readonly (number | ComparisonCell)[],
  format = grouped,
): ComparisonRow => {
  const largest = Math.max(1, ...figures.filter((each) => typeof each === 'number'));
  const cells = figures.map((each) =>
    typeof each === 'number' ? { text: format(each), share: each / largest } : each,
  );
  return { label, cells };
};

const LABEL_WIDTH = 18;
const TEXT_WIDTH = 9;
const BAR_WIDTH = 4;

/** A terminal that is too narrow for the bars gets each label on a line of its own. */
export const tableLines = (
  titles: readonly string[],
  sections: readonly Section[],
  columns = terminalColumns(),
): string[] => {
  const isWide = columns >= LABEL_WIDTH + titles.length * (TEXT_WIDTH + BAR_WIDTH + 2);
  const cellText = ({ text, share = 0, isBroken }: ComparisonCell): string => {
    const padded = text.padStart(TEXT_WIDTH);
    const shown = isBroken ? chalk.red(padded) : padded;
    return isWide ? `${shown} ${barOf(share, BAR_WIDTH).padEnd(BAR_WIDTH)}` : shown;
  };
  const linesOf = (label: string, cells: readonly ComparisonCell[]): string[] => {
    const line = cells.map(cellText).join(' ').trimEnd();
    if (isWide) return [`${label.padEnd(LABEL_WIDTH)} ${line}`];
    return label === '' ? [line] : [chalk.dim(label), line];
  };
  return [
    ...linesOf(
      '',
      titles.map((text) => ({ text })),
    ).map((line) => chalk.bold(line)),
    ...sections.flatMap(({ heading, rows }) => [
      chalk.bold(heading),
      ...rows.flatMap(({ label, cells }) => linesOf(`  ${label}`, cells)),
    ]),
  ];
};

const [MARGIN, LABEL, COLUMN, ROW] = [12, 124, 92, 28];
const BAR = COLUMN - 12;

const TABLE_STYLE = `
    .strong { font-weight: 600; } .broken { font-weight: 600; fill: var(--dash); }`;

/** One self-contained picture, narrow enough for a phone. `captions` are short lines above the table. */
export const tableSvg = (
  captions: readonly string[],
  titles: readonly string[],
  sections: readonly Section[],
): string => {
  const width = 2 * MARGIN + LABEL + titles.length * COLUMN;
  const shapes: string[] = [];
  let y = 0;
  const text = (x: number, content: string, kind?: string): void => {
    shapes.push(
      `<text x="${x}" y="${y}"${kind ? ` class="${kind}"` : ''}>${escapeXml(content)}</text>`,
    );
  };
  const xOf = (column: number): number => MARGIN + LABEL + column * COLUMN;

  for (const caption of captions) {
    y += 20;
    text(MARGIN, caption);
  }
  y += ROW;
  titles.forEach((title, column) => text(xOf(column), title, 'strong'));
  for (const { heading, rows } of sections) {
    shapes.push(`<path class="grid" d="M${MARGIN} ${y + 14}H${width - MARGIN}"/>`);
    y += ROW + 6;
    text(MARGIN, heading, 'strong');
    for (const { label, cells } of rows) {
      y += ROW;
      text(MARGIN, label);
      for (const [column, { text: content, share, isBroken }] of cells.entries()) {
        text(xOf(column), content, isBroken ? 'broken' : undefined);
        if (!share) continue;
        const length = Math.max(1, share * BAR).toFixed(1);
        shapes.push(
          `<rect class="dot" x="${xOf(column)}" y="${y + 4}" width="${length}" height="5"/>`,
        );
      }
    }
  }
  const height = y + 2 * MARGIN;
  const attributes = 'style="max-width: 640px" role="img"';
  return svgDocument(
    { width, height, title: captions.join(' '), attributes, style: TABLE_STYLE },
    shapes,
  );
};
