/** The page of a play in a terminal. Its server is the command's process, and the tab remembers the turns. */
import type { Turns } from '../turns.ts';
import type { Beginning } from '../world.ts';
import { connect } from './server.ts';
import { startPage } from './start.tsx';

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

const server = connect(takeToken());
const kept = sessionStorage.getItem(TURNS);
const session = startPage({
  beginning: JSON.parse(document.getElementById('beginning')!.textContent) as Beginning,
  server,
  turns: kept === null ? undefined : (JSON.parse(kept) as Turns),
  remember: (turns) => sessionStorage.setItem(TURNS, JSON.stringify(turns)),
});
void server.follow(() => void session.playAgain(), session.ended);
