/** Lists the keys that wait for admission to the network, and finds the key that a steward means by a fingerprint. */
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import { REQUESTS_MAX, WAITING_TOPIC } from '#contracts/joining.ts';
import type { Node } from '#contracts/node.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { looksOf } from '#reference/layers/shared/names/names.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { knownTo } from '../shared/accounts.ts';
import { nameOf } from '../shared/people.ts';
import { fingerprintOf, hasFingerprint, PLACEHOLDER, replaceAdvice } from './fingerprint.ts';
import { isUnadmitted, requestsIn } from './requests.ts';

/** A reason why a steward should check a waiting key more carefully. */
export type Flag = 'same_name' | 'name_taken' | 'asked_again';

export type Waiting = {
  readonly did: Did;
  readonly fingerprint: string;
  readonly name: string | null;
  readonly flags: readonly Flag[];
  /** The member whose name looks like the requested one. */
  readonly namesake?: string;
  /** The key has a balance, which its owner can neither see nor spend until she is admitted. */
  readonly hasBalance?: true;
};

export type WaitingList = {
  readonly waiting: readonly Waiting[];
  /** Whether the topic of the requests is full, so that some may have been evicted. */
  readonly isFull: boolean;
  readonly isSteward: boolean;
  readonly running: boolean;
};

/** The keys whose balance is not 0 in some currency. */
const keysWithBalance = (node: Node): ReadonlySet<Did> =>
  new Set(
    node.network.genesis.currencies.flatMap(({ name }) =>
      [...node.balances(ledgerTopic(name))].flatMap(([did, balance]) =>
        balance === 0n ? [] : did,
      ),
    ),
  );

/** Lists the keys that are not admitted: those that have asked to join, then the connected ones and those with a balance. */
export const waitingList = (node: Node): WaitingList => {
  const requests = requestsIn(node);
  const funded = keysWithBalance(node);
  const keys = new Set([...requests.keys(), ...node.peers().map(({ did }) => did), ...funded]);
  const wishes = [...keys]
    .filter((did) => isUnadmitted(node, did))
    .map((did) => {
      const { name = null, isRepeated = false } = requests.get(did) ?? {};
      return { did, name, isRepeated, looks: name === null ? [] : looksOf(name) };
    });

  const { genesis } = node.network;
  const owners = new Map(
    Object.entries(genesis.names).flatMap(([name, did]) =>
      looksOf(name).map((look) => [look, did]),
    ),
  );
  const counts = new Map<string, number>();
  for (const look of wishes.flatMap(({ looks }) => looks))
    counts.set(look, (counts.get(look) ?? 0) + 1);

  return {
    waiting: wishes.map(({ did, name, isRepeated, looks }) => {
      const flags: Flag[] = [];
      if (looks.some((look) => counts.get(look)! > 1)) flags.push('same_name');
      const [owner] = looks.flatMap((look) => owners.get(look) ?? []);
      if (owner) flags.push('name_taken');
      if (isRepeated) flags.push('asked_again');
      const namesake = owner && { namesake: nameOf(owner, genesis) };
      return {
        did,
        fingerprint: fingerprintOf(did),
        name,
        flags,
        ...namesake,
        ...(funded.has(did) && { hasBalance: true }),
      };
    }),
    isFull: node.said(WAITING_TOPIC).length >= REQUESTS_MAX,
    isSteward: node.council.view().isSteward,
    running: node.address !== undefined,
  };
};

/**
 * The keys that a fingerprint may mean. Members are included, so that a steward can repeat a command that has admitted
 * only a part of its list.
 */
const candidatesOf = (node: Node): readonly Did[] => [
  ...new Set([...knownTo(node), ...requestsIn(node).keys()]),
];

type KeyStatus = 'person_unknown' | 'person_ambiguous';

/** Finds the one key with this fingerprint. A requested name never selects a key. */
export const keyWith = (
  node: Node,
  typed: string,
  candidates = candidatesOf(node),
): Outcome<Did, KeyStatus> => {
  if (typed === PLACEHOLDER) {
    return refused(
      'person_unknown',
      `in place of ${PLACEHOLDER}, type the one that the person tells you`,
    );
  }
  const found = candidates.filter((did) => hasFingerprint(did, typed));
  if (found.length > 1) {
    return refused(
      'person_ambiguous',
      `${typed} fits several keys: ${someOf(found)}. Ask the newcomer for the whole DID`,
    );
  }
  return found[0] === undefined
    ? refused(
        'person_unknown',
        `no key here has the fingerprint ${asTyped(typed)}. Capital letters matter, and a wished name is not enough. To see who waits: npm run node council waiting`,
      )
    : accepted(found[0]);
};

/** Why a key cannot get the name that it asks for, unless the steward types the name. */
const doubtAbout = ({ name, flags }: Pick<Waiting, 'name' | 'flags'>): string | undefined => {
  if (name === null) return 'has sent no name so far';
  return flags.includes('asked_again')
    ? `has asked more than once, now as ${asTyped(name)}`
    : undefined;
};

type Claim = { readonly account: Did; readonly name: string };

/** The keys with these fingerprints, and the names that they ask for. If one is in doubt, all are refused. */
export const claimsOf = (
  node: Node,
  fingerprints: readonly string[],
): Outcome<readonly Claim[], KeyStatus | 'name_needed'> => {
  const { genesis } = node.network;
  const named = new Set(Object.values(genesis.names));
  const candidates = candidatesOf(node);
  const waiting = new Map(waitingList(node).waiting.map((each) => [each.did, each]));
  const claims: Claim[] = [];
  for (const typed of fingerprints) {
    const key = keyWith(node, typed, candidates);
    if (!key.ok) return key;
    const account = key.value;
    const wish: Pick<Waiting, 'name' | 'flags' | 'namesake'> = waiting.get(account) ?? {
      name: named.has(account) ? nameOf(account, genesis) : null,
      flags: [],
    };
    if (wish.namesake !== undefined) {
      return refused(
        'name_needed',
        `${typed} wishes ${asTyped(wish.name!)}, which looks like the name of a member, so nobody is proposed. If it is another person, choose a name: "npm run node council propose member ${PLACEHOLDER} name NAME". ${replaceAdvice(wish.namesake).join(' ')}`,
      );
    }
    const doubt = doubtAbout(wish);
    if (doubt !== undefined) {
      return refused(
        'name_needed',
        `${typed} ${doubt}, so nobody is proposed. If you know whose key it is, choose a name: npm run node council propose member ${typed} name NAME`,
      );
    }
    claims.push({ account, name: wish.name! });
  }
  return accepted(claims);
};
