/**
 * A command that `npm run` or `npx` started ends when npm ends.
 *
 * npm passes SIGTERM to the shell that it started the command with. Some shells end then and do not pass it on, such as
 * dash, the `sh` of Debian and Ubuntu. After SIGHUP and SIGKILL npm ends without a word to anybody. So the command
 * watches its parents, and sends itself SIGTERM when one of them is gone.
 *
 * Not on Windows: a process keeps the number of its parent there.
 */
import { readFileSync } from 'node:fs';
import { isByNpm } from './typed-in-clone.mjs';

const LOOK_MS = 250;

/**
 * What Linux tells about a process; '' on other systems, and for one that is gone.
 *
 * @param {number} pid
 * @param {'cmdline' | 'stat'} what
 */
const factOf = (pid, what) => {
  try {
    return readFileSync(`/proc/${pid}/${what}`, 'utf8');
  } catch {
    return '';
  }
};

/**
 * `PID (NAME) STATE PARENT ...`, and a name may have brackets.
 *
 * @param {number} pid
 */
const parentOf = (pid) => factOf(pid, 'stat').split(') ').at(-1)?.split(' ')[1];

/** Remembers whether the command was told to end: a second signal could cut its closing short. */
const listenForSignals = () => {
  let told = false;
  const emit = process.emit;
  process.emit = /** @type {typeof emit} */ (
    (/** @type {string} */ event, /** @type {unknown[]} */ ...rest) => {
      told ||= ['SIGINT', 'SIGTERM', 'SIGHUP'].includes(event);
      return Reflect.apply(emit, process, [event, ...rest]);
    }
  );
  return () => told;
};

let isWatching = false;

/**
 * Begins to watch. A second call does nothing.
 *
 * @param {string} name of the command, or the file that it runs in a clone
 */
export const endWithNpm = (name) => {
  const script = process.env['npm_lifecycle_script'];
  // Commands that a script started in the background, or long ago, go on without it.
  if (!script || !isByNpm(name) || process.platform === 'win32' || isWatching) return;
  isWatching = true;
  const parent = process.ppid;
  // Other shells give their process to the command: then the parent is npm, and whose child that is does not matter.
  const isShell = factOf(parent, 'cmdline').includes(script);
  const grandparent = isShell ? parentOf(parent) : undefined;
  const wasTold = listenForSignals();
  const timer = setInterval(() => {
    if (process.ppid === parent && (!isShell || parentOf(parent) === grandparent)) return;
    clearInterval(timer);
    if (!wasTold()) process.kill(process.pid, 'SIGTERM');
  }, LOOK_MS);
  timer.unref();
};
