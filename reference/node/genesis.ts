/**
 * Parses and validates the founding document (genesis) of a network, the file `network.json`. The document never
 * changes, and its hash is the id of the network.
 */
import * as z from 'zod';
import type { Content } from '#contracts/content.ts';
import { Fault } from '#contracts/faults.ts';
import type { Genesis } from '#contracts/genesis.ts';
import { CURRENCY_PATTERN, type Did, type NetworkId } from '#contracts/identifiers.ts';
import type { Network } from '#contracts/node.ts';
import type { Records } from '#contracts/records.ts';

const did = z.string().min(1).max(128);
const minorUnits = z.int().min(0);

const schema = z.strictObject({
  kind: z.literal('icn/genesis/1'),
  name: z.string().min(1).max(64),
  stewards: z.array(did).max(64),
  quorum: z.int().min(1),
  currencies: z
    .array(
      z.strictObject({
        name: z.string().regex(CURRENCY_PATTERN),
        decimals: z.int().min(0).max(8),
      }),
    )
    .min(1)
    .max(64),
  grants: z
    .array(
      z.strictObject({
        account: did,
        currency: z.string(),
        baseline: minorUnits,
        cap: minorUnits,
        untilSequence: z.int().min(1),
      }),
    )
    .max(10_000),
  trust: z
    .array(z.strictObject({ from: did, to: did, score: z.number().min(0).max(1) }))
    .max(10_000),
  names: z.record(z.string().regex(/^[A-Za-z][A-Za-z0-9_-]{0,31}$/), did),
});

/** Formats a genesis as the indented text of its file. `readNetwork` accepts at most `CONTENT_BYTES_MAX` bytes. */
export const networkText = (genesis: Genesis): string => `${JSON.stringify(genesis, null, 2)}\n`;

/** Returns the genesis with its id, the hash of its canonical form. Throws a `Fault` if it has no canonical form. */
export const networkOf = (genesis: Genesis, content: Content): Network => {
  const outcome = content.canonicalize(genesis);
  if (!outcome.ok) throw new Fault('network_invalid', `network.json: ${outcome.reason}`);
  return { genesis, id: content.hash(outcome.value) as NetworkId };
};

/** The DIDs in a genesis, without duplicates, because a member appears in many places and a key is slow to decode. */
const everyDid = (genesis: Genesis): ReadonlySet<Did> =>
  new Set([
    ...genesis.stewards,
    ...genesis.grants.map(({ account }) => account),
    ...genesis.trust.flatMap(({ from, to }) => [from, to]),
    ...Object.values(genesis.names),
  ]);

/**
 * Parses a `network.json`. Throws a `Fault` `network_invalid` that names the problem: a wrong shape, a DID that encodes
 * no key, a grant in an unknown currency, a quorum that the stewards cannot reach, or a duplicate currency, steward or
 * name.
 */
export const readNetwork = (
  bytes: Uint8Array,
  content: Content,
  publicKey: Records['publicKey'],
): Network => {
  const invalid = (reason: string): Fault =>
    new Fault(
      'network_invalid',
      `network.json: ${reason}. Ask the founder of the network for a good copy`,
    );
  const parsed = content.parse(bytes);
  if (!parsed.ok) throw invalid(parsed.reason);
  const checked = schema.safeParse(parsed.value);
  if (!checked.success) {
    const issue = checked.error.issues[0];
    throw invalid(`${issue?.path.join('.') || 'document'}: ${issue?.message ?? 'wrong shape'}`);
  }
  const genesis = checked.data as unknown as Genesis; // The shape is valid. The DIDs are checked below.
  for (const each of everyDid(genesis)) {
    const key = publicKey(each);
    if (!key.ok) throw invalid(`${each}: ${key.reason}`);
  }
  const currencies = new Set(genesis.currencies.map(({ name }) => name));
  const stray = genesis.grants.find(({ currency }) => !currencies.has(currency));
  if (stray) throw invalid(`a grant names the currency ${stray.currency}, which is not listed`);
  if (currencies.size < genesis.currencies.length) throw invalid('a currency is listed twice');
  const stewards = new Set(genesis.stewards).size;
  if (stewards < genesis.stewards.length) throw invalid('a steward is listed twice');
  if (genesis.quorum > Math.max(1, stewards)) {
    throw invalid(`a quorum of ${genesis.quorum} is more than the number of stewards, ${stewards}`);
  }
  // People type names in upper or lower case, so with two names that differ only in case, the wrong member could be
  // paid.
  const names = Object.keys(genesis.names);
  if (new Set(names.map((each) => each.toLowerCase())).size < names.length) {
    throw invalid('two names differ only in upper and lower case');
  }
  return networkOf(genesis, content);
};
