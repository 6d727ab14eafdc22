/**
 * The capstone's long run in the simulator. It finds layers that are correct only while the history is short. One node
 * (`yours`) has the learner's layers, and each step needs the oldest entries as much as the newest.
 *
 * The fork comes last, because after a fork the reference ledger takes over from the ledger of lab 05.
 */
import type { NodeLayers } from '#contracts/layers.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { nodeName } from '#reference/commands/node-name.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import {
  createCluster,
  CURRENCY,
  TOPIC,
  type Cluster,
  type NodePlace,
} from '#reference/sim/cluster.ts';
import type { Place } from '#checkpoint';

/**
 * The number of payments while the learner's node is online, and while it is offline. Together they exceed the
 * histories of lab 05.
 */
const PAYMENTS = { online: 100, offline: 500 };
export const LONG_RUN_PAYMENTS = PAYMENTS.online + PAYMENTS.offline;

/** The limit is small, so that a node needs many pulls to catch up. */
const PULL_BYTES_MAX = 8_192;
/** Virtual time without progress after which a node is stuck: three times the longest digest interval. */
const DEADLINE_MS = 240_000;
/** The delay of a message. On a faster connection, the many pulls would exceed the rate limit of the peer. */
const DELAY_MS = 150;
const STEP_MS = 100;

interface Law {
  readonly because: string;
  /** The function at which the learner should begin to read, for each layer that may be at fault. */
  readonly places: { readonly [layer: string]: Place };
}

const LAWS = {
  balances: {
    because: 'a balance is the sum of all accepted entries, however old they are',
    places: { ledger: { file: 'ledger.ts', symbol: 'balances' } },
  },
  verdict: {
    because: 'a verdict depends on the whole causal history of an entry, however long it is',
    places: { ledger: { file: 'past.ts', symbol: 'balance' } },
  },
  kept: {
    because: 'a log takes every valid entry, and keeps it however many follow',
    places: { gossip: { file: 'log.ts', symbol: 'add' } },
  },
  pulled: {
    because:
      'a node that is behind pulls until it has every entry, in as many answers as that takes',
    places: {
      gossip: { file: 'gossip.ts', symbol: 'pulled' },
      reconciliation: { file: 'clocks.ts', symbol: 'lacking' },
    },
  },
  served: {
    because: 'a node serves its whole history to a peer that lacks it, the oldest entries first',
    places: {
      gossip: { file: 'gossip.ts', symbol: 'serve' },
      reconciliation: { file: 'pull.ts', symbol: 'portion' },
    },
  },
  fork: {
    because: 'the entries before a fork still count, however many they are',
    places: { quarantine: { file: 'forks.ts', symbol: 'standing' } },
  },
} satisfies { readonly [name: string]: Law };

/** The property that a long run has violated, and the step at which that happened. */
export interface LongRunFailure extends Law {
  readonly after: string;
  readonly saw: string;
}

/** The error that ends the run when a property is violated. */
class Violated extends Error {
  readonly law: Law;
  constructor(law: Law, saw: string) {
    super(saw);
    this.law = law;
  }
}

const NAMES = ['yours', 'ann', 'ben'];
const nameOf = ({ index }: NodePlace): string => nodeName(NAMES[index]!);
const countOn = ({ node }: NodePlace): number => node!.knowledge(TOPIC).count;
const balanceOn = (place: NodePlace, { did }: NodePlace): bigint =>
  place.balances(TOPIC).get(did) ?? 0n;

/** Advances virtual time until `isDone` holds. Returns false if the deadline comes first. */
const runUntil = async (cluster: Cluster, isDone: () => boolean): Promise<boolean> => {
  for (let elapsedMs = 0; elapsedMs < DEADLINE_MS; elapsedMs += STEP_MS) {
    cluster.runFor(STEP_MS);
    await Promise.resolve();
    if (isDone()) return true;
  }
  return false;
};

/** Lets time pass until a node has answered a request. */
const answerTo = async <Value>(cluster: Cluster, request: Promise<Value>): Promise<Value> => {
  let isAnswered = false;
  const answered = (): void => {
    isAnswered = true;
  };
  request.then(answered, answered);
  if (await runUntil(cluster, () => isAnswered)) return request;
  throw new Violated(LAWS.kept, `a new entry is not stored after ${DEADLINE_MS / 1_000} s`);
};

const pay = async (
  cluster: Cluster,
  payer: NodePlace,
  payee: NodePlace,
  amount: bigint,
  expected = 'accepted',
): Promise<void> => {
  const { balance, limit } = payer.node!.credit(TOPIC, payer.did);
  const request = payer.node!.pay({ currency: CURRENCY, to: payee.did, amount });
  const outcome = await answerTo(cluster, request);
  const status = outcome.ok ? 'accepted' : outcome.status;
  if (status === expected) return;
  throw new Violated(
    [status, expected].includes('over_limit') ? LAWS.verdict : LAWS.kept,
    `${nameOf(payer)} has the balance ${balance} and may owe ${limit}, but its payment of ${amount} is ${status}`,
  );
};

/** Checks that the log of the learner's node still has each entry that it has delivered. */
const checkKept = (yours: NodePlace, other: NodePlace): void => {
  const log = yours.node!.knowledge(TOPIC);
  const ids = other.node!.knowledge(TOPIC).ordered();
  const lost = ids.filter((id) => yours.verdict(id) !== undefined && !log.has(id));
  if (lost.length === 0) return;
  throw new Violated(
    LAWS.kept,
    `the log of your node has lost ${lost.length} of the entries that it delivered`,
  );
};

/** Waits until both have the same number of entries, or else `law` is violated. Then compares their balances. */
const agree = async (
  cluster: Cluster,
  yours: NodePlace,
  other: NodePlace,
  law: Law,
): Promise<void> => {
  const name = nameOf(other);
  const gap = (): number => Math.abs(countOn(yours) - countOn(other));
  // A correct gossip may pull one entry at a time, so each new entry renews the deadline.
  for (let before = gap(); before > 0; before = gap()) {
    if (await runUntil(cluster, () => gap() < before)) continue;
    checkKept(yours, other);
    const counts = `your node has ${countOn(yours)} entries and ${name} has ${countOn(other)}`;
    throw new Violated(law, `${counts}, with no progress for ${DEADLINE_MS / 1_000} s`);
  }
  checkKept(yours, other);
  const ids = other.node!.knowledge(TOPIC).ordered();
  const differing = (): number => ids.findIndex((id) => yours.verdict(id) !== other.verdict(id));
  if (!(await runUntil(cluster, () => differing() < 0))) {
    const index = differing();
    const [own, right] = [yours, other].map((place) => place.verdict(ids[index]!));
    const saw = `entry ${index + 1} is ${own ?? 'not delivered'} on your node, and ${right} on ${name}`;
    throw new Violated(own === undefined ? law : LAWS.verdict, saw);
  }
  for (const account of cluster.places) {
    const [own, right] = [yours, other].map((place) => balanceOn(place, account));
    if (own === right) continue;
    const saw = `with the same ${ids.length} entries, your node gives the account "${NAMES[account.index]}" the balance ${own}, and ${name}'s node ${right}`;
    throw new Violated(LAWS.balances, saw);
  }
};

/** Signs two conflicting entries that both follow the last entry of `author`, and pay `payee`. */
const signTwice = (author: NodePlace, payee: NodePlace): readonly SignedRecord[] => {
  const records = [...payee.exported(TOPIC)].map((line) => JSON.parse(line) as SignedRecord);
  const { id, signature: _, ...last } = records.findLast((each) => each.author === author.did)!;
  const content = referenceLayers.content();
  const { sign } = referenceLayers.records({ content, network: last.network });
  return ['1', '2'].map((amount) => {
    const accounts = [
      { account: payee.did, debit: amount },
      { account: author.did, credit: amount },
    ];
    const next = { sequence: last.sequence + 1, previous: id, body: { accounts } };
    return sign({ ...last, ...next }, author.signer);
  });
};

const playSteps = async (cluster: Cluster, begin: (step: string) => void): Promise<void> => {
  const [yours, ann, ben] = cluster.places as readonly [NodePlace, NodePlace, NodePlace];

  begin(`your node and ann pay each other ${PAYMENTS.online} times`);
  await cluster.start(yours.index);
  await cluster.start(ann.index);
  // The amounts differ, so that forgotten entries do not cancel out.
  for (let paid = 0; paid < PAYMENTS.online; paid += 2) {
    await pay(cluster, ann, yours, 3n);
    await pay(cluster, yours, ann, 1n);
  }
  await agree(cluster, yours, ann, LAWS.kept);

  begin(`your node was offline for ${PAYMENTS.offline} payments, and catches up`);
  cluster.crash(yours.index);
  for (let paid = 0; paid < PAYMENTS.offline; paid++) await pay(cluster, ann, yours, 1n);
  await cluster.start(yours.index);
  await agree(cluster, yours, ann, LAWS.pulled);

  begin(`your node restarts with ${LONG_RUN_PAYMENTS} entries`);
  cluster.crash(yours.index);
  await cluster.start(yours.index);
  await agree(cluster, yours, ann, LAWS.kept);

  begin(`your node has ${LONG_RUN_PAYMENTS} entries, and spends up to its credit limit`);
  const { balance, limit } = ann.node!.credit(TOPIC, yours.did);
  await pay(cluster, yours, ann, balance + limit + 1n, 'over_limit');
  await pay(cluster, yours, ann, balance + limit);
  await agree(cluster, yours, ann, LAWS.kept);

  begin('ben starts without entries, and only your node is online');
  cluster.crash(ann.index);
  await cluster.start(ben.index);
  await agree(cluster, yours, ben, LAWS.served);

  begin('ann signs two payments to ben with the same sequence number');
  await answerTo(cluster, yours.node!.imported(TOPIC, signTwice(ann, ben).map(asJson)));
  const own = balanceOn(yours, yours);
  if (own !== -limit) {
    throw new Violated(LAWS.fork, `your balance has changed from ${-limit} to ${own}`);
  }
};

/**
 * Performs the long run with these layers in the learner's node. Returns undefined if all properties held, and rejects
 * if a layer throws.
 */
export const playLongRun = async (
  seed: string,
  layers: NodeLayers,
): Promise<LongRunFailure | undefined> => {
  const cluster = createCluster({
    seed,
    nodes: NAMES.length,
    conditions: { delayMsMin: DELAY_MS, delayMsMax: DELAY_MS },
    settings: readSettings({ pullBytesMax: PULL_BYTES_MAX }),
    layersOf: (index) => (index === 0 ? layers : referenceLayers),
  });
  let after = '';
  try {
    await playSteps(cluster, (step) => {
      after = step;
    });
    return undefined;
  } catch (error) {
    if (!(error instanceof Violated)) throw error;
    return { ...error.law, after, saw: error.message };
  }
};
