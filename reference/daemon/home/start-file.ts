/**
 * Reads and writes `start.json` in the data directory. It has the addresses and choices that a node needs at its next
 * start, so that nobody has to type them again.
 */
import { join } from 'node:path';
import * as z from 'zod';
import { Fault } from '#contracts/faults.ts';
import type { AddressBook } from '#contracts/surroundings.ts';
import { writeFileDurably } from '#reference/host/durable-file.ts';
import { whyUnreadable } from '#reference/host/file-reason.ts';
import { decodeText } from '#reference/host/text-encoding.ts';
import { readRegular } from '#reference/host/regular-file.ts';
import { parseAddress } from '#reference/host/transport/address.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { rename } from '#start/busy-files.mjs';
import type { Home } from './home.ts';
import { unwritable } from './key-and-genesis.ts';

/** Maximum number of remembered addresses. A further one replaces the one that was given longest ago. */
export const ADDRESSES_MAX = 256;
const FILE_BYTES_MAX = 1_048_576;

const KIND = 'murmuration/start/1';
const hostAndPort = z.string().refine((text) => parseAddress(text) !== undefined);
const schema = z.object({
  kind: z.literal(KIND),
  /** Where the node listened last, or where an invitation promises that it will. The next start listens there too. */
  listening: hostAndPort.nullable(),
  /** The addresses to dial, the oldest first. */
  peers: z.array(hostAndPort).max(ADDRESSES_MAX),
  wishedName: z.string().max(256).nullable(),
  /** The main address of this computer at that time, if the node listens at all of them. */
  host: z.string().max(64).optional(),
  /** Whether the node takes part in peer exchange. Absent until a start has told its owner about that. */
  isShared: z.boolean().optional(),
  /** Whether the owner has turned mDNS off. */
  isAlone: z.boolean().optional(),
});

export type StartFile = Readonly<z.infer<typeof schema>>;

const EMPTY: StartFile = { kind: KIND, listening: null, peers: [], wishedName: null };

export const START_FILE = 'start.json';

const pathIn = ({ directory }: Home): string => join(directory, START_FILE);

/**
 * Reads the file. A missing file counts as an empty one. A damaged one is renamed with a warning, because a node works
 * without it. Throws Fault `store_failed` if the system cannot read it.
 */
export const readStartFile = async (home: Home): Promise<StartFile> => {
  const path = pathIn(home);
  try {
    return schema.parse(JSON.parse(decodeText(await readRegular(path, FILE_BYTES_MAX))));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return EMPTY;
    if (code !== undefined) {
      throw new Fault(
        'store_failed',
        `${path} cannot be read (${whyUnreadable(error)}): repair or delete it`,
      );
    }
    const moved = await rename(path, `${path}.damaged`).then(
      () => ' It is now start.json.damaged.',
      () => '',
    );
    printWarning(
      `${path} cannot be read, so this node has forgotten whom to dial, ` +
        `and the words "port", "host" and "alone".${moved} Use "join" or "dial" again`,
    );
    return EMPTY;
  }
};

/**
 * Replaces some fields durably, and gives the file as it was. Throws Fault `store_failed`. Of two calls at once, one
 * change can be lost, so a running node makes them in its queue of changes.
 */
export const updateStartFile = async (
  home: Home,
  change: (file: StartFile) => Partial<StartFile>,
): Promise<StartFile> => {
  const path = pathIn(home);
  const before = await readStartFile(home);
  const text = textOf({ ...before, ...change(before) });
  if (text === textOf(before)) return before;
  await writeFileDurably(path, text, 0o600).catch((cause: unknown) => {
    throw unwritable(path, cause);
  });
  return before;
};

const textOf = (file: StartFile): string => `${JSON.stringify(file, null, 2)}\n`;

/** Appends addresses to a list. Over WebTransport, a new certificate replaces the old one of its host and port. */
export const withAddresses = (known: readonly string[], added: readonly string[]): string[] => {
  const placeOf = (address: string): string => address.replace(/\/.*/, '/');
  const places = new Set(added.map(placeOf));
  const kept = known.filter((address) => !places.has(placeOf(address)));
  return [...kept, ...new Set(added)].slice(-ADDRESSES_MAX);
};

export const addressBookOf = (home: Home): AddressBook => ({
  async add(address) {
    await updateStartFile(home, ({ peers }) => ({ peers: withAddresses(peers, [address]) }));
  },
  async remove(address) {
    const before = await updateStartFile(home, ({ peers }) => ({
      peers: peers.filter((each) => each !== address),
    }));
    return before.peers.includes(address);
  },
});
