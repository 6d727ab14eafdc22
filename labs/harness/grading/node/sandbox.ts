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

/**
 * A Linux command that creates a network namespace without a usable interface, and needs no root privileges. It is a
 * second barrier, because Node.js does not promise that its permission model stops malicious code.
 */
const UNSHARE = ['unshare', '--map-root-user', '--net'];
/** A Linux command that ends the child if the grader is killed, even during an infinite loop. */
const SETPRIV = ['setpriv', '--pdeathsig', 'KILL'];
/** The wrappers, the best first. Each command replaces itself with the one that follows it (`exec`). */
const WRAPPERS = process.platform === 'linux' ? [[...UNSHARE, ...SETPRIV], UNSHARE, SETPRIV] : [];

const run = promisify(execFile);

/** Returns whether Node.js starts inside this wrapper. */
const works = (wrapper: readonly string[]): Promise<boolean> => {
  const [program, ...rest] = [...wrapper, process.execPath, '--version'];
  return run(program, rest, { env: ENVIRONMENT, timeout: 10_000 }).then(
    () => true,
    () => false,
  );
};

/** Returns the sandbox with the best wrapper that works on this system. One call for each run is enough. */
export const findSandbox = async (): Promise<Sandbox> => {
  for (const wrapper of WRAPPERS) if (await works(wrapper)) return { wrapper };
  return { wrapper: [] };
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
