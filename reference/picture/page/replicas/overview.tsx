/**
 * Draws summaries of a whole run of a replicated log: the logs step by step, and the clients' history. A click in them
 * chooses that moment of the drawing.
 */
import { useMemo } from 'preact/hooks';
import { momentAt } from '../../moments.ts';
import type { Recording } from '../../recording.ts';
import { momentsOf } from '../moments.ts';
import { callsOf } from './calls.ts';
import { hueOfTerm, Legend, Log } from './log.tsx';
import { stagesOf } from './stages.ts';

interface OverviewProps {
  readonly recording: Recording;
  readonly at: number;
  readonly choose: (at: number) => void;
}

const STAGES_MAX = 6;
/** With a longer log, a stage needs the whole width. */
const ENTRIES_MAX = 2;

/** The logs stage by stage, as in figure 8 of the Raft paper. */
export const Logs = ({ recording, at, choose }: OverviewProps) => {
  const all = momentsOf(recording);
  const { moments, bad } = all;
  const stages = useMemo(() => stagesOf(all), [all]);
  const shown = stages.slice(-STAGES_MAX);
  if (shown.length === 0) return null;
  const isWide = shown.some((stage) =>
    moments[stage.at]!.nodes.some(({ replica }) => replica!.log.length > ENTRIES_MAX),
  );
  return (
    <section class="overview">
      <h2>
        The logs, step by step
        {stages.length > STAGES_MAX && ` (the last ${STAGES_MAX} of ${stages.length})`}
      </h2>
      <div class="stages" data-wide={isWide || undefined}>
        {shown.map(({ words, at: last, lost }) => (
          <button
            type="button"
            key={last}
            data-wrong={last === bad || !!lost || undefined}
            aria-current={last === at || undefined}
            onClick={() => {
              choose(last);
              // A page opens at that moment, so choosing it again would move nothing.
              if (last === bad)
                document.querySelector('.note')?.scrollIntoView({ block: 'center' });
            }}
          >
            <span>{words}</span>
            {moments[last]!.nodes.map(({ name, runs, replica }) => (
              <span class="named-log" key={name}>
                <span
                  class={`role ${hueOfTerm(replica!.term)}`}
                  data-role={runs ? replica!.role : 'stopped'}
                >
                  {name}
                </span>
                <Log replica={replica!} wrong={lost?.node === name ? lost.index : undefined} />
                {runs && replica!.role === 'leader' && <small>leader</small>}
              </span>
            ))}
            {lost ? (
              <strong>{lost.node} loses a committed entry</strong>
            ) : (
              last === bad && moments[last]!.kind !== 'end' && <strong>The mistake is here</strong>
            )}
          </button>
        ))}
      </div>
      <Legend />
    </section>
  );
};

/** Each operation of a client as a bar, from its invocation to its response. */
export const History = ({ recording, choose }: OverviewProps) => {
  const calls = useMemo(() => callsOf(recording), [recording]);
  // The nodes of some protocols answer no request, and that is no fault.
  if (calls.every(({ response }) => !response && recording.cards)) return null;
  const ranks = calls.length + calls.filter(({ response }) => response).length;
  const percent = (rank: number): string => `${(100 * rank) / ranks}%`;
  return (
    <section class="overview">
      <h2>What the clients saw</h2>
      <div class="calls">
        {calls.map(({ text, event, from, response }) => (
          <button
            type="button"
            key={event}
            data-wrong={response?.isWrong || undefined}
            onClick={() => choose(momentAt(momentsOf(recording).moments, event))}
          >
            {text} → {response ? response.text || 'done' : 'no answer'}
            {response?.isWrong && (
              <strong> {recording.cards ? 'This breaks the law' : 'No order explains this'}</strong>
            )}
            <span
              class="call"
              data-open={!response || undefined}
              style={{ marginLeft: percent(from), width: percent((response?.to ?? ranks) - from) }}
            />
          </button>
        ))}
        <p aria-hidden="true">time →</p>
      </div>
      {recording.replicas && (
        <p class="log-legend">
          An answer is the client's balance. Each operation must take effect at one point of its
          bar; without an answer, it need not.
        </p>
      )}
    </section>
  );
};
