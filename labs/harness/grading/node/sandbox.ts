/**
 * Sets up the sandbox for the grader's child process, which runs the code under test. It blocks access to files, the
 * network and other programs as far as the system supports that. Two protections work on every system: the globals that
 * reach the machine are removed (`../child/realm.ts`), and verdicts are decided outside the child's process.
 */
import { execFile } from 'node:child_process';
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import type { Sandbox } from '../../context/sandbox.ts';

export type { Sandbox };

/** The environment of every child. A child does not inherit the options or the time zone of this process. */
export const ENVIRONMENT = {
  TZ: 'UTC',
  ...(process.platform === 'win32' && { SystemRoot: process.env['SystemRoot'] }),
};

/** Linux programs that wrap a command. Each one replaces itself with the command that follows it (`exec`). */
const WRAPPERS = [
  // This wrapper creates a network namespace without a usable interface, and needs no root privileges.
  ['unshare', '--map-root-user', '--net'],
  // This wrapper ends the child if the grader is killed, even during an infinite loop.
  ['setpriv', '--pdeathsig', 'KILL'],
];

/** The option that turns on the permission model. */
const PERMISSION = '--permission';

/** A script that prints the resources that its process cannot access. */
const PROBE = `
const { permission } = process;
const reached = {
  files: permission?.has('fs.read') !== false,
  programs: permission?.has('child') !== false,
  network: Object.keys(os.networkInterfaces()).length > 0,
};
console.log(Object.keys(reached).filter((name) => !reached[name]).join(' '));`;

const run = promisify(execFile);

/** Runs Node.js with this wrapper and these options. Returns the words that it prints, or undefined if it fails. */
const tryOut = async (wrapper: readonly string[], ...options: readonly string[]) => {
  const [program, ...rest] = [...wrapper, process.execPath, ...options];
  try {
    const { stdout } = await run(program!, rest, { env: ENVIRONMENT, timeout: 10_000 });
    return stdout.trim().split(' ').filter(Boolean);
  } catch {
    return undefined;
  }
};

/** Detects which sandbox features work on this system. One call for each run is enough. */
export const findSandbox = async (): Promise<Sandbox> => {
  let wrapper: readonly string[] = [];
  for (const next of WRAPPERS) {
    const longer = [...wrapper, ...next];
    if (process.platform === 'linux' && (await tryOut(longer, '--version'))) wrapper = longer;
  }
  const kept = await tryOut(wrapper, PERMISSION, '--no-warnings', '--eval', PROBE);
  if (!kept?.length) return { words: 'runs in a process of its own', wrapper };
  return {
    words: `cannot reach ${new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(kept)}`,
    wrapper,
    permission: PERMISSION,
  };
};

/** Returns the folder that a script must read. In the npm package that is `node_modules`, for the dependencies. */
const folderFor = (script: string): string => {
  const folder = realpathSync(path.dirname(script));
  return /^.*?[\\/]node_modules(?=[\\/])/.exec(folder)?.[0] ?? folder;
};

/** Returns the command that starts a script in the sandbox, where it can read little more than its own folder. */
export const commandIn = (
  { wrapper = [], permission }: Partial<Sandbox> = {},
  options: readonly string[],
  script: string,
): readonly string[] => {
  const allowed =
    permission === undefined ? [] : [permission, `--allow-fs-read=${folderFor(script)}`];
  return [...wrapper, process.execPath, ...allowed, ...options, script];
};
