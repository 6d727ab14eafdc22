/**
 * The sandbox keeps the code under test from files, the network and other programs, as far as the system offers that.
 * Two walls stand on every system: the closed realm (`../child/realm.ts`), and verdicts that another process makes.
 */
import { execFile } from 'node:child_process';
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import type { Sandbox } from '../../context/sandbox.ts';

export type { Sandbox };

/** The environment of every child. Options and the time zone of this process are left out. */
export const ENVIRONMENT = {
  TZ: 'UTC',
  ...(process.platform === 'win32' && { SystemRoot: process.env['SystemRoot'] }),
};

/** Programs of Linux. Each one turns into the command that follows it. */
const WRAPPERS = [
  // A network without any interface, for which nobody has to be root.
  ['unshare', '--map-root-user', '--net'],
  // If the grader is killed, an endless loop ends with it.
  ['setpriv', '--pdeathsig', 'KILL'],
];

/** Called `--experimental-permission` in Node.js 20. */
const PERMISSION = ['--permission', '--experimental-permission'].find((option) =>
  process.allowedNodeEnvironmentFlags.has(option),
);

/** Prints what a process cannot reach. */
const PROBE = `
const { permission } = process;
const reached = {
  files: permission?.has('fs.read') !== false,
  programs: permission?.has('child') !== false,
  network: Object.keys(os.networkInterfaces()).length > 0,
};
console.log(Object.keys(reached).filter((name) => !reached[name]).join(' '));`;

const run = promisify(execFile);

/** The words that a process of our own prints in that sandbox; undefined if it does not start there. */
const tryOut = async (wrapper: readonly string[], ...options: readonly string[]) => {
  const [program, ...rest] = [...wrapper, process.execPath, ...options];
  try {
    const { stdout } = await run(program!, rest, { env: ENVIRONMENT, timeout: 10_000 });
    return stdout.trim().split(' ').filter(Boolean);
  } catch {
    return undefined;
  }
};

/** Tries out what there is. Once for each run is enough. */
export const findSandbox = async (): Promise<Sandbox> => {
  let wrapper: readonly string[] = [];
  for (const next of WRAPPERS) {
    const longer = [...wrapper, ...next];
    if (process.platform === 'linux' && (await tryOut(longer, '--version'))) wrapper = longer;
  }
  const options = PERMISSION === undefined ? [] : [PERMISSION];
  const kept = await tryOut(wrapper, ...options, '--no-warnings', '--eval', PROBE);
  if (!kept?.length) return { words: 'runs in a process of its own', wrapper };
  return {
    words: `cannot reach ${new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(kept)}`,
    wrapper,
    ...(PERMISSION !== undefined && { permission: PERMISSION }),
  };
};

/** The folder that a script needs. In the npm package it imports other packages too. */
const folderFor = (script: string): string => {
  const folder = realpathSync(path.dirname(script));
  return /^.*?[\\/]node_modules(?=[\\/])/.exec(folder)?.[0] ?? folder;
};

/** The command that starts a script in that sandbox, where it can read little more than its own folder. */
export const commandIn = (
  { wrapper = [], permission }: Partial<Sandbox> = {},
  options: readonly string[],
  script: string,
): readonly string[] => {
  const allowed =
    permission === undefined ? [] : [permission, `--allow-fs-read=${folderFor(script)}`];
  return [...wrapper, process.execPath, ...allowed, ...options, script];
};
