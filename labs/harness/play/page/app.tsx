/** The page of a play: the drawing of the run, with everything that can be done to it. */
import { useMemo, useState } from 'preact/hooks';
import {
  type ButtonAction,
  Choice,
  differenceOf,
  History,
  Logs,
  momentsOf,
  opening,
  useKeys,
  View as Drawing,
} from '#reference/picture/page/view.tsx';
import type { Recording } from '#reference/picture/recording.ts';
import { capital } from '#reference/picture/sentences.ts';
import { newsOf, situationOf } from '../guide.ts';
import { amendmentsOf } from '../amending.ts';
import { messageOf } from '../decisions.ts';
import { type Decision, lettersOf, stepFor } from '../letters.ts';
import { labelsOf, type Session, type View } from '../session.ts';
import { turnOf } from '../turns.ts';
import type { Beginning, PlayedSchedule, Whose } from '../world.ts';
import type { Move } from './controls.ts';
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

const DECISIONS: readonly (readonly [Decision, string, string])[] = [
  ['pass', 'Deliver', 'd'],
  ['lose', 'Lose', 'x'],
  ['twice', 'Double', '2'],
  ['late', 'Delay', 'l'],
];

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
  /** What is chosen belongs to one answer of the server: with the next one it is over. */
  const [shownEnd, showEndOf] = useState<PlayedSchedule>();
  const showsEnding = shownEnd === played;
  const showEnding = (shows: boolean): void => showEndOf(shows ? played : undefined);
  /** An error in the code comes before everything else. */
  const isBroken = played.problem !== undefined && played.problem.task === undefined;
  const recording = useMemo(
    () =>
      showsEnding && played.ending
        ? played.ending
        : { ...played.recording, ...(!isBroken && { held: situationOf(played.recording) }) },
    [played, showsEnding],
  );
  const { moments } = momentsOf(recording);
  const last = moments.length - 1;
  const [chosen, setChosen] = useState<{ readonly of: Recording; readonly at: number }>();
  const first = showsEnding ? opening(recording) : last;
  const at = chosen?.of === recording ? chosen.at : first;
  const choose = (place: number): void => setChosen({ of: recording, at: place });

  const moment = moments[at]!;
  /** Where somebody who goes back does something else; from the end on, everything is appended. */
  const from = showsEnding || at === last ? turn.length : moment.steps;
  const act = (...steps: readonly string[]): void => void session.act(from, ...steps);
  const buttonsOf = (moves: readonly Move[]): readonly ButtonAction[] =>
    moves
      .filter(({ steps }) => steps.every(allows))
      .map(({ steps, ...button }) => ({ ...button, run: () => act(...steps) }));

  /** Of a message of the past: what else could have become of it. */
  const amendments =
    showsEnding || cards || !['say', 'hear', 'miss'].includes(moment.kind)
      ? []
      : amendmentsOf(recording.events, turn, moment.event);
  const amending = DECISIONS.flatMap(([decision, label, key]): ButtonAction[] => {
    const steps = amendments.find((each) => each.decision === decision)?.steps;
    return steps?.every(allows) ? [{ label, key, run: () => void session.branch(steps) }] : [];
  });

  const letters = lettersOf(played.recording);
  const waiting = letters.filter(({ fate }) => fate === 'waits');
  const [picked, pick] = useState<{ readonly of: unknown; readonly event: number }>();
  /** The message that is picked in the tray, or the one at the chosen moment, or else the first that waits. */
  const wanted = picked?.of === moment ? picked.event : moment.event;
  const marked = waiting.find(({ event }) => event === wanted) ?? waiting[0];
  /** The message that the keys are about. */
  const meant = amending.length > 0 ? undefined : marked;
  const decide = (event: number): readonly ButtonAction[] => {
    const letter = waiting.find((each) => each.event === event);
    if (!letter || showsEnding) return [];
    return decisions.map(([decision, label, key]) => ({
      ...(decision === 'pass'
        ? {
            label: `${label} to ${letter.to}`,
            name: `${label} to ${letter.to}: ${messageOf(letter)}`,
          }
        : { label, name: `${label} ${messageOf(letter)} to ${letter.to}` }),
      ...(letter === meant && { key }),
      // It waits still, so that is decided now, whatever moment is looked at.
      run: () => void session.act(turn.length, stepFor(decision, letter)),
    }));
  };
  useKeys(
    Object.fromEntries(
      (meant ? decide(meant.event) : []).map(({ key, run }) => [key!, run] as const),
    ),
  );

  const release = question ? ['release'] : ['release', 'hold'];
  const passing = buttonsOf([
    ...controls.waits,
    { label: 'All arrive', key: 'a', off: letters.length === 0, steps: release },
  ]);
  /** The later steps stay in their turn, and a new one begins with the messages that wait here. */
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
    ? 'Find a schedule'
    : played.recording.finding
      ? 'A law is broken'
      : standing;
  const outlook = played.outlook && `In the end: ${played.outlook.headline}`;
  const guide = isBroken
    ? 'Fix your code. The same steps are played again after each change.'
    : question
      ? `Bring this about: ${question.goal}.`
      : guideOf(played.recording);
  const labels = labelsOf(question !== undefined);

  /** It grows with each step, so it stands below the buttons until it shows a fault. */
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
      {...(!showsEnding && { ofNode, ofMessage: decide })}
      actions={[
        ...resuming,
        ...(amending.length > 0 ? amending : passing),
        { label: 'Undo', key: 'z', off: !view.canUndo, run: () => void session.undo() },
      ]}
      tray={
        (replicas ?? cards) &&
        allows('pass') &&
        !showsEnding && (
          <Tray
            waiting={waiting}
            meant={marked}
            pick={({ event }) => pick({ of: moment, event })}
            actions={
              marked
                ? decide(marked.event)
                : decisions.map(([, label]) => ({ label, off: true, run() {} }))
            }
          />
        )
      }
      aside={
        <>
          <p class="of">
            {beginning.title}
            {view.isBusy && <span class="busy">, playing</span>}
          </p>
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
              begun={showsEnding ? turn.length : moment.steps}
              goTo={(steps) => choose(moments.findLastIndex((each) => each.steps <= steps))}
            >
              <StepField session={session} from={from} examples={beginning.examples} />
              {!question && !played.recording.finding && !played.outlook && (
                <Keeping {...props} label="Keep these steps" />
              )}
            </Steps>
          </div>
        </>
      }
    />
  );
};
