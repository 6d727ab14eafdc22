/**
 * The root component of the `play` page, on which a learner decides what happens to each message. It shows the drawing
 * of the run, with all its controls. A turn is one list of steps that the learner has tried, and the ending is how the
 * run would go on after them.
 */
import { useMemo, useState } from 'preact/hooks';
import {
  type ButtonAction,
  Choice,
  differenceOf,
  History,
  Logs,
  momentsOf,
  opening,
  View as Drawing,
} from '#reference/picture/page/view.tsx';
import type { Recording } from '#reference/picture/recording.ts';
import { capital } from '#reference/picture/sentences.ts';
import { counted } from '#reference/terminal/printable.ts';
import { newsOf, situationOf } from '../guide.ts';
import { amendmentsOf } from '../amending.ts';
import { lettersAfter } from '../decisions.ts';
import { lettersOf } from '../letters.ts';
import { labelsOf, type Session, type View } from '../session.ts';
import { turnOf } from '../turns.ts';
import type { Beginning, PlayedSchedule, Whose } from '../world.ts';
import type { Move } from './controls.ts';
import { DECISIONS, useDeciding } from './deciding.ts';
import { GOSSIP } from './gossip.ts';
import { Keeping } from './keeping.tsx';
import { Links } from './links.tsx';
import { News, type ShowLine } from './news.tsx';
import { protocolControls } from './protocol.ts';
import { RAFT } from './raft.tsx';
import { StepField } from './step-field.tsx';
import { Steps } from './steps.tsx';
import { Tray } from './tray.tsx';

interface AppProps {
  readonly view: View;
  readonly session: Session;
  readonly beginning: Beginning;
  readonly showLine?: ShowLine | undefined;
}

/** A moment that the learner has chosen. One that was chosen in the list of steps knows how many steps lie before it. */
interface Chosen {
  readonly of: Recording;
  readonly at: number;
  readonly steps?: number;
}

const WHOSE: readonly Whose[] = ['mine', 'reference'];

export const App = (props: AppProps) => {
  const { view, beginning } = props;
  if (view.played) return <Board {...props} played={view.played} />;
  return (
    <main class="empty">
      <h1>{beginning.title}</h1>
      <News {...props} showsEnding={false} showEnding={() => {}} />
      {view.isBusy && <p>The nodes start.</p>}
    </main>
  );
};

const Board = (props: AppProps & { readonly played: PlayedSchedule }) => {
  const { view, session, beginning, played } = props;
  const { verbs, question } = beginning;
  const allows = (step: string): boolean => verbs?.includes(step.split(' ')[0]!) ?? true;
  const turn = turnOf(view.turns);
  const { replicas, cards } = played.recording;
  const { guideOf, endingOf, Panel, ...controls } = cards
    ? protocolControls(beginning, turn)
    : replicas
      ? RAFT
      : GOSSIP;
  const decisions = DECISIONS.filter(([decision]) => allows(decision));
  /** The server's answer whose ending is shown. The next answer hides the ending again. */
  const [shownEnd, showEndOf] = useState<PlayedSchedule>();
  const showsEnding = shownEnd === played;
  const showEnding = (shows: boolean): void => showEndOf(shows ? played : undefined);
  /** Whether the code failed to load or to run the steps. That is shown before everything else. */
  const isBroken =
    played.problem !== undefined && played.problem.task === undefined && !played.problem.isInEnding;
  const recording = useMemo(
    () =>
      showsEnding && played.ending
        ? played.ending
        : { ...played.recording, ...(!isBroken && { held: situationOf(played.recording) }) },
    [played, showsEnding],
  );
  const { moments } = momentsOf(recording);
  const last = moments.length - 1;
  const [lastChosen, setChosen] = useState<Chosen>();
  const chosen = lastChosen?.of === recording ? lastChosen : undefined;
  const at = chosen?.at ?? (showsEnding ? opening(recording) : last);
  const choose = (place: number): void => setChosen({ of: recording, at: place });
  const goTo = (steps: number): void =>
    setChosen({ of: recording, at: moments.findLastIndex((each) => each.steps <= steps), steps });

  const moment = moments[at]!;
  /**
   * The number of steps before the next action. It is less than the length of the turn if the learner has gone back.
   * Otherwise new steps are appended.
   */
  const from = showsEnding
    ? turn.length
    : (chosen?.steps ?? (at === last ? turn.length : moment.steps));
  /**
   * Whether further steps would not be played: after an error, or after a violated property in the world of `explore`.
   */
  const hasEnded = isBroken || (cards !== undefined && played.recording.finding !== undefined);
  const canActAfter = (steps: number): boolean => !hasEnded || steps < turn.length;
  const act = (...steps: readonly string[]): void => void session.act(from, ...steps);
  const buttonsOf = (moves: readonly Move[]): readonly ButtonAction[] =>
    moves
      .filter(({ steps }) => steps.every(allows))
      .map(({ steps, off = false, ...button }) => ({
        ...button,
        off: off || !canActAfter(from),
        run: () => act(...steps),
      }));

  /** The other things that could have happened to the earlier message at the chosen moment. */
  const amendments =
    showsEnding ||
    cards ||
    chosen?.steps !== undefined ||
    !['say', 'hear', 'miss'].includes(moment.kind)
      ? []
      : amendmentsOf(recording.events, turn, moment.event);
  const amending = DECISIONS.flatMap(([decision, label, key]): ButtonAction[] => {
    const steps = amendments.find((each) => each.decision === decision)?.steps;
    return steps?.every(allows) ? [{ label, key, run: () => void session.branch(steps) }] : [];
  });

  const lastLetters = lettersOf(played.recording);
  /**
   * Whether arrow keys or a click have picked a message that still waits. Its decision is appended at the end, and
   * begins no other turn.
   */
  const isPicking =
    chosen?.steps === undefined &&
    !hasEnded &&
    lastLetters.some(({ event }) => event === moment.event);
  const decidedAfter = isPicking ? turn.length : from;
  const letters =
    decidedAfter < turn.length ? lettersAfter(played.recording, decidedAfter) : lastLetters;
  const waiting = letters.filter(({ fate }) => fate === 'waits');
  const deciding = useDeciding({
    waiting,
    decisions,
    moment,
    hasKeys: amending.length === 0,
    take:
      showsEnding || !canActAfter(decidedAfter)
        ? undefined
        : (step) => void session.act(decidedAfter, step),
  });

  const release = question ? ['release'] : ['release', 'hold'];
  const passing = buttonsOf([
    ...controls.waits,
    { label: 'All arrive', key: 'a', off: letters.length === 0, steps: release },
  ]);
  /**
   * The button that begins a new turn with the messages that wait at this moment. The later steps stay in their turn.
   */
  const resuming =
    from < turn.length ? [{ label: 'Play from here', key: 'p', run: () => act() }] : [];

  const ofNode = (name: string): readonly ButtonAction[] =>
    buttonsOf(controls.ofNode(moment.nodes.find((node) => node.name === name)!));

  const differs = useMemo(
    () =>
      view.beside && !showsEnding
        ? differenceOf({ label: '', recording: played.recording }, view.beside)
        : undefined,
    [view.beside, played, showsEnding],
  );

  const standing = isBroken
    ? 'The run ended early'
    : capital(situationOf(played.recording), beginning.names);
  const heading = question
    ? `${counted(turn.length, 'step')}, and ${question.stepsMax} are allowed`
    : hasEnded && !isBroken
      ? 'A law is broken'
      : standing;
  const outlook = played.outlook && `In the end: ${played.outlook.headline}`;
  const guide = isBroken
    ? 'Fix your code. The same steps are played again after each change.'
    : question
      ? `Bring this about: ${question.goal}. You may need steps that have no button: type them.`
      : guideOf(played.recording);
  const labels = labelsOf(question !== undefined);

  /**
   * The clients' history and the logs. They grow with each step, so they are below the buttons until they show a fault.
   */
  const overview = (
    <>
      <History {...{ recording, at, choose }} />
      <Logs {...{ recording, at, choose }} />
    </>
  );

  return (
    <Drawing
      recording={recording}
      at={at}
      choose={choose}
      differs={differs}
      found={showsEnding ? undefined : isBroken ? standing : outlook}
      {...(!showsEnding && { ofNode, ofMessage: deciding.actionsOf })}
      actions={[
        ...resuming,
        ...(amending.length > 0 ? amending : passing),
        { label: 'Undo', key: 'z', off: !view.canUndo, run: () => void session.undo() },
      ]}
      tray={
        (replicas ?? cards) &&
        allows('pass') &&
        !showsEnding && <Tray {...{ waiting, decisions, ...deciding }} />
      }
      aside={
        <>
          <p class="of">{beginning.title}: you are the network</p>
          {view.isBusy && <p class="busy">The code is still running.</p>}
          <h1>{showsEnding ? 'How it ends' : heading}</h1>
          <p class="because">{showsEnding ? endingOf(played) : guide}</p>
          <p class="spoken" role="status">
            {view.isUndone ? `Undone. ${standing}.` : newsOf(momentsOf(played.recording))}
          </p>
          <div class="found">
            <News {...props} {...{ showsEnding, showEnding }} />
          </div>
          <div class="rest">
            {!beginning.lacksReference && (
              <Choice
                label="Whose code runs"
                options={WHOSE.map((whose) => labels[whose])}
                chosen={WHOSE.indexOf(view.whose)}
                choose={(place) => void session.playWith(WHOSE[place]!)}
              />
            )}
            {recording.finding && overview}
            {allows('cut') && <Links nodes={moment.nodes} act={act} />}
            {Panel && !question && <Panel recording={played.recording} from={from} act={act} />}
            {!recording.finding && overview}
            <Steps
              view={view}
              session={session}
              recording={played.recording}
              isAnswer={question !== undefined}
              begun={showsEnding ? turn.length : (chosen?.steps ?? moment.steps)}
              goTo={goTo}
            >
              <StepField session={session} from={from} examples={beginning.examples} />
            </Steps>
            {!question && !played.recording.finding && !played.outlook && (
              <Keeping {...props} label="Keep these steps" />
            )}
          </div>
        </>
      }
    />
  );
};
