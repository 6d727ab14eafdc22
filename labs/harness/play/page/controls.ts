/** What the page of a play must know about a protocol: its buttons and its words. */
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
  /** The next step follows so many others. */
  readonly from: number;
  readonly act: Act;
}

export interface Controls {
  /** What there is to do now. */
  readonly guideOf: (recording: Recording) => string;
  /** What happens after the steps, in the run that shows an outlook. */
  readonly endingOf: (played: PlayedSchedule) => string;
  /** The buttons that let time pass. */
  readonly waits: readonly Move[];
  readonly ofNode: (node: NodeState) => readonly Move[];
  /** More to do, beside the drawing. */
  readonly Panel?: FunctionComponent<PanelProps>;
}
