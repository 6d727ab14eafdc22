/**
 * The entry point of the `play` page when the command in a terminal serves it. The browser tab stores the turns (the
 * learner's lists of steps).
 */
import type { Turns } from '../turns.ts';
import type { Beginning } from '../world.ts';
import { connect } from './server.ts';
import { startPage } from './start.tsx';

const TOKEN = 'play-token';
const TURNS = 'play-turns';

/**
 * Reads the server's secret token after the # of the address, and removes it from the address bar at once. This tab
 * keeps it for a reload.
 */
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
