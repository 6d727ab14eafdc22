/** The types of the buttons and texts that the `play` page needs for each protocol. */
import type { FunctionComponent } from 'preact';
import type { NodeState } from '#reference/picture/moments.ts';
import type { ButtonAction } from '#reference/picture/page/view.tsx';
import type { Recording } from '#reference/picture/recording.ts';
import type { PlayedSchedule } from '../world.ts';

/** Takes these steps at the chosen moment. */
export type Act = (...steps: readonly string[]) => void;

/** A button that takes these steps at the chosen moment. */
export interface Move extends Omit<ButtonAction, 'run'> {
  readonly steps: readonly string[];
}

export interface PanelProps {
  readonly recording: Recording;
  /** The number of steps before the next one. */
  readonly from: number;
  readonly act: Act;
}

export interface Controls {
  /** Returns a text about what the learner can do next. */
  readonly guideOf: (recording: Recording) => string;
  /** Describes the ending: what happens after the learner's steps, in the run that shows the final outcome. */
  readonly endingOf: (played: PlayedSchedule) => string;
  /** The buttons that let time pass. */
  readonly waits: readonly Move[];
  readonly ofNode: (node: NodeState) => readonly Move[];
  /** A component with more controls, beside the drawing. */
  readonly Panel?: FunctionComponent<PanelProps>;
}
