/** The page of a play: asks its server what the steps give, and draws it. */
import { render } from 'preact';
import { createSession, type View } from '../session.ts';
import type { Turns } from '../turns.ts';
import type { Beginning } from '../world.ts';
import { App } from './app.tsx';
import { connect } from './server.ts';
// oxlint-disable-next-line import/no-unassigned-import -- the bundler makes a style sheet of it
import '#reference/picture/page/picture.css';
// oxlint-disable-next-line import/no-unassigned-import -- the same
import './play.css';

const TOKEN = 'play-token';
const TURNS = 'play-turns';

/** The token comes behind the # and leaves the address bar at once; this tab keeps it, for a reload. */
const takeToken = (): string => {
  const given = location.hash.slice(1);
  if (given === '') return sessionStorage.getItem(TOKEN) ?? '';
  history.replaceState(null, '', location.pathname);
  sessionStorage.setItem(TOKEN, given);
  sessionStorage.removeItem(TURNS);
  return given;
};

const open = async (): Promise<void> => {
  const beginning = JSON.parse(document.getElementById('beginning')!.textContent) as Beginning;
  const server = connect(takeToken());
  const kept = sessionStorage.getItem(TURNS);
  const turns = kept === null ? beginning.steps : (JSON.parse(kept) as Turns);
  const page = document.getElementById('page')!;
  document.title = beginning.title;
  const draw = (view: View): void => {
    sessionStorage.setItem(TURNS, JSON.stringify(view.turns));
    render(<App view={view} session={session} beginning={beginning} />, page);
  };
  const session = createSession(server, turns, draw);
  void server.follow(() => void session.playAgain(), session.ended);
  await session.playAgain();
};

void open();
