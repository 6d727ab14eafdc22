/** A whole run of a replicated log at a glance. A click chooses that moment of the drawing. */
import { useMemo } from 'preact/hooks';
import { counted } from '#reference/terminal/printable.ts';
import { momentAt } from '../../moments.ts';
import type { Recording } from '../../recording.ts';
import { listed } from '../../sentences.ts';
import { momentsOf } from '../moments.ts';
import { blocksOf } from './blocks.ts';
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
const BLOCKS_MAX = 4;

/** The logs stage by stage, as in figure 8 of the paper: the last stages up to the damage, or up to the end. */
export const Logs = ({ recording, at, choose }: OverviewProps) => {
  const all = momentsOf(recording);
  const { moments, bad = Infinity } = all;
  const stages = useMemo(() => stagesOf(all), [all]);
  const damage = stages.findIndex(({ lost }) => lost.size > 0);
  const until =
    1 +
    Math.max(
      damage,
      stages.findLastIndex((stage) => stage.isBad || stage.at <= bad),
    );
  const shown = stages.slice(0, until).slice(-STAGES_MAX);
  if (shown.length === 0) return null;
  const isWide = shown.some((stage) =>
    moments[stage.at]!.nodes.some(({ replica }) => blocksOf(replica!).length > BLOCKS_MAX),
  );
  return (
    <section class="overview">
      <h2>
        The logs, step by step
        {until > STAGES_MAX &&
          ` (after ${counted(until - STAGES_MAX, 'earlier change', 'earlier changes')})`}
      </h2>
      <div class="stages" data-wide={isWide || undefined}>
        {shown.map(({ words, at: last, isBad, lost }) => (
          <button
            type="button"
            key={last}
            data-wrong={isBad || lost.size > 0 || undefined}
            aria-current={last === at || undefined}
            onClick={() => choose(last)}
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
                <Log replica={replica!} wrong={lost.get(name)} />
                {runs && replica!.role === 'leader' && <small>leader</small>}
              </span>
            ))}
            {isBad && <strong>The mistake is here</strong>}
            {lost.size > 0 && (
              <strong>A committed entry is gone from {listed([...lost.keys()])}</strong>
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
  if (calls.length === 0) return null;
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
            {text} → {response?.text ?? 'no answer'}
            {response?.isWrong && <strong> No order explains this</strong>}
            <span
              class="call"
              data-open={!response || undefined}
              style={{ marginLeft: percent(from), width: percent((response?.to ?? ranks) - from) }}
            />
          </button>
        ))}
        <p aria-hidden="true">time →</p>
      </div>
      <p class="log-legend">
        An answer is the client's balance. Each operation must take effect at one point of its bar;
        without an answer, it need not.
      </p>
    </section>
  );
};
