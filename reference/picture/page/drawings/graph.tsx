/** Draws a graph on the page of a check. The browser lays out the boxes, and then the arrows are drawn between them. */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Box, Chip, Graph } from '../../drawing.ts';
import { useSize } from '../window.ts';
import { layersOf, type Vertex } from './layering.ts';
import { withBreaks } from './line-breaks.tsx';

interface BoxProps {
  readonly box: Box;
  readonly legend: Graph['legend'];
}

const Members = ({ box: { members = [], quorum }, legend }: BoxProps) => {
  const chipOf = ({ text, tone, isWrong }: Chip, index: number) => (
    <span key={index} class="chip" data-tone={tone} data-wrong={isWrong || undefined}>
      {text}
      <span class="spoken"> {tone && legend[tone]}, </span>
    </span>
  );
  const chips = members.map(chipOf);
  if (quorum === undefined) return <p class="members">{chips}</p>;
  return (
    <p class="members">
      {Array.from(
        { length: quorum },
        (_, index) => chips[index] ?? <span key={index} class="chip" data-empty />,
      )}
      <span class="quorum">quorum: {quorum}</span>
      {chips.slice(quorum)}
    </p>
  );
};

const BoxView = ({ id, box, legend }: BoxProps & { readonly id: number }) => {
  const { name, lines = [], tone, members, parents = [], wrong } = box;
  return (
    <div class="box" data-id={id} data-tone={tone} data-wrong={wrong !== undefined || undefined}>
      <h3>{name}</h3>
      <span class="spoken">
        {tone && legend[tone]} {parents.length > 0 && `with arrows to ${parents.join(', ')}`}
      </span>
      {lines.map((line, index) => (
        <p key={index}>{withBreaks(line)}</p>
      ))}
      {members && <Members box={box} legend={legend} />}
      {wrong !== undefined && <p class="mistake">{withBreaks(wrong)}</p>}
    </div>
  );
};

/** Where the line to `other` touches a vertex. Several lines are spread over its width, in the order of their ends. */
const portOf = (own: HTMLElement, other: HTMLElement, others: readonly HTMLElement[]): number => {
  const before = others.filter(({ offsetLeft }) => offsetLeft < other.offsetLeft).length;
  return own.offsetLeft + (own.offsetWidth * (before + 1)) / (others.length + 1);
};

/** The outline of all arrows, as the `d` of an SVG path. */
const arrowsIn = (sheet: HTMLElement, vertices: readonly Vertex[]): string => {
  const elementOf = ({ id }: Vertex): HTMLElement => sheet.querySelector(`[data-id="${id}"]`)!;
  const lineOf = (lower: Vertex, upper: Vertex): string => {
    const [from, to] = [elementOf(lower), elementOf(upper)];
    const siblings = vertices.filter(({ above }) => above.includes(upper));
    const fromX = portOf(from, to, lower.above.map(elementOf));
    const toX = portOf(to, from, siblings.map(elementOf));
    const tipY = to.offsetTop + to.offsetHeight;
    const middleY = (from.offsetTop + tipY + 8) / 2;
    const curve = `M${fromX} ${from.offsetTop}C${fromX} ${middleY} ${toX} ${middleY} ${toX} ${tipY + 8}`;
    return upper.box ? `${curve}V${tipY + 1}m-4 6l4 -6l4 6` : `${curve}V${to.offsetTop}`;
  };
  return vertices.flatMap((lower) => lower.above.map((upper) => lineOf(lower, upper))).join('');
};

export const GraphView = ({ graph }: { readonly graph: Graph }) => {
  const { boxes, legend, rowNames = [] } = graph;
  const rows = useMemo(() => layersOf(boxes), [boxes]);
  const hasArrows = rows.flat().some(({ above }) => above.length > 0);
  const sheet = useRef<HTMLDivElement>(null);
  const size = useSize(sheet);
  const [arrows, setArrows] = useState('');
  useLayoutEffect(() => setArrows(arrowsIn(sheet.current!, rows.flat())), [rows, size]);
  return (
    <div class="scroller">
      <div class="graph" ref={sheet} data-arrows={hasArrows || undefined}>
        <svg aria-hidden="true" viewBox={`0 0 ${size.widthPx} ${size.heightPx}`}>
          <path d={arrows} />
        </svg>
        {rows.map((row, index) => (
          <div key={index} class="layer">
            {rowNames[index] !== undefined && <small>{rowNames[index]}</small>}
            <div class="boxes">
              {row.map(({ id, box }) =>
                box ? (
                  <BoxView key={id} id={id} box={box} legend={legend} />
                ) : (
                  <div key={id} class="gap" data-id={id} />
                ),
              )}
            </div>
          </div>
        ))}
      </div>
    </div>
  );
};
