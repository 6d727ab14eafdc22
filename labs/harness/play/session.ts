/**
 * A session of play: turns, what came of the one that is seen, and everything that a person can do. The page draws
 * it; it needs no page itself.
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

/** The server as the page has it. */
export interface Server extends Pick<PlayWorld, 'keep' | 'standing'> {
  /** undefined: a newer request took its place. @throws Ended */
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

/** What came of a run. */
export interface RunOutcome {
  readonly tone: 'good' | 'bad' | 'calm';
  /** Without its full stop. */
  readonly text: string;
}

const outcomeOf = ({ recording, outlook, problem }: PlayedSchedule): RunOutcome => {
  const found = recording.finding ?? outlook;
  // An error stands in the way of everything else; a task that is not written does not.
  if (problem && problem.task === undefined)
    return { tone: 'bad', text: 'the code does not get to the end' };
  if (found) return { tone: 'bad', text: found.headline };
  if (problem) return { tone: 'calm', text: 'a part of it is not written yet' };
  if (recording.replicas ?? recording.cards) return { tone: 'good', text: 'no law is broken' };
  return { tone: 'good', text: 'in the end every node holds every entry' };
};

/** What a saved file has changed. */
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
  /** Missing until the first answer. */
  readonly played?: PlayedSchedule;
  /** What was seen before, if this is to be compared with it. */
  readonly beside?: Take & { readonly turn: Turn; readonly whose: Whose };
  /** What a saved file has changed, or what went wrong. */
  readonly notice?: RunOutcome | undefined;
  /** What was written into a file of the learner's. */
  readonly kept?: { readonly line: string; readonly file: string };
  /** How the lab's checks stand in the terminal; empty until that is known. */
  readonly standing: OpenChecks;
  readonly canUndo: boolean;
  /** What is seen came of an undo. */
  readonly isUndone?: boolean;
  /** An answer is awaited; until then nothing else is done. */
  readonly isBusy: boolean;
  /** Nothing more can be done. */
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
  /** Plays what is seen: at the beginning, and after the learner saved a file. */
  playAgain(): Promise<void>;
  /** The command in the terminal has ended. */
  ended(): void;
}

export const labelsOf = (isQuestion: boolean): { readonly [whose in Whose]: string } =>
  isQuestion
    ? { mine: 'With the fault', reference: 'Without it' }
    : { mine: 'Your code', reference: 'Reference' };

/** Changes that can be undone. */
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

  /** Asks the server; what goes wrong becomes words. */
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

  /** Plays, and shows all of it at once when the answer is there. */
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

  /** Shows how the checks stand, as soon as that is known and if it is about the newest code. */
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

  /** What is seen now, to be compared with what comes next. */
  const seen = (label: string): Partial<Pick<View, 'beside'>> => {
    const { played, turns, whose } = view;
    return played
      ? { beside: { label, recording: played.recording, turn: turnOf(turns), whose } }
      : {};
  };

  /** A change that can be undone. While an answer is awaited, nobody knows yet what there is to change. */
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
