/**
 * The types of the simulated world behind the `play` page. It takes steps, and returns a recording of what the
 * learner's or the reference's code does in them.
 */
import type { Found, Recording } from '#reference/picture/recording.ts';
import type { Operation } from '../protocol-world/operations.ts';

/** A problem that keeps a run from finishing, worded as in the terminal. */
export interface Problem {
  readonly reason: string;
  /** The source line, such as `labs/mine/lab-07-gossip-sync/gossip.ts:64  take`. */
  readonly where?: string;
  /** The step from which the code did not return. */
  readonly step?: string | undefined;
  /** The steps themselves were played, and the problem came in the ending that follows them. */
  readonly isInEnding?: boolean;
  /** A task that is not written yet, which is no defect: `07.5`. Where it would be needed, nodes do nothing. */
  readonly task?: string;
}

/** The result of playing some steps, on the learner's or the reference's code. */
export interface PlayedSchedule {
  /** The recorded run. It has a finding if the steps already violate a property. */
  readonly recording: Recording;
  /** The code could not be run, or ended in the middle, or a task of it is not written. */
  readonly problem?: Problem;
  /**
   * The violation that appears once connections are restored and time passes. If there is no finding at all, every node
   * of lab 07 then has every entry.
   */
  readonly outlook?: Found;
  /**
   * Whether the outlook is from an ending without digests. A later digest may repair the violation, but nodes must not
   * rely on that.
   */
  readonly isBeforeDigests?: boolean;
  /** The whole run that shows a bad outlook, or the outcome of an answer. It goes on after these steps. */
  readonly ending?: Recording;
  /** The token that replays the finding: `npm run lab replay TOKEN`. */
  readonly token?: string;
  /** The judgement of the steps as the answer to a question. It is missing until there is a step. */
  readonly answer?: {
    /** The effect of the steps on the nodes that are shown. */
    readonly outcome: string;
    /** Why the question's check does not accept them. */
    readonly objection?: string | undefined;
  };
}

/** A check of the lab that does not pass. */
export interface OpenCheck {
  /** The id of the check, such as `07.4`. */
  readonly check: string;
  /** What is wrong, without a full stop. */
  readonly headline: string;
  /** The source line, in the same form as in `Problem`. */
  readonly where?: string;
}

/** The first checks of the lab that do not pass. */
export interface OpenChecks {
  /** The first one that fails. */
  readonly failing?: OpenCheck;
  /** The first one whose task is not written. */
  readonly unwritten?: OpenCheck;
}

export type Whose = 'mine' | 'reference';

export interface PlayWorld {
  /** @throws Fault `usage` for a text that is not a valid step. */
  play(steps: readonly string[], whose: Whose): Promise<PlayedSchedule>;
  /**
   * Writes the steps into the learner's schedules, and returns the line as it stands there. Steps that break a law
   * in the learner's code are shrunk.
   *
   * @throws Fault `usage` if the lab could not read that line.
   */
  keep(
    steps: readonly string[],
    whose: Whose,
  ): Promise<{ readonly line: string; readonly file: string }>;
  /** Grades the learner's code as `npm run lab 07` does, which takes some seconds. */
  standing(): Promise<OpenChecks>;
  /**
   * Calls `changed` after each save of a learner's file, because the same steps may then give another result. Returns a
   * function that unsubscribes.
   */
  readonly saved: (changed: () => void) => () => void;
  close(): Promise<void>;
}

/** The initial data of the `play` page. */
export interface Beginning {
  /** A title such as `Lab 07, gossip sync`. */
  readonly title: string;
  readonly names: readonly string[];
  readonly steps: readonly string[];
  /** Examples of what a user can ask of each node. Only a lab in the world of `explore` has them. */
  readonly operations?: { readonly [node: string]: readonly Operation[] } | undefined;
  /** If this list is there, the page offers only steps that begin with one of these words. */
  readonly verbs?: readonly string[] | undefined;
  /** Steps that can be typed, and that no button takes: `drop ann, calm`. */
  readonly examples: string;
  /** The commands that the page mentions. They are present only if a terminal has started the page. */
  readonly commands?: {
    /** Starts the play again: `npm run lab 07 play`. */
    readonly play: string;
    /** Runs what was kept: `npm run lab 07`. */
    readonly test: string;
    /** Replays a finding, when its token is appended: `npm run lab replay`. */
    readonly replay: string;
  };
  readonly lacksReference?: boolean;
  /**
   * The question that the steps answer, if there is one. Then `mine` means the question's faulty nodes, and `reference`
   * its correct ones. Messages wait only if they do in the question.
   */
  readonly question?: {
    /** What the steps must bring about. */
    readonly goal: string;
    readonly stepsMax: number;
    readonly lines: readonly string[];
  };
}
