/**
 * `merge`: how long a node takes to open, judge, fold and store entries that come in batches.
 *
 * The limit does what no node can leave out: the same writes, batch by batch (`mirror.ts`),
 * and one check of each signature on one core. Batches alternate, one by the node and one bare, so that both have
 * the same weather. Whether the cost of an entry stays flat is read off the total time after 1 000,
 * 3 162, 10 000 ... entries: the exponent is 1 where it does.
 */
import { availableParallelism } from 'node:os';
import type { Json } from '#contracts/identifiers.ts';
import { BATCH_MAX } from '#contracts/messages.ts';
import type { SignedRecord } from '#contracts/records.ts';
import {
  AUTHORS,
  TOPIC,
  foundCooperative,
  entriesOf,
  type Cooperative,
} from '#test/support/cooperative.ts';
import { exponentOf, median, timed, timedAsync } from './measure.ts';
import { openMirror } from './mirror.ts';
import type { Bench, Figure } from './report.ts';
import { makeHome, startNode } from './running-node.ts';
import { withFolder } from '#test/support/rig.ts';

/** Where the total time is read; the last of them is the size of the run. */
const SIZES = [1_000, 3_162, 10_000, 31_623, 100_000, 316_228, 1_000_000];
/** The bar, if the node has a second core for signatures. */
const TIMES_MAX = 0.7;
/** A flat cost a record has exponent 1; this leaves room for a tree or two that grows as log n. */
const EXPONENT_MAX = 1.1;

interface Spent {
  /** Milliseconds until as many entries as in SIZES were merged. */
  readonly nodeMs: number[];
  /** The processor time of all threads of the node. */
  readonly processorMs: number[];
  readonly writesMs: number[];
  readonly checksMs: number[];
}

/** Each batch is signed when it is needed, so that only the node holds a million entries. */
function* batchesOf(cooperative: Cooperative, count: number): Generator<SignedRecord[]> {
  let batch: SignedRecord[] = [];
  for (const entry of entriesOf(cooperative, count)) {
    if (batch.push(entry) < BATCH_MAX) continue;
    yield batch;
    batch = [];
  }
  if (batch.length > 0) yield batch;
}

/** Entries as they would come out of a frame: nobody shares objects with whoever made them. */
const claimsOf = (batch: readonly SignedRecord[]): Json[] =>
  JSON.parse(JSON.stringify(batch)) as Json[];

const messageOf = ({ id }: SignedRecord): Uint8Array =>
  new TextEncoder().encode(`icn/v1/record:${id}`);

/** Verifies every signature of a batch once. */
const check = ({ records }: Cooperative, batch: readonly SignedRecord[]): void => {
  for (const record of batch) {
    const signature = Buffer.from(record.signature, 'base64url');
    if (!records.verify(record.author, messageOf(record), signature)) throw new Error(record.id);
  }
};

/** One run over all entries, from an empty store. */
const mergeOnce = (cooperative: Cooperative, count: number): Promise<Spent> =>
  withFolder(async (folder) => {
    const mirror = await openMirror(`${folder}/bare`);
    const home = await makeHome(cooperative, 0, `${folder}/node`);
    const daemon = await startNode(home, { wrapStore: mirror.wrapStore });
    const { node } = daemon;
    // A running node that receives entries of its own would suspect a copy of its key.
    const authors = { ...cooperative, members: cooperative.members.slice(1) };
    const spent: Spent = { nodeMs: [], processorMs: [], writesMs: [], checksMs: [] };
    let [nodeMs, processorMs, writesMs, checksMs, merged] = [0, 0, 0, 0, 0];
    for (const batch of batchesOf(authors, count)) {
      const claims = claimsOf(batch);
      const before = process.cpuUsage();
      nodeMs += await timedAsync(() => node.imported(TOPIC, claims));
      const { user, system } = process.cpuUsage(before);
      processorMs += (user + system) / 1_000;
      checksMs += timed(() => check(cooperative, batch));
      writesMs += await timedAsync(mirror.repeat);
      merged += batch.length;
      if (merged < SIZES[spent.nodeMs.length]!) continue;
      spent.nodeMs.push(nodeMs);
      spent.processorMs.push(processorMs);
      spent.writesMs.push(writesMs);
      spent.checksMs.push(checksMs);
    }
    const held = node.knowledge(TOPIC).count;
    if (held !== count) throw new Error(`${held} of ${count} entries are held`);
    await Promise.all([daemon.stop(), mirror.close()]);
    return spent;
  });

const figuresOf = (runs: readonly Spent[], sizes: readonly number[]): Figure[] => {
  const at = (name: keyof Spent, index: number): number =>
    median(runs.map((spent) => spent[name][index]!));
  const limitAt = (index: number): number =>
    median(runs.map(({ writesMs, checksMs }) => writesMs[index]! + checksMs[index]!));
  const last = sizes.length - 1;
  const total = sizes[last]!;
  const late = total - sizes[last - 1]!;
  return [
    ...sizes.map((size, index): Figure => ({
      name: `the first ${size} entries, each`,
      value: at('nodeMs', index) / size,
      unit: 'ms',
      limit: limitAt(index) / size,
      ...(index === last && availableParallelism() > 1 ? { timesMax: TIMES_MAX } : {}),
    })),
    {
      name: `the last ${late} entries, each`,
      value: (at('nodeMs', last) - at('nodeMs', last - 1)) / late,
      unit: 'ms',
      limit: (limitAt(last) - limitAt(last - 1)) / late,
    },
    {
      name: 'processor time on all cores, each',
      value: at('processorMs', last) / total,
      unit: 'ms',
    },
    { name: 'limit: durable writes, each', value: at('writesMs', last) / total, unit: 'ms' },
    { name: 'limit: signature check, each', value: at('checksMs', last) / total, unit: 'ms' },
    {
      name: 'exponent of total time by entries',
      value: exponentOf(sizes.map((size, index) => [size, at('nodeMs', index)])),
      unit: '',
      limit: exponentOf(sizes.map((size, index) => [size, limitAt(index)])),
      valueMax: EXPONENT_MAX,
    },
  ];
};

export const merge: Bench = {
  summary:
    'valid entries merged in batches into a real store; full takes 100 000, million 1 000 000',
  async run({ full, million }) {
    const [total, repetitions] = million ? [1_000_000, 1] : full ? [100_000, 3] : [10_000, 5];
    const sizes = SIZES.filter((size) => size <= total);
    const cooperative = foundCooperative(1 + AUTHORS);
    await mergeOnce(cooperative, SIZES[1]!); // This run warms up the compiler.
    const runs: Spent[] = [];
    for (let count = 0; count < repetitions; count++)
      runs.push(await mergeOnce(cooperative, total));
    return {
      name: 'merge',
      about: [
        `${total} entries by ${AUTHORS} authors, in batches of ${BATCH_MAX}, a durable commit each; ${million ? 'one run' : `medians of ${repetitions} runs`}`,
        `imported() of a node as "start" runs it: shape, id, signature, links, verdict, balances, store, acknowledged.json; cores: ${availableParallelism()}`,
        'limit, after each batch: one check of each signature on one core, and the same writes in a bare store and file',
      ],
      figures: figuresOf(runs, sizes),
    };
  },
};
