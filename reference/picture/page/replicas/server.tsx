/** Draws a server of a replicated log on the page of a run: its state on its card, and its changes on its lane. */
import type { Moments } from '../../moments.ts';
import type { Replica } from '../../recording.ts';
import type { DrawingRow, Layout } from '../layout.ts';
import { isSameLog } from './blocks.ts';
import { hueOfTerm, Log } from './log.tsx';

/** Role, term, vote and log. */
export const ServerCard = ({ replica }: { readonly replica: Replica }) => {
  const { role, term, votedFor } = replica;
  return (
    <div class="server">
      <p>
        <span class={`role ${hueOfTerm(term)}`} data-role={role}>
          {role}
        </span>{' '}
        <span>term {term}</span>{' '}
        <small>{votedFor === null ? 'no vote' : `voted ${votedFor}`}</small>
      </p>
      <Log replica={replica} blocksMax={12} />
    </div>
  );
};

interface RowProps {
  readonly all: Moments;
  readonly layout: Layout;
  readonly row: DrawingRow;
}

const replicaAt = (
  { moments, recording }: Moments,
  at: number,
  node: string,
): Replica | undefined =>
  moments[at]?.nodes.find(({ name }) => name === node)?.replica ?? recording.replicas?.[node];

/** What a moment changes, on the lane of its server and below the arrow that causes it. */
export const ServerChange = ({ all, layout, row }: RowProps) => {
  const lane = layout.lanes.find(({ name }) => name === all.moments[row.last]!.node);
  if (!lane) return null;
  const [before, after] = [row.last - 1, row.last].map((at) => replicaAt(all, at, lane.name));
  if (!before || !after || before === after) return null;
  const { role, term, votedFor } = after;
  const isNewLog = !isSameLog(before, after);
  const isNewRole = role !== before.role || term !== before.term;
  const isNewVote = !isNewRole && votedFor !== before.votedFor;
  return (
    <div
      class="change"
      style={{
        top: `${row.top + row.height}px`,
        '--x': `${lane.x}px`,
        '--width': `${layout.widthPx}px`,
      }}
    >
      {(isNewRole || !(isNewLog || isNewVote)) && (
        <span class={`role ${hueOfTerm(term)}`} data-role={role}>
          {role}, term {term}
        </span>
      )}
      {isNewVote && <span class="role">{votedFor === null ? 'no vote' : `voted ${votedFor}`}</span>}
      {isNewLog && <Log replica={after} blocksMax={5} />}
    </div>
  );
};

/** The lane of a leader is thick, in the colour of its term. */
export const LeaderLines = ({ all, layout, row }: RowProps) =>
  layout.lanes.map(({ name, x }) => {
    const { runs, replica } = all.moments[row.last]!.nodes.find((node) => node.name === name)!;
    if (!runs || replica?.role !== 'leader') return null;
    const toPx = layout.rows[row.place + 1]?.middle ?? layout.heightPx;
    return (
      <line
        key={name}
        class={`leads ${hueOfTerm(replica.term)}`}
        x1={x}
        x2={x}
        y1={row.middle}
        y2={toPx}
      />
    );
  });
