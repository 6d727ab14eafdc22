/**
 * Kills the child process of esbuild when this process exits, so that it prints no error.
 *
 * That process sends a ping each second. If its input closes while a ping is unanswered, it prints "fatal error: all
 * goroutines are asleep" to the user's terminal. esbuild's own `stop` closes the input before it sends a signal, so it
 * does not prevent that.
 */
import { subscribe } from 'node:diagnostics_channel';

let isWatching = false;

/** Call this before the first use of esbuild. esbuild does not expose its process, so this watches it being spawned. */
export const endEsbuildAtExit = () => {
  if (isWatching) return;
  isWatching = true;
  subscribe('child_process', (message) => {
    const child = /** @type {{ process: import('node:child_process').ChildProcess }} */ (message)
      .process;
    const kill = () => void child.kill('SIGKILL');
    child.once('spawn', () => {
      if (!child.spawnargs.includes('--ping')) return;
      process.once('exit', kill);
      child.once('exit', () => process.off('exit', kill));
    });
  });
};
