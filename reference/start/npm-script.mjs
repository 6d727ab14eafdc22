/**
 * Undoes two effects of starting a command through npm: the command would outlive npm, and it would run in the
 * project's root.
 */
import { readFileSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { COURSE } from './built.mjs';
import { isByNpm, SCRIPT } from './typed-in-clone.mjs';

const LOOK_MS = 250;

/**
 * Reads a file of `/proc` about a process. Returns '' on systems other than Linux, and for a process that is gone.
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
 * The id of the parent process. The format of `stat` is `PID (NAME) STATE PARENT ...`, and NAME may contain brackets.
 *
 * @param {number} pid
 */
const parentOf = (pid) => factOf(pid, 'stat').split(') ').at(-1)?.split(' ')[1];

/** Tracks whether the command has received a signal to end, because a second signal could interrupt its shutdown. */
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
 * Makes a command that `npm run` or `npx` started end when npm ends. A second call does nothing.
 *
 * npm passes SIGTERM to the shell that it started the command with. Some shells end then and do not pass it on, such as
 * dash, the `sh` of Debian and Ubuntu. After SIGHUP and SIGKILL, npm ends without sending any signal. So the command
 * watches its parents, and sends itself SIGTERM when one of them is gone. This does not work on Windows, where a
 * process keeps the id of a parent that has ended.
 *
 * @param {string} name of the command, or the file that it runs in a clone
 */
export const endWithNpm = (name) => {
  const script = process.env['npm_lifecycle_script'];
  // Commands that a script started in the background, or long ago, go on without it.
  if (!script || !isByNpm(name) || process.platform === 'win32' || isWatching) return;
  isWatching = true;
  const parent = process.ppid;
  // Some shells replace themselves with the command (`exec`). Then the parent is npm, and its parent does not matter.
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

/** The folder in which a person typed `npm run ...`; undefined if npm did not start this command. */
const typedIn = () => {
  const { INIT_CWD: folder, npm_lifecycle_script: script = '' } = process.env;
  return script.startsWith(SCRIPT) ? folder : undefined;
};

/** @param {string} folder */
const isHere = (folder) => path.relative(realpathSync(folder), realpathSync('.')) === '';

/**
 * Changes to the folder in which the command was typed, so that paths are relative to it. `npm run` starts every script
 * in the project's root, and names the original folder in INIT_CWD. `npx` does not change the folder.
 */
export const enterWorkingFolder = () => {
  const folder = typedIn();
  if (folder === undefined || !isHere(COURSE)) return;
  try {
    process.chdir(folder);
  } catch {
    // The folder was removed or became inaccessible meanwhile, so the command stays in the root.
  }
};
