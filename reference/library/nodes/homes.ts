/**
 * The functions of `murmuration-kit/node` that make a home, and found or join a network in it. A home is the data
 * directory of one node, with its key, its network and its store. `murmuration-kit node init` and `node join` make the
 * same directories.
 */
import { readFile } from 'node:fs/promises';
import { Fault } from '#contracts/faults.ts';
import type { Did } from '#contracts/identifiers.ts';
import { init } from '#reference/daemon/founding/membership.ts';
import { homeAt, type Home as HomeFiles } from '#reference/daemon/home/home.ts';
import {
  ensureIdentity,
  parseNetwork,
  writeNetwork,
} from '#reference/daemon/home/key-and-genesis.ts';
import { readSource } from '#reference/daemon/joining/source.ts';
import { transportOf } from '#reference/daemon/transports.ts';
import { isPlainKey } from '#reference/host/key-file.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { quoted } from '#reference/terminal/quoted.ts';
import { copyJson } from '../copy.ts';
import { withNodeErrors } from './errors.ts';

/** The data directory of one node. */
export interface Home {
  /** The node's public key, which identifies it to all others. */
  did: Did;
  /** The path of the network's founding document. The file exists once the home has founded or joined a network. */
  networkFile: string;
}

/** A home that has joined a network, with the options of `startNode` for connecting to the node that invited it. */
export interface JoinedHome extends Home {
  /** The addresses in the invitation. A `network.json` has none. */
  peers: string[];
  /** The transport of these addresses. */
  transport: 'quic' | 'webtransport' | undefined;
}

/** The options that protect the private key. */
export interface KeyOptions {
  /**
   * Encrypts (seals) a new key, and decrypts a sealed one. By default, a key is not sealed, and only your user can read
   * its file.
   */
  readonly passphrase?: string | undefined;
}

/** The options of `foundNetwork`: the initial members, stewards and currencies. */
export interface Founding extends KeyOptions {
  /** The name of the network. */
  readonly network: string;
  /** Your name in the network. Default: `founder`. */
  readonly name?: string | undefined;
  /** The DIDs of the other members, by name. */
  readonly members?: { readonly [name: string]: string } | undefined;
  /** The names of the members who decide about new members, currencies and disputes. Default: only you. */
  readonly stewards?: readonly string[] | undefined;
  /** How many stewards must vote for a decision. Default: the smallest safe number, such as 1 of 1, 2 of 3, 3 of 4. */
  readonly quorum?: number | undefined;
  /** The currencies of the network. Default: only `hours`. */
  readonly currencies?: readonly FoundingCurrency[] | undefined;
}

/** A currency that the network begins with. */
export interface FoundingCurrency {
  /** A code such as `hours`, or a sign such as `€`. */
  readonly name: string;
  /** The number of digits after the decimal point. Default: 2. */
  readonly decimals?: number | undefined;
  /** The initial credit limit of each member, as a decimal string such as `2.50`. Default: `100`. */
  readonly baseline?: string | undefined;
  /** The most that a member's credit limit can grow to. Default: `1000`. */
  readonly cap?: string | undefined;
}

/**
 * The files of a home. It never prompts for a passphrase, and an empty passphrase counts as none. It refuses a
 * passphrase for a key that is not sealed, because the owner would wrongly believe that the key is protected.
 */
export const filesOf = async (
  directory: string,
  { passphrase = '' }: KeyOptions,
): Promise<HomeFiles> => {
  const files = homeAt(directory);
  if (passphrase !== '' && isPlainKey(await readFile(files.keyPath, 'utf8').catch(() => ''))) {
    throw new Fault(
      'passphrase_wrong',
      `the key in ${files.keyPath} is not sealed: leave the passphrase out, or seal the key with "npm run node passphrase data ${quoted(files.directory)}"`,
    );
  }
  return { ...files, passphrase };
};

/** Makes a home with a new key. An existing home is not changed. Rejects with a NodeError. */
export const createHome = (directory: string, options: KeyOptions = {}): Promise<Home> =>
  withNodeErrors(async () => {
    const files = await filesOf(directory, options);
    const { did } = await ensureIdentity(files, { sealed: false });
    return { did, networkFile: files.networkPath };
  });

/** Checks one item of a list. `node init` takes a list as one string, so a separator inside an item would split it. */
const item = (option: string, text: string): string => {
  if (/^[^,;="\t\r\n]+$/.test(text)) return text;
  throw new Fault(
    'usage',
    `${option}: expected a text without , ; = or quotes, got ${asTyped(text)}`,
  );
};

const member = ([name, did]: readonly [string, string]): string => {
  if (did.startsWith('did:')) return `${item('members', name)}=${item(`members: ${name}`, did)}`;
  throw new Fault('usage', `members: ${name}: expected a DID, got ${asTyped(did)}`);
};

/** Converts the options to the arguments of `node init`. */
const wordsOf = (founding: Founding): ReadonlyMap<string, string> => {
  const { network, name, members = {}, stewards, quorum, currencies } = founding;
  const inAll = (value: (currency: FoundingCurrency) => string): string | undefined =>
    currencies?.map((each) => item('currencies', value(each))).join(',');
  const words: readonly (readonly [string, string | undefined])[] = [
    ['network', network],
    ['name', name],
    ['members', Object.entries(members).map(member).join(',')],
    ['stewards', stewards?.map((name) => item('stewards', name)).join(',')],
    ['quorum', quorum?.toString()],
    ['currency', inAll((each) => each.name)],
    ['decimals', inAll(({ decimals = 2 }) => String(decimals))],
    ['baseline', inAll(({ baseline = '100' }) => baseline)],
    ['cap', inAll(({ cap = '1000' }) => cap)],
  ];
  return new Map(words.flatMap(([word, value]) => (value === undefined ? [] : [[word, value]])));
};

/**
 * Founds a network in a home, and makes the home if it does not exist. Give `networkFile` to the other members. Rejects
 * with a NodeError: `usage` for an invalid option, `network_other` for a home that belongs to another network.
 */
export const foundNetwork = (directory: string, founding: Founding): Promise<Home> =>
  withNodeErrors(async () => {
    const { network, name, members, stewards, quorum, currencies } = founding;
    const asked = copyJson({ network, name, members, stewards, quorum, currencies });
    const files = await filesOf(directory, founding);
    const { did } = await init(files, wordsOf(asked));
    return { did, networkFile: files.networkPath };
  });

/**
 * Joins a network, and makes the home if it does not exist. `source` is an invitation, the path of a file with one, or
 * the path of a `network.json`. The home does not store the addresses of an invitation, so a program may call this
 * before every start: a second call changes nothing.
 *
 * A founding member can pay at once, unless the key was copied into the home: then a peer must answer first. Others
 * need the vote of the stewards, and ask for it with the option `wishedName` of `startNode`. Rejects with a NodeError:
 * `network_missing`, `network_invalid`, `network_other`, `invitation_damaged` or `invitation_newer`.
 */
export const joinNetwork = (
  directory: string,
  source: string,
  options: KeyOptions = {},
): Promise<JoinedHome> =>
  withNodeErrors(async () => {
    const { passphrase } = options;
    if (!source)
      throw new Fault(
        'network_missing',
        'source: expected an invitation or the path of a file, got nothing',
      );
    const { network, addresses } = await readSource(source, parseNetwork);
    const home = await createHome(directory, { passphrase });
    await writeNetwork(await filesOf(directory, { passphrase }), network.genesis);
    return { ...home, peers: [...addresses], transport: addresses.map(transportOf)[0] };
  });
