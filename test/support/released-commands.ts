/** Command lines of programs, today's and released ones, and the data directories that the latter wrote. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { node, subcommands } from '#reference/commands/node/node.ts';
import { plumbing } from '#reference/commands/node/plumbing/commands.ts';
import { startDaemon, type Daemon } from '#reference/daemon/daemon.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { EXIT, reportFailure } from '#reference/terminal/exit.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { unpack } from '#test/released/archive.ts';
import { inProcessOf, resultOf, temporary } from './command.ts';
import { FILES, layoutOf, RELEASED, releasedModule, type Version } from './released.ts';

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

/** Loads the same members as `today` has from a released program. */
export const releasedCommands = (version: Version): Promise<Commands> =>
  releasedModule(version, layoutOf(version).commands);

/** Runs a node on loopback in this process until the test is over. It dials these peers, and nobody finds it. */
export const runIn = async (
  program: Commands,
  home: string,
  peers: readonly string[] = [],
): Promise<Daemon> => {
  const daemon = await program.startDaemon({
    home: program.homeAt(home),
    layers: program.referenceLayers,
    settings: program.readSettings(),
    listen: '127.0.0.1:0',
    peers: peers.map((address) => ({ address, did: undefined })),
    multicast: undefined,
    logLevel: 'error',
  });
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
 * A data directory of a version as its owner has it before an upgrade. A node notices that an unpacked directory is
 * a copy, and signs nothing there. So the released program claims it first, if it has that subcommand.
 */
export const ownedHome = async (version: Version, member: string): Promise<string> => {
  const home = join(releasedHomes(version), member);
  const released = await releasedCommands(version);
  if ('claim' in released.subcommands) {
    resultOf(await inProcessOf(released)('claim', 'anyway', 'json', 'data', home));
  }
  return home;
};

/** A moment just after the nodes of a version stopped. No note or attestation in their directories has expired then. */
export const stoppedAtMs = (version: Version): number =>
  statSync(join(releasedHomes(version), 'alice/snapshot')).mtimeMs + 60_000;
