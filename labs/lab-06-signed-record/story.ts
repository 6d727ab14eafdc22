/**
 * The scenario that `graft` plays for lab 06 (signed record), with the learner's code in real nodes. cleo forges a
 * record of dora, and then poses as ann with signatures that ann has really made.
 *
 * All three nodes run the learner's layer, because a Hello convinces only nodes that build the same message. They use
 * WebTransport, where only the Hello proves who has dialled. QUIC would stop cleo before the learner's code is called.
 */
import chalk from 'chalk';
import type { Place } from '#checkpoint';
import type { Hello } from '#contracts/messages.ts';
import type { Draft } from '#contracts/records.ts';
import { agree, pad } from '#reference/commands/local-cluster.ts';
import type { Actor } from '#reference/commands/node-process.ts';
import { readIdentity } from '#reference/daemon/home/key-and-genesis.ts';
import { createChain, offer, payment } from '../harness/graft/entries.ts';
import { connecting, LayerFault, starting, type Cast, type Story } from '../harness/graft/story.ts';
import { askTap, waitForTap } from '../harness/graft/tap.ts';
import { newNonce, withVisitor, type Visitor } from '../harness/graft/visitor.ts';
import { sealed } from './people.ts';
import { createTap, type Report } from './tap.ts';

const OPEN: Place = { file: 'record.ts', symbol: 'open' };
const HELLO_TEXT: Place = { file: 'hello.ts', symbol: 'helloText' };

const forging = async (cast: Cast): Promise<void> => {
  const { yours, say } = cast;
  const [cleo, dora] = cast.absent as [Actor, Actor];
  const isAccepted = async (deed: string, record: object): Promise<boolean> => {
    say(chalk.bold(`${pad('cleo')} ${deed}`));
    const { taken, reasons } = await offer(yours, record);
    say(`${pad('yours')} ${taken > 0 ? 'accepts it' : `refuses it: ${reasons.join(', ').replaceAll('record_', '')}`}`);
    return taken > 0;
  };
  const genuine = (await createChain(cast, dora))({ accounts: payment(dora, cleo, 1) });
  const { id, signature, ...content } = genuine;
  const forged = { ...content, body: { accounts: payment(dora, cleo, 50) } } as Draft;
  const { signer } = await readIdentity(cleo.home);
  const saw = 'your node accepts a forgery: dora pays 50 h, and has signed for 1 h';
  if (await isAccepted("changes dora's payment from 1 h to 50 h", { ...forged, id, signature })) {
    throw new LayerFault(saw, 'id_mismatch, because the id is not the hash of this content', OPEN);
  }
  if (await isAccepted('computes the new id, and signs it with her own key', sealed(forged, signer))) {
    throw new LayerFault(saw, 'signature_invalid, because the author has not signed this id', OPEN);
  }
  if (!(await isAccepted('passes on the record as dora signed it', genuine))) {
    throw new LayerFault('your node refuses a genuine record of dora', 'accepted, whatever records came before', OPEN);
  }
};

/** A Hello of ann, and her signature. */
interface Recording {
  readonly hello: Hello;
  readonly signature: string;
}

const posing = async ({ yours, ann, say }: Cast, cleo: Visitor): Promise<void> => {
  /** cleo sends ann a Hello with the DID of the learner's node. ann signs before she finds out that this is a lie. */
  const recordAnn = async (nonce: string): Promise<Recording> => {
    const { link, send, receive } = await cleo.dial(ann);
    const hello = await receive('hello');
    send({ ...hello, did: yours.did, nonce });
    const { signature } = await receive('hello-proof');
    link.close();
    return { hello, signature };
  };
  /**
   * cleo poses as ann to the learner's node, with the Hello and signature that `answer` gives for that node's nonce.
   */
  const isBelieved = async (
    deed: string,
    answer: (nonce: string) => Recording | Promise<Recording>,
  ): Promise<boolean> => {
    say(chalk.bold(`${pad('cleo')} ${deed}`));
    const { link, send, receive } = await cleo.dial(yours);
    const { nonce } = await receive('hello');
    const { hello, signature } = await answer(nonce);
    send(hello);
    send({ type: 'hello-proof', nonce, signature });
    const verdicts = await waitForTap<Report>(yours, 'your node to verify the Hello', (report) => link.binding in report);
    const isConvinced = verdicts[link.binding]!;
    say(`${pad('yours')} ${isConvinced ? 'believes that cleo is ann' : 'refuses the Hello'}`);
    return isConvinced;
  };

  const old = await recordAnn(newNonce());
  if (await isBelieved('has recorded a signed Hello of ann, and replays it to your node', () => old)) {
    const saw = 'a replay attack succeeds: an old signature of ann convinces your node';
    throw new LayerFault(saw, 'a refusal, because ann signed before your node chose its challenge', HELLO_TEXT);
  }
  if (await isBelieved("passes the nonce of your node to ann, and ann's signature back", recordAnn)) {
    const saw = 'a man in the middle succeeds: a relayed signature of ann convinces your node';
    throw new LayerFault(saw, 'a refusal, because ann signed on another connection', HELLO_TEXT);
  }
};

/** The code that refuses cleo must accept the real ann. */
const authenticating = async (cast: Cast): Promise<void> => {
  const countRefusals = async (): Promise<number> =>
    Object.values(await askTap<Report>(cast.yours)).filter((isConvinced) => !isConvinced).length;
  const before = await countRefusals();
  await connecting(cast).catch(async (error: unknown) => {
    if ((await countRefusals()) === before) throw error;
    throw new LayerFault('your node refuses the Hello of an honest peer', 'both ends build the same message', HELLO_TEXT);
  });
};

export const story: Story = {
  everywhere: true,
  absent: ['cleo', 'dora'],
  quiet: true,
  transport: 'webtransport',
  createTap,
  async tell(cast) {
    await starting(cast);
    await forging(cast);
    await withVisitor(cast, (cleo) => posing(cast, cleo));
    await authenticating(cast);
    await agree(cast, { cleo: '+1.00', dora: '-1.00', sum: '0.00' });
  },
};
