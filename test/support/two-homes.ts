/** The directories of alice and bob, who are the two members of one network. */
import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { foundNetwork } from '#reference/daemon/founding/found.ts';
import { homeAt, type Home } from '#reference/daemon/home/home.ts';
import {
  ensureIdentity,
  publicKeyOf,
  writeNetwork,
} from '#reference/daemon/home/key-and-genesis.ts';
import { temporary } from './command.ts';

export const twoHomes = async (): Promise<readonly [alice: Home, bob: Home]> => {
  const [homeA, homeB] = [homeAt(join(temporary(), 'alice')), homeAt(join(temporary(), 'bob'))];
  const { did: alice } = await ensureIdentity(homeA, { sealed: false });
  const { did: bob } = await ensureIdentity(homeB, { sealed: false });
  const words = new Map([
    ['name', 'alice'],
    ['members', `bob=${bob}`],
  ]);
  await writeNetwork(homeA, foundNetwork(alice, 'two machines', words, publicKeyOf));
  await copyFile(homeA.networkPath, homeB.networkPath);
  return [homeA, homeB];
};
