/** Installs the packages of a clone with npm, and reports on standard error. */
import { exec } from 'node:child_process';
import { lock, shareLock, unlock } from './install-lock.mjs';
import { areMissing, ROOT } from './needs.mjs';
import { INCLUDE } from './omitted.mjs';
import { INSTALL } from './typed-in-clone.mjs';

const OPTIONS = [
  // By default, npm waits more than a minute before it gives up on a registry.
  '--fetch-retry-mintimeout=1000 --fetch-retry-maxtimeout=5000',
  '--json --loglevel=silent',
];

/** The codes of npm for a registry that cannot be reached, is not trusted, or answers with an error. */
const REGISTRY_ERROR = /^E(?:CONN|NOTFOUND|AI_|NET|HOST|NOTCACHED|\d{3}$)|TIME|CERT|SIGNATURE/;

/** The last line helps if an unrelated process has got an id from a stale lock. */
export const UNDER_WAY = [
  'Another command is installing packages.',
  'When it is done, type this one again.',
  `If none is running, type: ${INSTALL}`,
];

/**
 * Prints why a command cannot run, and returns the exit code for that.
 *
 * @param {readonly string[]} lines
 */
export const refuse = (lines) => {
  console.error(lines.join('\n'));
  return 4;
};

/**
 * Why npm failed, and what to type.
 *
 * @param {string} command
 * @param {string} report what npm printed: JSON, unless npm itself broke
 */
const explain = (command, report) => {
  try {
    const { code, summary } = JSON.parse(report).error;
    if (!REGISTRY_ERROR.test(code)) return [summary, `For the details, type: ${command}`];
    return [
      'The download from the registry failed:',
      summary,
      'Check your network and your proxy.',
      'Then type the command again.',
    ];
  } catch {
    return [`To see why, type: ${command}`];
  }
};

/**
 * Runs npm to its end.
 *
 * @param {string} command
 * @returns {Promise<{ hasFailed: boolean, isInterrupted: boolean, report: string }>}
 */
const runNpm = (command) =>
  new Promise((resolve) => {
    // After Ctrl-C, npm goes on for some seconds and takes its changes back. A second start must not run next to that.
    let isInterrupted = false;
    const interrupt = () => {
      isInterrupted = true;
      console.error('Waiting for npm to stop ...');
    };
    process.on('SIGINT', interrupt);
    const { pid } = exec([command, ...OPTIONS].join(' '), { cwd: ROOT }, (error, report) => {
      process.off('SIGINT', interrupt);
      resolve({ hasFailed: error !== null, isInterrupted, report });
    });
    if (pid !== undefined) shareLock(pid);
  });

/**
 * Installs all packages, unless another command is doing that.
 *
 * @param {boolean} isNode whether it is enough that a node can run afterwards
 * @returns {Promise<number>} the exit code: 0, 4 if the packages are not installed, or 130 after Ctrl-C
 */
export const install = async (isNode) => {
  if (!lock()) return refuse(UNDER_WAY);
  // `npm ci` first deletes all packages. Without a registry, a node that could run would be left with none.
  const command = areMissing(true) ? INSTALL : `npm install --no-save${INCLUDE}`;
  console.error(`Packages of the kit are missing.\nInstalling them with ${command} ...`);
  const { hasFailed, isInterrupted, report } = await runNpm(command).finally(unlock);
  if (isInterrupted) return 130;
  if (hasFailed || areMissing(isNode))
    return refuse(['The packages could not be installed.', ...explain(command, report)]);
  console.error('The packages are installed.\n');
  return 0;
};
