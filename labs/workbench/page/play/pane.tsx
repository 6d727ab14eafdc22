/**
 * The workbench's pane for a play, a run that the learner steers by hand: a title that says where it began, the buttons
 * that replace or close it, and its frame.
 */
import type { JSX } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import type { Play } from '../../work/learner.ts';
import type { BenchProps } from '../bench-context.ts';
import { Status } from '../checks/status.tsx';
import { Awaiting, useAnswer } from '../parts.tsx';
import { connect } from './connection.ts';
import { PlayFrame } from './frame.tsx';

interface PlayPaneProps extends BenchProps {
  /** The play to show. Each new object starts a play. */
  readonly play: Play;
  onReplace(play: Play): void;
  onClose(): void;
}

const titleOf = ({ start }: Play): string => {
  if (!start) return 'Play';
  return 'question' in start ? `Play question ${start.check}` : `Play from check ${start.check}`;
};

export const PlayPane = ({ bench, play, onReplace, onClose }: PlayPaneProps): JSX.Element => {
  const { start } = play;
  const { learner } = bench.site;
  const isQuestion = start !== undefined && 'question' in start;
  // Another name or an import gives the learner other questions.
  const seed = isQuestion && learner.seedOf(bench.lab);
  const ending = useMemo(() => new AbortController(), [play, seed]);
  useEffect(() => () => ending.abort(), [ending]);
  const answer = useAnswer(() => connect(bench, start, ending.signal), [ending]);
  return (
    <section class="play" aria-label="Play">
      <div class="row">
        <h2>{titleOf(play)}</h2>
        <span class="status soft">
          <Status bench={bench} />
        </span>
        <button onClick={() => onReplace({ start })}>Start again</button>
        {start && <button onClick={() => onReplace({})}>New play</button>}
        <button onClick={onClose}>Close</button>
      </div>
      <Awaiting answer={answer}>Loading …</Awaiting>
      {answer.value && <PlayFrame bench={bench} play={play} connection={answer.value} />}
    </section>
  );
};
