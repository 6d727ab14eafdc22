/**
 * The state of the `play` page: the turns (the lists of steps that the learner has tried), the result of the current
 * one, and every action that the learner can take. The page renders this state, but this file needs no page.
 */
import type { Take } from '#reference/picture/recording.ts';
import { counted } from '#reference/terminal/printable.ts';
import { skippedIn } from './guide.ts';
import {
  act,
  begin,
  branch,
  choose,
  extend,
  leaveOut,
  turnOf,
  type Turn,
  type Turns,
} from './turns.ts';
import type { PlayedSchedule, OpenChecks, Whose, PlayWorld } from './world.ts';

/** The server's interface, as the page uses it. */
export interface Server extends Pick<PlayWorld, 'keep' | 'standing'> {
  /** Returns undefined if a newer request has replaced this one. @throws Ended */
  play(steps: Turn, whose: Whose): Promise<PlayedSchedule | undefined>;
}

/** Why the server answers nothing more: the command is over, or the page has no token. */
export type End = 'over' | 'refused';

/** The server answers nothing more. */
export class Ended extends Error {
  override readonly name = 'Ended';
  readonly end: End;

  constructor(end: End, options?: ErrorOptions) {
    super(end, options);
    this.end = end;
  }
}

/** A short summary of a run's result. */
export interface RunOutcome {
  readonly tone: 'good' | 'bad' | 'calm';
  /** A sentence without its full stop. */
  readonly text: string;
}

const outcomeOf = ({ recording, outlook, problem }: PlayedSchedule): RunOutcome => {
  const found = recording.finding ?? outlook;
  // An error is reported before everything else, but an unwritten task is not.
  if (problem && problem.task === undefined)
    return { tone: 'bad', text: 'the code does not get to the end' };
  if (found) return { tone: 'bad', text: found.headline };
  if (problem) return { tone: 'calm', text: 'a part of it is not written yet' };
  if (recording.replicas ?? recording.cards) return { tone: 'good', text: 'no law is broken' };
  return { tone: 'good', text: 'in the end every node holds every entry' };
};

/** Describes how saving a file has changed the result. */
const changeText = (earlier: PlayedSchedule, played: PlayedSchedule): RunOutcome => {
  const [before, now] = [outcomeOf(earlier), outcomeOf(played)];
  const { length } = skippedIn(played.recording);
  const unfit = length > 0 ? `. ${counted(length, 'step does', 'steps do')} not fit this code` : '';
  const lead = 'Played again with your new code';
  if (before.text === now.text && earlier.problem?.reason === played.problem?.reason)
    return { tone: 'calm', text: `${lead}: the same comes of it${unfit}` };
  return { tone: now.tone, text: `${lead}: ${now.text}${unfit}` };
};

export interface View {
  readonly turns: Turns;
  readonly whose: Whose;
  /** The result of the current turn. It is missing until the server's first answer. */
  readonly played?: PlayedSchedule;
  /** The run that was shown before, if the current one is to be compared with it. */
  readonly beside?: Take & { readonly turn: Turn; readonly whose: Whose };
  /** What a saved file has changed, or what went wrong. */
  readonly notice?: RunOutcome | undefined;
  /** What was written into a file of the learner's. */
  readonly kept?: { readonly line: string; readonly file: string };
  /** The lab's first checks that do not pass, as the terminal would report them. It is empty until they are known. */
  readonly standing: OpenChecks;
  readonly canUndo: boolean;
  /** Whether this view is the result of an undo. */
  readonly isUndone?: boolean;
  /** Whether the page waits for the server's answer. Until it arrives, nothing else is done. */
  readonly isBusy: boolean;
  /** The reason why nothing more can be done, if the session has ended. */
  readonly end?: End;
}

export interface Session {
  readonly view: () => View;
  /** Does these steps after the first `from` steps. */
  act(from: number, ...steps: Turn): Promise<void>;
  /** Plays other steps, as another turn. */
  branch(steps: Turn): Promise<void>;
  leaveOut(place: number, count: number): Promise<void>;
  choose(turn: number): Promise<void>;
  undo(): Promise<void>;
  playWith(whose: Whose): Promise<void>;
  /** Writes the steps into the learner's schedules, or into the answers if they answer a question. */
  keep(): Promise<void>;
  /** Plays the current turn: at the beginning, and after the learner saved a file. */
  playAgain(): Promise<void>;
  /** The command in the terminal has ended. */
  ended(): void;
}

export const labelsOf = (isQuestion: boolean): { readonly [whose in Whose]: string } =>
  isQuestion
    ? { mine: 'With the fault', reference: 'Without it' }
    : { mine: 'Your code', reference: 'Reference' };

/** The most changes that can be undone. */
const PAST_MAX = 200;

/** Begins with these turns, or with these steps. `changed` is called after every change. */
export const createSession = (
  server: Server,
  beginning: Turns | Turn,
  changed: (view: View) => void,
  isQuestion = false,
): Session => {
  let view: View = {
    turns: 'all' in beginning ? beginning : begin(beginning),
    whose: 'mine',
    standing: {},
    canUndo: false,
    isBusy: false,
  };
  const past: Turns[] = [];
  /** A file was saved while an answer was awaited. */
  let isStale = false;
  let looks = 0;

  const set = (next: Partial<View>): void => {
    view = { ...view, ...next };
    changed(view);
  };

  /** Sends a request to the server, and turns an error into a message in the view. */
  const asking = async (ask: () => Promise<void>): Promise<void> => {
    if (view.end) return;
    set({ isBusy: true });
    try {
      await ask();
    } catch (error) {
      if (error instanceof Ended) set({ end: error.end });
      else set({ notice: { tone: 'bad', text: (error as Error).message } });
    }
    set({ isBusy: false });
    if (isStale) await playAgain();
  };

  type Next = Pick<View, 'turns'> & Partial<Pick<View, 'whose' | 'beside' | 'isUndone'>>;

  /** Plays a turn, and updates the whole view at once when the answer has arrived. */
  const play = (
    next: Next,
    noticeOf?: (played: PlayedSchedule) => RunOutcome | undefined,
  ): Promise<void> =>
    asking(async () => {
      const { whose } = view;
      const played = await server.play(turnOf(next.turns), next.whose ?? whose);
      if (!played) return;
      const notice = noticeOf?.(played);
      const { canUndo, standing } = view;
      const shown = { whose, standing, canUndo, isBusy: true };
      view = { ...shown, ...next, played, ...(notice && { notice }) };
    });

  /** Fetches the lab's open checks, and shows them unless the code has changed again meanwhile. */
  const look = async (): Promise<void> => {
    const now = ++looks;
    const standing = await server.standing().catch(() => ({}));
    if (now === looks) set({ standing });
  };

  const playAgain = async (): Promise<void> => {
    isStale = false;
    view = { ...view, standing: {} };
    const { turns, played: before, whose, beside } = view;
    await play({ turns, ...(beside && { beside }) }, (played) =>
      before && whose === 'mine' ? changeText(before, played) : undefined,
    );
    void look();
  };

  /** Captures the current run, to be compared with the next one. */
  const seen = (label: string): Partial<Pick<View, 'beside'>> => {
    const { played, turns, whose } = view;
    return played
      ? { beside: { label, recording: played.recording, turn: turnOf(turns), whose } }
      : {};
  };

  /**
   * Makes a change that can be undone. It is ignored while an answer is awaited, because the state to change is not
   * known yet.
   */
  const change = async (turns: Turns): Promise<void> => {
    const before = view.turns;
    if (view.isBusy) return;
    const isOther = turns.current !== before.current;
    const { beside } = view;
    const compared = isOther ? seen(`Turn ${before.current + 1}`) : beside && { beside };
    await play({ turns, ...compared });
    if (view.turns !== turns) return;
    past.push(before);
    if (past.length > PAST_MAX) past.shift();
    set({ canUndo: true });
  };

  return {
    view: () => view,
    act: (from, ...steps) => change((isQuestion ? extend : act)(view.turns, from, ...steps)),
    branch: (steps) => change(branch(view.turns, steps)),
    leaveOut: (place, count) => change(leaveOut(view.turns, place, count)),
    choose: async (turn) => {
      if (turn !== view.turns.current) await change(choose(view.turns, turn));
    },
    async undo() {
      const turns = view.isBusy ? undefined : past.pop();
      if (!turns) return;
      await play({ turns, isUndone: true });
      set({ canUndo: past.length > 0 });
    },
    async playWith(whose) {
      if (view.isBusy || whose === view.whose) return;
      await play({ turns: view.turns, whose, ...seen(labelsOf(isQuestion)[view.whose]) });
    },
    keep: () =>
      asking(async () => {
        const kept = await server.keep(turnOf(view.turns), view.whose);
        view = { ...view, kept, notice: undefined };
      }),
    async playAgain() {
      if (view.isBusy) isStale = true;
      else await playAgain();
    },
    ended: () => set({ end: 'over', isBusy: false }),
  };
};
