/** The command lines of today's and of the released program, and the data directories that each version wrote. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { node, subcommands } from '#reference/commands/node/node.ts';
import { plumbing } from '#reference/commands/node/plumbing/commands.ts';
import { startDaemon, type Daemon } from '#reference/daemon/daemon.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { EXIT, reportFailure } from '#reference/terminal/exit.ts';
import { readSettings } from '#reference/config.ts';
import { openAcknowledged } from '#reference/host/acknowledged-file.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { unpack } from '#test/released/archive.ts';
import { temporary } from './command.ts';
import { FILES, RELEASED, releasedModule, type Version } from './released.ts';

/** Today's commands, the tables that they are made of, and what runs a node. */
export const today = {
  EXIT,
  homeAt,
  node,
  plumbing,
  readSettings,
  referenceLayers,
  reportFailure,
  startDaemon,
  subcommands,
};
export type Commands = typeof today;

/** Loads the same members as `today` has from the released program. */
export const releasedCommands = (): Promise<Commands> =>
  releasedModule(
    'terminal/exit.ts',
    'daemon/daemon.ts',
    'daemon/home/home.ts',
    'commands/node/node.ts',
    'commands/node/plumbing/commands.ts',
    'config.ts',
    'layers/layers.ts',
  );

/** Starts a node on loopback in this process. It dials these peers, and nobody finds it. */
export const startIn = (
  program: Commands,
  home: string,
  peers: readonly string[] = [],
): Promise<Daemon> =>
  program.startDaemon({
    home: program.homeAt(home),
    layers: program.referenceLayers,
    settings: program.readSettings(),
    listen: '127.0.0.1:0',
    peers: peers.map((address) => ({ address, did: undefined })),
    multicast: undefined,
    logLevel: 'error',
  });

/** Works like `startIn`, and stops the node when the test is over. */
export const runIn: typeof startIn = async (program, home, peers) => {
  const daemon = await startIn(program, home, peers);
  onTestFinished(async () => void (await daemon.stop()));
  return daemon;
};

/** A fresh copy of the data directories of a version, in one folder. */
export const releasedHomes = (version: Version): string => {
  const folder = temporary();
  const archive = FILES[version].find((name) => name.startsWith('homes.'))!;
  unpack(join(RELEASED, version, archive), folder);
  return join(folder, 'homes');
};

/**
 * Makes an unpacked data directory look as its owner has it before an upgrade. A node would notice that it is a copy,
 * and sign nothing. Only the place in `acknowledged.json` changes, and the note of the release stays.
 */
export const markAsOwned = async (home: string): Promise<string> => {
  const notes = await openAcknowledged(home);
  const { found } = notes;
  notes.settle();
  if (found !== undefined) await new Promise((done) => notes.write(found, done));
  await notes.close();
  return home;
};

/** A data directory of a version as its owner has it before an upgrade. */
export const ownedHome = (version: Version, member: string): Promise<string> =>
  markAsOwned(join(releasedHomes(version), member));

/** A moment just after the nodes of a version stopped. No note or attestation in their directories has expired then. */
export const stoppedAtMs = (version: Version): number =>
  statSync(join(releasedHomes(version), 'alice/snapshot')).mtimeMs + 60_000;
