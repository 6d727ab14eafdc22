/**
 * Starts the `play` page. The terminal and the workbench each give it a server, and storage for its turns (the
 * learner's lists of steps).
 */
import { render } from 'preact';
import { createSession, type Server, type Session, type View } from '../session.ts';
import type { Turns } from '../turns.ts';
import type { Beginning } from '../world.ts';
import { App } from './app.tsx';
import type { ShowLine } from './news.tsx';
// oxlint-disable-next-line import/no-unassigned-import -- the bundler makes a style sheet of it
import '#reference/picture/page/picture.css';
// oxlint-disable-next-line import/no-unassigned-import -- the same
import './play.css';

export interface PageHost {
  readonly beginning: Beginning;
  readonly server: Server;
  /** The turns that `remember` got last, if this play has been open before. */
  readonly turns: Turns | undefined;
  remember(turns: Turns): void;
  readonly showLine?: ShowLine;
}

export const startPage = ({ beginning, server, turns, remember, showLine }: PageHost): Session => {
  const page = document.getElementById('page')!;
  page.replaceChildren();
  document.title = beginning.title;
  const draw = (view: View): void => {
    remember(view.turns);
    render(<App {...{ view, session, beginning, showLine }} />, page);
  };
  const isQuestion = beginning.question !== undefined;
  const session = createSession(server, turns ?? beginning.steps, draw, isQuestion);
  void session.playAgain();
  return session;
};
