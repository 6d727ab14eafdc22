/** Implements `node init`: creates a key if there is none, and founds a cooperative if the options name a network. */
import type { Spellings } from '#contracts/certificates.ts';
import { Fault } from '#contracts/faults.ts';
import type { Did, NetworkId } from '#contracts/identifiers.ts';
import { refused } from '#contracts/outcome.ts';
import type { Records } from '#contracts/records.ts';
import { isPossibleKey } from '#reference/operations/shared/accounts.ts';
import { ask } from '../ask.ts';
import type { Home } from '../home/home.ts';
import {
  ensureIdentity,
  isOldKey,
  publicKeyOf,
  readHomeNetwork,
  writeNetwork,
} from '../home/key-and-genesis.ts';
import { foundNetwork } from './found.ts';
import { membersText } from './members.ts';
import { spelledPlainly } from './spelling.ts';

export interface Founded {
  readonly did: Did;
  /** Whether the key is new. */
  readonly created: boolean;
  readonly directory: string;
  /** The id of the network, if one was founded. */
  readonly network?: NetworkId;
  readonly networkFile?: string;
  /** Names and currencies that `network.json` cannot spell. */
  readonly spelled?: readonly string[];
  /** Members without a name in `network.json`, if several stewards have to vote on it. */
  readonly unnamed?: Spellings['names'];
  /** The key was made in another directory, so the node asks a peer before it signs. */
  readonly isKeyCopied?: true;
}

/** The key of a DID that somebody typed. */
const typedKey: Records['publicKey'] = (did) => {
  const key = publicKeyOf(did);
  return key.ok && !isPossibleKey(did)
    ? refused('did_invalid', `nobody can have the DID ${did}: a character is wrong. Copy it again`)
    : key;
};

/** Signs how names are written. If the node may not sign at the moment, throws a Fault that says how to go on. */
const spell = async (home: Home, spellings: Spellings): Promise<void> => {
  // The module is loaded only here, because `init` usually opens no store.
  const { spellFounding } = await import('./spell-founding.ts');
  await spellFounding(home, spellings).catch(async (error: unknown) => {
    if (!(error instanceof Fault && error.code === 'usage')) throw error;
    const status = await ask(home, 'home.status');
    if (!status.ok || status.value.signs) throw error;
    throw new Fault(
      'usage',
      `network.json is written, but the spelling of its names is not signed: ${error.message}. Then type this "init" again, while the node is stopped`,
    );
  });
};

/** Whether a network was founded with this key as its only steward. */
export const isOnlySteward = async (home: Home, { did, network }: Founded): Promise<boolean> =>
  network !== undefined &&
  (await readHomeNetwork(home)).genesis.stewards.every((steward) => steward === did);

/** Makes a key if there is none, and founds a cooperative if the words name a network. */
export const init = async (home: Home, words: ReadonlyMap<string, string>): Promise<Founded> => {
  const members = await membersText(words.get('members') ?? '');
  const identity = await ensureIdentity(home, { sealed: words.has('sealed') });
  const made = { ...identity, directory: home.directory };
  const name = words.get('network');
  if (name === undefined) return made;
  const whole = new Map([...words, ['members', members]]);
  const { genesis, spellings } = spelledPlainly(foundNetwork(made.did, name, whole, typedKey));
  const network = await writeNetwork(home, genesis);
  const unnamed = spellings.names.filter(
    ({ account }) => genesis.stewards.length > 1 && !Object.values(genesis.names).includes(account),
  );
  const spelled = [
    ...spellings.names.filter((each) => !unnamed.includes(each)).map((each) => each.name),
    ...spellings.currencies.map((each) => each.shown ?? each.name),
  ];
  if (spelled.length > 0) await spell(home, spellings);
  return {
    ...made,
    network: network.id,
    networkFile: home.networkPath,
    ...(spelled.length > 0 && { spelled }),
    ...(unnamed.length > 0 && { unnamed }),
    ...((await isOldKey(home, made.did)) && { isKeyCopied: true }),
  };
};
