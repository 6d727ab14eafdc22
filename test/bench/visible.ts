/**
 * `visible`: how long from `pay` on one node until the other has it on its disk and tells its watchers.
 *
 * Two nodes as `start` runs them, in one process: one clock, and nothing to gain from a second process, because each
 * step waits for the one before. The limit does what no node can leave out, between two payments: the frame of the
 * payment there and back, the same four durable writes (`mirror.ts`), one signature, and one check of it.
 */
import type { Did, Json } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Link } from '#contracts/transport.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import type { Node } from '#contracts/node.ts';
import { encodeDid } from '#reference/layers/records/did.ts';
import { createQuicTransport } from '#reference/host/transport/quic/quic.ts';
import { ANNOUNCE_WINDOW_MS } from '#reference/node/peers/announce-batcher.ts';
import { CURRENCY, TOPIC, foundCooperative, type Cooperative } from '#test/support/cooperative.ts';
import { median, quantile, timed, timedAsync } from './measure.ts';
import { openMirror, type Mirror } from './mirror.ts';
import type { Bench, Figure } from './report.ts';
import { makeHome, startNode } from './running-node.ts';
import { withFolder } from '#test/support/rig.ts';

/** A node is up for days: what it does is compiled by then. */
const WARM_UP = 500;
const PAYMENTS = 500;

/**
 * The pause before each payment and before measuring its limit. Payments are measured one at a time, so no announcement
 * may wait for a batch.
 */
const PAUSE_MS = ANNOUNCE_WINDOW_MS;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

const transportOf = (seed: Uint8Array) => createQuicTransport({ seed, didOf: encodeDid });

/** Resolves with the next record that this node tells of. */
const nextDelivery = (node: Node): Promise<SignedRecord> =>
  new Promise((resolve) => {
    const cancel = node.watch((event) => {
      if (event.event !== 'delivered') return;
      cancel();
      resolve(event.record);
    });
  });

const connected = (node: Node): Promise<void> =>
  new Promise((resolve) => {
    node.watch(({ event }) => void (event === 'connected' && resolve()));
  });

/** A link to a listener that says back what it hears. */
const openEcho = async ({ members }: Cooperative) => {
  const [near, far] = members.slice(2).map(({ seed }) => transportOf(seed));
  const accept = (link: Link): void =>
    link.open({
      received: (bytes) => void link.send(bytes),
      drained: () => undefined,
      closed: () => undefined,
    });
  const { address } = await far!.listen('127.0.0.1:0', accept);
  const link = await new Promise<Link>((resolve, reject) => {
    near!.dial(address, members[3]!.signer.did, (result) =>
      result.status === 'open' ? resolve(result.link) : reject(new Error(result.reason)),
    );
  });
  let heardBytes = 0;
  let answered: (() => void) | undefined;
  let bytesWanted = 0;
  link.open({
    received(bytes) {
      heardBytes += bytes.length;
      if (heardBytes >= bytesWanted) answered?.();
    },
    drained: () => undefined,
    closed: () => undefined,
  });
  return {
    roundTrip: (frame: Uint8Array): Promise<void> =>
      new Promise((resolve) => {
        heardBytes = 0;
        bytesWanted = frame.length;
        answered = resolve;
        link.send(frame);
      }),
    close: () => Promise.all([near!.close(), far!.close()]),
  };
};

/** Two nodes, linked and subscribed. Each has its mirror. */
const startNodes = async (cooperative: Cooperative, folder: string, mirrors: readonly Mirror[]) => {
  const [payer, payee] = await Promise.all(
    mirrors.map(async ({ wrapStore }, member) => {
      const home = await makeHome(cooperative, member, `${folder}/node-${member}`);
      return startNode(home, { wrapStore });
    }),
  );
  const linked = Promise.all([connected(payer!.node), connected(payee!.node)]);
  payer!.node.meet({ address: payee!.address, did: payee!.node.did });
  await linked;
  return { payer: payer!, payee: payee! };
};

/** Milliseconds of the parts of the limit. */
interface Parts {
  readonly roundTripMs: number;
  readonly commitsMs: number;
  readonly signaturesMs: number;
}

const figuresOf = (seen: readonly number[], parts: readonly Parts[]): Figure[] => {
  const limits = parts.map(
    ({ roundTripMs, commitsMs, signaturesMs }) => roundTripMs + commitsMs + signaturesMs,
  );
  const partOf = (name: keyof Parts): number => median(parts.map((each) => each[name]));
  return [
    {
      name: 'visible, median',
      value: median(seen),
      unit: 'ms',
      limit: median(limits),
      timesMax: 1.3,
    },
    {
      name: 'visible, 10th percentile',
      value: quantile(seen, 0.1),
      unit: 'ms',
      limit: quantile(limits, 0.1),
    },
    {
      name: 'visible, 99th percentile',
      value: quantile(seen, 0.99),
      unit: 'ms',
      limit: quantile(limits, 0.99),
    },
    { name: 'limit: round trip', value: partOf('roundTripMs'), unit: 'ms' },
    { name: 'limit: four durable writes', value: partOf('commitsMs'), unit: 'ms' },
    { name: 'limit: sign and verify', value: partOf('signaturesMs'), unit: 'ms' },
  ];
};

const measure = async (folder: string) => {
  const cooperative = foundCooperative(4);
  const { content, records, members } = cooperative;
  const frames = referenceLayers.frames({ content });
  const mirrors = await Promise.all([0, 1].map((side) => openMirror(`${folder}/bare-${side}`)));
  const { payer, payee } = await startNodes(cooperative, folder, mirrors);
  const echo = await openEcho(cooperative);
  const to: Did = members[1]!.signer.did;

  const payAndSee = async (): Promise<{ tookMs: number; record: SignedRecord }> => {
    const seen = nextDelivery(payee.node);
    const beganAt = performance.now();
    const outcome = payer.node.pay({ currency: CURRENCY, to, amount: 100n });
    const record = await seen;
    const tookMs = performance.now() - beganAt;
    if (!(await outcome).ok) throw new Error('a payment was refused');
    return { tookMs, record };
  };

  const limitOf = async (record: SignedRecord): Promise<Parts> => {
    const claims = [record as unknown as Json];
    const frame = frames.encode({ type: 'announce', topic: TOPIC, records: claims, ids: [] });
    const message = new TextEncoder().encode(`icn/v1/record:${record.id}`);
    const { signer } = members[0]!;
    return {
      roundTripMs: await timedAsync(() => echo.roundTrip(frame)),
      commitsMs: await timedAsync(async () => {
        for (const mirror of mirrors) await mirror.repeat();
      }),
      signaturesMs: timed(() => records.verify(signer.did, message, signer.sign(message))),
    };
  };

  const seen: number[] = [];
  const parts: Parts[] = [];
  for (let payment = -WARM_UP; payment < PAYMENTS; payment++) {
    await pause(PAUSE_MS);
    const { tookMs, record } = await payAndSee();
    await pause(PAUSE_MS);
    const limit = await limitOf(record);
    if (payment < 0) continue;
    seen.push(tookMs);
    parts.push(limit);
  }
  await echo.close();
  await Promise.all([payer.stop(), payee.stop(), ...mirrors.map((mirror) => mirror.close())]);
  return { seen, parts };
};

export const visible: Bench = {
  summary: 'an entry paid on one node and durable on the other, over QUIC on loopback',
  async run() {
    const { seen, parts } = await withFolder(measure);
    return {
      name: 'visible',
      about: [
        `from pay() on one node until the other has it durably and says so; ${PAYMENTS} payments, ${2 * PAUSE_MS} ms apart`,
        'two nodes as "start" runs them, in one process; each writes its store, and then acknowledged.json',
        'limit, between two payments: the same frame there and back over such a link, the same writes',
        'durably in bare stores and files, one signature and one check of it',
        'where others use the machine, the 10th percentile is what they disturb least',
      ],
      figures: figuresOf(seen, parts),
    };
  },
};
