/** Builds the founding document (genesis) of a new cooperative from the options of `node init`. */
import { COUNCIL_GRANTS_MAX, STEWARDS_MAX } from '#contracts/certificates.ts';
import { Fault } from '#contracts/faults.ts';
import type { Genesis } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Records } from '#contracts/records.ts';
import { faultOfOffice } from '#reference/layers/council/decisions.ts';
import { withFoundingTrust } from '#reference/node/founding-trust.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { foldedName } from '#reference/layers/shared/names/names.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { readCurrencies } from './currencies.ts';
import { readMembers } from './members.ts';
import { listed } from '#reference/terminal/words.ts';

/**
 * Reads the stewards (the members who vote on final decisions) by name, and their quorum. The quorum must be so large
 * that two different decisions cannot both get it for the same certificate number.
 */
const readOffice = (
  words: ReadonlyMap<string, string>,
  members: ReadonlyMap<string, Did>,
  own: string,
): Pick<Genesis, 'stewards' | 'quorum'> => {
  const byName = new Map([...members].map(([name, did]) => [foldedName(name), did]));
  const isName = (text: string): boolean => byName.has(foldedName(text));
  const stewards = listed(words.get('stewards') ?? own, isName).map((name) => {
    const did = byName.get(foldedName(name));
    if (did === undefined) {
      throw new Fault(
        'usage',
        `stewards: ${asTyped(name)} is none of ${someOf([...members.keys()])}`,
      );
    }
    return did;
  });
  if (stewards.length > STEWARDS_MAX) {
    throw new Fault('usage', `stewards: expected at most ${STEWARDS_MAX}, got ${stewards.length}`);
  }
  const { votesMin } = quorumOf(stewards.length);
  const quorum = words.get('quorum') ?? String(votesMin);
  if (!/^\d{1,2}$/.test(quorum)) {
    throw new Fault('usage', `quorum: expected a whole number, got ${quorum}`);
  }
  const fault = faultOfOffice(stewards, Number(quorum), () => votesMin);
  if (fault !== undefined) throw new Fault('usage', `stewards and quorum: ${fault}`);
  return { stewards, quorum: Number(quorum) };
};

/**
 * The genesis that the words describe, with names and currencies as people write them. `spelling.ts` converts it to the
 * form of `network.json`. Throws Fault `usage`, which names the invalid word.
 */
export const foundNetwork = (
  founder: Did,
  name: string,
  words: ReadonlyMap<string, string>,
  publicKey: Records['publicKey'],
): Genesis => {
  if (name === '' || name.length > 64) {
    throw new Fault(
      'usage',
      `network: expected a name of 1 to 64 characters, got ${asTyped(name)}`,
    );
  }
  const currencies = readCurrencies(words);
  const members = readMembers(words.get('members') ?? '', [words.get('name'), founder], publicKey);
  const [own = ''] = members.keys();
  const dids = [...new Set(members.values())].sort();
  const genesis: Genesis = {
    kind: 'icn/genesis/1',
    name,
    ...readOffice(words, members, own),
    currencies: currencies.map(({ credit: _, ...currency }) => currency),
    grants: currencies.flatMap(({ credit }) =>
      dids.map((account) => ({ account, ...credit, untilSequence: Number.MAX_SAFE_INTEGER })),
    ),
    trust: [],
    names: Object.fromEntries(members),
  };
  const whole = withFoundingTrust(genesis, dids);
  if (whole.ok) return whole.value;
  throw new Fault(
    'usage',
    `members: ${whole.reason}. Found it with fewer; the others join by certificates of up to ${COUNCIL_GRANTS_MAX} grants: npm run node council propose grant DID,DID,...`,
  );
};
