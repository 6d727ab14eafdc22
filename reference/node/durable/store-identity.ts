/** Checks that a store belongs to this node. The key `format` holds the store's layout version, network and owner. */
import { Fault } from '#contracts/faults.ts';
import type { DurableStore, Write } from '#contracts/host.ts';
import type { Did, NetworkId } from '#contracts/identifiers.ts';
import { valueOf } from './reading-back.ts';

const STORE_VERSION = 1;

interface Format {
  readonly version: number;
  readonly network: NetworkId;
  readonly owner: Did;
}

/** Whether no node has used this store before. */
export const isNewStore = (store: DurableStore): boolean => store.get('format') === undefined;

/**
 * Returns the write that records the identity of a new store, or no write for a used one. Throws a `Fault` if the store
 * has another network or owner, or a newer layout.
 */
export const checkStoreIdentity = (
  store: DurableStore,
  network: NetworkId,
  owner: Did,
): Write[] => {
  const text = store.get('format');
  const wanted: Format = { version: STORE_VERSION, network, owner };
  if (text === undefined) return [{ key: 'format', value: JSON.stringify(wanted) }];
  const found = valueOf<Format>('format', text);
  if (found.version > STORE_VERSION) {
    throw new Fault(
      'store_newer',
      `the store has layout ${found.version}, this program reads layout ${STORE_VERSION}: update the program`,
    );
  }
  if (found.network !== network) {
    throw new Fault(
      'network_other',
      `the store belongs to network ${found.network}, not ${network}: use another data directory. If this directory is the right one, put a good copy of its network.json in place. If that changes nothing, the store is damaged: ${DAMAGED_ADVICE}`,
    );
  }
  if (found.owner !== owner) throw otherOwner(found.owner, owner);
  return [];
};

/**
 * Makes the error for a store that belongs to another key. Earlier releases created a new key beside the store of a
 * lost key. The stewards may already know that new key, so the advice keeps it.
 */
const otherOwner = (stored: Did, present: Did): Fault => {
  const sentences = [
    `the store belongs to owner ${stored}, not ${present}`,
    'If you have a good copy of its key.json, rename the present file, and put the copy in its place',
    'If you have a backup, restore it into a new directory',
    'If the old key is lost, move key.json into a new directory, and join there with the network.json of the old directory',
    'Then ask a steward to replace the old key by the new one',
    `If the key was never changed, the store is damaged: ${DAMAGED_ADVICE}`,
  ];
  return new Fault('network_other', sentences.join('. '));
};

const DAMAGED_ADVICE =
  'restore a backup into a new directory, or move the folder "store" away and let peers fill a new one';
