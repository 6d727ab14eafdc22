/**
 * Sets up the sandbox for the grader's child process, which runs the code under test. On every system, the permission
 * model of Node.js blocks access to files, other programs and the network. Besides that, the globals that reach the
 * machine are removed (`../child/realm.ts`), and verdicts are decided outside the child's process.
 */
import { execFile } from 'node:child_process';
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import type { Sandbox } from '../../context/sandbox.ts';

export type { Sandbox };

/** What the sandbox blocks, as the rest of a sentence about the code. */
export const SANDBOX_LIMITS = 'cannot reach files, programs or network';

/** The environment of every child. A child does not inherit the options or the time zone of this process. */
export const ENVIRONMENT = {
  TZ: 'UTC',
  ...(process.platform === 'win32' && { SystemRoot: process.env['SystemRoot'] }),
};

/** Linux programs that wrap a command. Each one replaces itself with the command that follows it (`exec`). */
const WRAPPERS = [
  // This wrapper creates a network namespace without a usable interface, and needs no root privileges. It is a second
  // barrier, because Node.js does not promise that its permission model stops malicious code.
  ['unshare', '--map-root-user', '--net'],
  // This wrapper ends the child if the grader is killed, even during an infinite loop.
  ['setpriv', '--pdeathsig', 'KILL'],
];

const run = promisify(execFile);

/** Returns whether Node.js starts inside this wrapper. */
const works = (wrapper: readonly string[]): Promise<boolean> => {
  const [program, ...rest] = [...wrapper, process.execPath, '--version'];
  return run(program, rest, { env: ENVIRONMENT, timeout: 10_000 }).then(
    () => true,
    () => false,
  );
};

/** Returns the sandbox with the wrappers that work on this system. One call for each run is enough. */
export const findSandbox = async (): Promise<Sandbox> => {
  let wrapper: readonly string[] = [];
  for (const next of WRAPPERS) {
    const longer = [...wrapper, ...next];
    if (process.platform === 'linux' && (await works(longer))) wrapper = longer;
  }
  return { wrapper };
};

/** Returns the folder that a script must read. In the npm package that is `node_modules`, for the dependencies. */
const folderFor = (script: string): string => {
  const folder = realpathSync(path.dirname(script));
  return /^.*?[\\/]node_modules(?=[\\/])/.exec(folder)?.[0] ?? folder;
};

/** Returns the command that starts a script. In a sandbox, the script can read little more than its own folder. */
export const commandIn = (
  sandbox: Sandbox | undefined,
  options: readonly string[],
  script: string,
): readonly string[] => {
  if (!sandbox) return [process.execPath, ...options, script];
  const permissions = ['--permission', `--allow-fs-read=${folderFor(script)}`];
  return [...sandbox.wrapper, process.execPath, ...permissions, ...options, script];
};
