/** Runs `node join`: makes a key, and sets up the data directory from an invitation or a `network.json`. */
import { Fault } from '#contracts/faults.ts';
import type { Did, NetworkId } from '#contracts/identifiers.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import {
  ensureIdentity,
  isOldKey,
  networkIn,
  writeNetwork,
} from '#reference/daemon/home/key-and-genesis.ts';
import {
  readStartFile,
  updateStartFile,
  withAddresses,
} from '#reference/daemon/home/start-file.ts';
import { readSource } from '#reference/daemon/joining/source.ts';
import { nameFault, normalName } from '#reference/layers/shared/names/names.ts';
import { fingerprintOf } from '#reference/operations/joining/fingerprint.ts';
import { ownHosts, reachableAt } from '#reference/operations/network/reachable.ts';
import { personNamed } from '#reference/operations/shared/people.ts';
import { printWarning } from '#reference/terminal/print.ts';

export interface Joined {
  readonly did: Did;
  /** Whether the key is new. */
  readonly created: boolean;
  readonly network: NetworkId;
  readonly name: string;
  /** The name that `network.json` has for the key's owner, or null. */
  readonly you: string | null;
  readonly isMember: boolean;
  /** The key was made in another directory, so the node asks a peer before it signs. */
  readonly isKeyCopied?: true;
  readonly directory: string;
  readonly fingerprint: string;
  readonly wishedName: string | null;
  /** The addresses of the invitation, without those of this node itself. */
  readonly addresses: readonly string[];
}

const checkedName = (typed: string): string => {
  const fault = typed === 'NAME' ? 'type your name in place of NAME' : nameFault(typed);
  if (fault !== undefined) throw new Fault('usage', `name: ${fault}`);
  return normalName(typed);
};

/** Joins the network, and makes a key if there is none. Nothing is written unless the source and the name are valid. */
export const join = async (
  home: Home,
  source: string,
  { name, sealed }: { readonly name: string | undefined; readonly sealed: boolean },
): Promise<Joined> => {
  const wish = name === undefined ? undefined : checkedName(name);
  const { network, addresses: invited } = await readSource(source, networkIn);
  const { genesis } = network;
  const { did, created } = await ensureIdentity(home, { sealed });
  await writeNetwork(home, genesis);

  const [you = null] = Object.entries(genesis.names).find(([, each]) => each === did) ?? [];
  const isMember = you !== null || genesis.grants.some(({ account }) => account === did);
  const owner = wish === undefined ? undefined : personNamed(wish, genesis);
  if (isMember && wish !== undefined && owner !== did) {
    printWarning(
      `"name" has no effect, because the key in ${home.directory} is that of a founding member. For another person, add "data DIR" with a new directory`,
    );
  } else if (owner !== undefined && owner !== did) {
    printWarning(
      'a member has this name already. Unless you are that member and have lost your key, type this "join" again with another name',
    );
  }
  const before = await readStartFile(home);
  const own = before.listening === null ? [] : reachableAt(before.listening, await ownHosts());
  const addresses = invited.filter((address) => !own.includes(address));
  const wishedName = isMember ? null : (wish ?? before.wishedName);
  await updateStartFile(home, ({ peers }) => ({
    peers: withAddresses(peers, addresses),
    wishedName,
  }));

  return {
    did,
    created,
    network: network.id,
    name: genesis.name,
    you,
    isMember,
    directory: home.directory,
    fingerprint: fingerprintOf(did),
    wishedName,
    addresses,
    ...((await isOldKey(home, did)) && { isKeyCopied: true }),
  };
};
