/**
 * A step of `node init`: the founder signs the real spelling of the names and currencies that `network.json` cannot
 * spell.
 */
import type { Spellings } from '#contracts/certificates.ts';
import { Fault } from '#contracts/faults.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { openOffline } from '../daemon.ts';
import type { Home } from '../home/home.ts';

/**
 * Signs the spellings and stores them, unless they were signed before. Throws Fault `usage` if a name cannot be given.
 */
export const spellFounding = async (home: Home, spellings: Spellings): Promise<void> => {
  const node = await openOffline(home, referenceLayers, readSettings());
  try {
    const spelled = await node.council.spell(spellings);
    if (!spelled.ok) throw new Fault('usage', spelled.reason);
  } finally {
    await node.stop();
  }
};
