/**
 * Helpers for the scenarios ("stories") that run on real nodes: they sign and import ledger entries for a member who
 * has a key but no node.
 */
import type { NetworkId, RecordId } from '#contracts/identifiers.ts';
import type { EntryBody, EntryLine, SignedRecord } from '#contracts/records.ts';
import type { Actor } from '#reference/commands/node-process.ts';
import { readIdentity } from '#reference/daemon/home/key-and-genesis.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createRecords } from '#reference/layers/records/records.ts';
import type { Cast } from './story.ts';

export const LEDGER_TOPIC = 'ledger:hours';

/** The id of the cooperative. ann's node must be running. */
export const networkOf = async ({ ann }: Cast): Promise<NetworkId> =>
  (await ann.ask('network.status')).network.id;

/** The two lines of a payment. Their amounts are in hundredths of an hour. */
export const payment = (payer: Actor, payee: Actor, hours: number): [EntryLine, EntryLine] => [
  { account: payee.did, debit: String(100 * hours) },
  { account: payer.did, credit: String(100 * hours) },
];

export type SignNext = (body: EntryBody, parents?: readonly RecordId[]) => SignedRecord;

/** Returns a function that signs the next entry of `author`. */
export const createChain = async (cast: Cast, author: Actor): Promise<SignNext> => {
  const { signer } = await readIdentity(author.home);
  const network = await networkOf(cast);
  const { sign } = createRecords({ content: createContent(), network });
  const head = { kind: 'icn/entry/1', network, topic: LEDGER_TOPIC, author: author.did } as const;
  let last: SignedRecord | undefined;
  return (body, parents = []) => {
    const chain = { sequence: (last?.sequence ?? 0) + 1, previous: last?.id ?? null, parents };
    last = sign({ ...head, ...chain, timestamp: Date.now(), body }, signer);
    return last;
  };
};

/** Gives a record to a node, as `node import` does. */
export const offer = (actor: Actor, record: unknown) =>
  actor.ask('ledger.import', { lines: [JSON.stringify(record)] });
