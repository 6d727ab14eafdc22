/** One ledger: its nodes as a drawing, what has happened, and the last payments. */
import { hueAt } from '../../../reference/picture/page/look.ts';
import { CHEAT } from '../../../reference/sim/ledgers/ledger.ts';
import type { Attempt } from '../../../reference/sim/ledgers/village.ts';
import { toleranceText, tookText, type Column, type Scene } from './scene.ts';
import { sentenceOf } from './sentence.ts';

const PAYMENTS_SHOWN = 5;
const TITLES = { gossip: 'Gossip', quorum: 'Quorum', raft: 'Raft' };
/** Three nodes above the line of the partition, and two below it. */
const POINTS = [
  [22, 56],
  [66, 24],
  [110, 56],
  [95, 116],
  [37, 116],
] as const;
const CUT_Y = 86;
/** The cheat stands on the line of the partition, because she reaches both sides. */
const CHEAT_POINT = [68, CUT_Y] as const;

interface Props {
  readonly column: Column;
  readonly scene: Scene;
}

const signed = (hours: number): string =>
  `${hours > 0 ? '+' : hours < 0 ? '−' : ''}${Math.abs(hours)}`;

const Nodes = ({ column: { nodes, attempts }, scene: { sides, stopped } }: Props) => {
  const links = sides
    .map((side) => side.filter((node) => !stopped.includes(node)))
    .flatMap((side) =>
      side.flatMap((from, at) => side.slice(at + 1).map((to) => [from, to] as const)),
    );
  const views = nodes.map(({ name, balance, isLeader }, node) => {
    const isStopped = stopped.includes(node);
    const hours = isStopped ? 'off' : balance === undefined ? '…' : signed(balance);
    const waits = attempts.some((each) => each.node === node && each.outcome === 'unanswered');
    return { name, hours, isLeader, isStopped, waits };
  });
  const words = views.map(
    ({ name, hours, isLeader }) => `${name} ${hours}${isLeader ? ', leader' : ''}`,
  );
  const label = sides
    .map((side) => side.map((node) => words[node]).join('; '))
    .join('. Cut off from them: ');
  return (
    <svg viewBox="0 0 132 146" role="img" aria-label={label}>
      <path
        class="links"
        d={links.map(([from, to]) => `M${POINTS[from]!.join()}L${POINTS[to]!.join()}`).join('')}
      />
      {sides.length > 1 && <path class="partition" d={`M0,${CUT_Y}H132`} />}
      {attempts
        .filter(({ from }) => from === CHEAT)
        .map(({ id, node }) => (
          <path key={id} class="spending" d={`M${CHEAT_POINT.join()}L${POINTS[node]!.join()}`} />
        ))}
      <g class="cheat" transform={`translate(${CHEAT_POINT.join()})`}>
        <rect x="-23" y="-8" width="46" height="16" rx="4" />
        <text y="3.5">{CHEAT}</text>
      </g>
      {views.map(({ name, hours, isLeader, isStopped, waits }, node) => (
        <g
          key={name}
          class={hueAt(node)}
          transform={`translate(${POINTS[node]!.join()})`}
          data-stopped={isStopped || undefined}
          data-waits={waits || undefined}
        >
          <circle r="20" />
          <text y="-3">{name}</text>
          <text y="11" class="hours">
            {hours}
          </text>
          {isLeader && (
            <g class="leader">
              <rect x="-20" y="14.5" width="40" height="13" rx="6.5" />
              <text y="24.5">leader</text>
            </g>
          )}
        </g>
      ))}
    </svg>
  );
};

const outcomeText = (attempt: Attempt): string => {
  if (attempt.outcome === 'unanswered') return 'no answer';
  return attempt.outcome === 'confirmed' ? `paid in ${tookText(attempt)}` : attempt.outcome;
};

export const LedgerColumn = ({ column, scene }: Props) => (
  <section class="ledger" data-design={column.design}>
    <h3>
      {TITLES[column.design]}{' '}
      <small>
        needs {column.quorum} of {column.nodes.length}
      </small>{' '}
      <small class="tolerance">{toleranceText(column.tolerates)}</small>
    </h3>
    <Nodes column={column} scene={scene} />
    <p role="status">
      <span class="spoken">{TITLES[column.design]}: </span>
      {sentenceOf(column, scene)}
    </p>
    <ol aria-label="The last payments, newest first">
      {column.attempts
        .slice(-PAYMENTS_SHOWN)
        .reverse()
        .map((attempt) => (
          <li key={attempt.id} data-outcome={attempt.outcome}>
            <span>
              {attempt.from} → {attempt.to} {attempt.amount}
            </span>{' '}
            <b>{outcomeText(attempt)}</b>
          </li>
        ))}
    </ol>
  </section>
);
