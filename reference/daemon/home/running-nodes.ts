/**
 * Explains what to type if a command finds no running node in its data directory (`Home`). The user may have meant
 * another directory, so the message names folders of the working directory in which a node runs.
 */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { hasStore } from '#reference/host/store-folder.ts';
import { quoted } from '#reference/terminal/text.ts';
import { readControl } from '../serving/client.ts';
import { homeAt, notRunning, type Home } from './home.ts';

/** The folders in the working folder whose nodes run. */
const runningHere = async (): Promise<readonly string[]> => {
  const entries = await readdir('.', { withFileTypes: true }).catch(() => []);
  const found = entries
    .filter((entry) => entry.isDirectory())
    .map(async ({ name }) =>
      (await readControl(join(name, 'control.json')).catch(() => undefined)) ? [name] : [],
    );
  return (await Promise.all(found)).flat().toSorted();
};

/** A hint such as `One runs in ben: add "data ben"`. It is empty if no node runs here. */
const hintAt = ([first, ...others]: readonly string[]): string => {
  if (first === undefined) return '';
  const more = others.length > 0 ? ` (others: ${others.slice(0, 3).join(', ')})` : '';
  return `One runs in ${first}: add "data ${quoted(first)}"${more}`;
};

/**
 * The Fault that says that no node runs in this home, and what to type next. It is `plain` if no other node can be
 * meant.
 */
export const nobodyRuns = async (home: Home, plain = notRunning(home)): Promise<Fault> => {
  const hint = hintAt(await runningHere());
  if (hint === '') return plain;
  return new Fault('node_not_running', `no node runs in ${home.directory}. ${hint}`);
};

/**
 * The message of `nobodyRuns`, for the default home when its store is about to answer. It is undefined for any other
 * home, or if no other node can be meant.
 */
export const otherMeant = async (home: Home): Promise<string | undefined> => {
  if (home.directory !== homeAt(undefined).directory) return undefined;
  const hint = hintAt(await runningHere());
  return hint === '' ? undefined : `no node runs in ${home.directory}. ${hint}`;
};

/**
 * Whether a process holds the lock of a home's store. A node holds it from before its control server starts until after
 * that has closed.
 */
export const isInUse = async ({ storePath }: Home): Promise<boolean> => {
  if (!(await hasStore(storePath))) return false;
  const { openStore } = await import('#reference/host/level-store.ts');
  try {
    await (await openStore(storePath)).close();
    return false;
  } catch (error) {
    return error instanceof Fault && error.code === 'store_locked';
  }
};

/** Checks a home that has no control server. Throws Fault `store_locked` if its node may be running anyway. */
export const refuseIfInUse = async (home: Home): Promise<void> => {
  if (!(await isInUse(home))) return;
  throw new Fault(
    'store_locked',
    `a program has ${home.directory} open, but does not answer commands. If it is a node that is still starting, try again in a moment`,
  );
};
