/** A world to play with: steps go in, a recording of what somebody's code makes of them comes out. */
import type { Found, Recording } from '#reference/picture/recording.ts';
import type { Operation } from '../protocol-world/operations.ts';

/** What stands in the way of a run, in the words of the terminal. */
export interface Problem {
  readonly reason: string;
  /** `labs/mine/lab-07-gossip-sync/gossip.ts:64  take`. */
  readonly where?: string;
  /** The step from which the code did not return. */
  readonly step?: string | undefined;
  /** The steps themselves were played, and the problem came in the ending that follows them. */
  readonly isInEnding?: boolean;
  /** A task that is not written yet, which is no defect: `07.5`. Where it would be needed, nodes do nothing. */
  readonly task?: string;
}

/** What a session plays, whoever's code it is. */
export interface PlayedSchedule {
  /** With a finding, if a law is broken already. */
  readonly recording: Recording;
  /** The code could not be run, or ended in the middle, or a task of it is not written. */
  readonly problem?: Problem;
  /** What comes of it once links are back and time passes. Without any finding every node holds every entry then. */
  readonly outlook?: Found;
  /** The outlook is that before any digest: a later one may repair it, and nodes must not rely on that. */
  readonly isBeforeDigests?: boolean;
  /** The whole run that shows a bad outlook, or the outcome of an answer. It goes on after these steps. */
  readonly ending?: Recording;
  /** Replays the find: `npm run lab replay TOKEN`. */
  readonly token?: string;
  /** How the steps stand as the answer to a question. It is missing until there is a step. */
  readonly answer?: {
    /** What comes of the steps on the nodes that are shown. */
    readonly outcome: string;
    /** Why the question's check does not accept them. */
    readonly objection?: string | undefined;
  };
}

/** A check of the lab that does not pass. */
export interface OpenCheck {
  /** `07.4` */
  readonly check: string;
  /** What is wrong, without a full stop. */
  readonly headline: string;
  /** As in a problem. */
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
  /** @throws Fault `usage` for what is no step. */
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
  /** What `npm run lab 07` says of the learner's code: it takes some seconds. */
  standing(): Promise<OpenChecks>;
  /** Called after the learner saved a file; the same steps give something else now. */
  readonly saved: (changed: () => void) => () => void;
  close(): Promise<void>;
}

/** How the page of a play begins. */
export interface Beginning {
  /** `Lab 07, gossip sync`. */
  readonly title: string;
  readonly names: readonly string[];
  readonly steps: readonly string[];
  /** Only in a lab on the world of `explore`: examples of what a user can ask of each node. */
  readonly operations?: { readonly [node: string]: readonly Operation[] } | undefined;
  /** If this list is there, the page offers only steps that begin with one of these words. */
  readonly verbs?: readonly string[] | undefined;
  /** Steps that can be typed, and that no button takes: `drop ann, calm`. */
  readonly examples: string;
  /** Only in a terminal. */
  readonly commands?: {
    /** Starts the play again: `npm run lab 07 play`. */
    readonly play: string;
    /** Runs what was kept: `npm run lab 07`. */
    readonly test: string;
    /** Replays a find, with its token behind it: `npm run lab replay`. */
    readonly replay: string;
  };
  readonly lacksReference?: boolean;
  /**
   * Only if the steps answer a question. Then `mine` means the question's faulty nodes, and `reference` its correct
   * ones. Messages wait only if they do in the question.
   */
  readonly question?: {
    /** What the steps must bring about. */
    readonly goal: string;
    readonly stepsMax: number;
    readonly lines: readonly string[];
  };
}
