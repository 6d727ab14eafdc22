/**
 * The section "Details" of the live page: tables of addresses, topics, the last merge and events. The page requests
 * them only while the section is open.
 */
import { Time } from './parts.tsx';
import type { SceneCell, Overview, Table } from './scene.ts';

interface DetailsProps {
  readonly nodes: readonly Overview[];
  readonly show: (isOpen: boolean) => void;
}

/** A DID or a hash may break anywhere. Other words stay whole. */
const isKey = (cell: SceneCell): boolean => typeof cell === 'string' && /\S{24}/.test(cell);

const Rows = ({ title, headings, rows }: Table) => (
  <div class="rows" role="region" aria-label={title} tabIndex={0}>
    <table>
      <caption>{title}</caption>
      <thead>
        <tr>
          {headings.map((heading, place) => (
            <th scope="col" key={place}>
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.items.map((row, line) => (
          <tr key={line}>
            {row.map((cell, place) => (
              <td key={place} class={isKey(cell) ? 'key' : undefined}>
                {typeof cell === 'string' ? cell : <Time atMs={cell.atMs} />}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
    {rows.count === 0 && <p class="legend">none</p>}
    {rows.count > rows.items.length && (
      <p class="legend">and {rows.count - rows.items.length} more</p>
    )}
  </div>
);

export const Details = ({ nodes, show }: DetailsProps) => (
  <details class="details" onToggle={({ currentTarget }) => show(currentTarget.open)}>
    <summary>Details</summary>
    {nodes.flatMap(({ name, details = [] }) =>
      details.map((table) => {
        const title = nodes.length > 1 ? `${name}: ${table.title}` : table.title;
        return <Rows key={title} {...table} title={title} />;
      }),
    )}
  </details>
);
