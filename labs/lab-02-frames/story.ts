/**
 * The scenario for the graft of lab 02 (frames), which runs the learner's code in a real node, `yours`. dora sends
 * frames to that node in chunks that end at awkward places.
 *
 * She sends a chunk only when the one before has reached the decoder, so the transport cannot join two of them. The
 * adapter compares each result of `push` with the reference's, and stops the node at the first difference.
 */
import chalk from 'chalk';
import type { Json } from '#contracts/identifiers.ts';
import { agree, pad } from '#reference/commands/local-cluster.ts';
import { within } from '#reference/commands/node-process.ts';
import { LENGTH_BYTES } from '#reference/layers/frames/decoder.ts';
import { counted } from '#reference/terminal/text.ts';
import { createChain, LEDGER_TOPIC, payment } from '../harness/graft/entries.ts';
import { connecting, starting, type Cast, type Story } from '../harness/graft/story.ts';
import { askTap, EVENT_MS_MAX, waitForTap } from '../harness/graft/tap.ts';
import { frameOf, newNonce, withVisitor, type Connection } from '../harness/graft/visitor.ts';
import { createTap, type Report } from './tap.ts';

const PINGS = 3;

const newPing = (): Uint8Array => frameOf({ type: 'ping', nonce: newNonce() });

/** Sends one chunk, and prints how many bodies the learner's `push` returned for it. */
const sendChunk = async ({ yours, say }: Cast, { link }: Connection, chunk: Uint8Array): Promise<void> => {
  const before = (await askTap<Report>(yours)).length;
  const hasArrived = (all: Report): boolean =>
    all.slice(before).reduce((sum, { bytes }) => sum + bytes, 0) >= chunk.length;
  link.send(chunk);
  const pushes = await waitForTap(yours, 'the chunk to reach your decoder', hasArrived);
  for (const { bytes, bodies } of pushes.slice(before)) {
    say(
      `${pad('yours')} push() gets ${counted(bytes, 'byte', 'bytes')}, and returns ${counted(bodies, 'body', 'bodies')}`,
    );
  }
};

const cutting = async (cast: Cast, connection: Connection): Promise<void> => {
  const { yours, say } = cast;
  const dora = cast.absent[0]!;
  const sendCut = async (frame: Uint8Array, at: number): Promise<void> => {
    await sendChunk(cast, connection, frame.subarray(0, at));
    await sendChunk(cast, connection, frame.subarray(at));
  };

  say(chalk.bold(`${pad('dora')} sends ${PINGS} frames in one chunk`));
  await sendChunk(cast, connection, Buffer.concat(Array.from({ length: PINGS }, newPing)));

  say(chalk.bold(`${pad('dora')} splits a frame inside its length prefix`));
  await sendCut(newPing(), LENGTH_BYTES / 2);

  say(chalk.bold(`${pad('dora')} pays 2 h for "café", split between the two bytes of é`));
  const sign = await createChain(cast, dora);
  const record = sign({ accounts: payment(dora, yours, 2), memo: 'café' }) as unknown as Json;
  const frame = frameOf({ type: 'announce', topic: LEDGER_TOPIC, records: [record], ids: [] });
  await sendCut(frame, Buffer.from(frame).indexOf('é') + 1);
  const { memo } = await within("your node to store dora's payment", EVENT_MS_MAX, async () =>
    (await yours.ask('ledger.history', { account: 'dora' })).entries.at(0),
  );
  say(`${pad('yours')} stores a payment for "${memo}"`);
};

export const story: Story = {
  absent: ['dora'],
  quiet: true,
  createTap,
  async tell(cast) {
    await starting(cast);
    await withVisitor(cast, async ({ greet }) => cutting(cast, await greet(cast.yours)));
    await connecting(cast);
    await agree(cast, { yours: '+2.00', dora: '-2.00', sum: '0.00' });
  },
};
