/**
 * The scenario that `graft` plays for lab 04 (trust gate), with the learner's code in a real node. Zoe, a stranger,
 * floods that node, and ben's payment must still get through.
 */
import chalk from 'chalk';
import type { Place } from '#checkpoint';
import type { RecordId } from '#contracts/identifiers.ts';
import { RATES } from '#given/lab-04-trust-gate';
import { agree, pad, pay } from '#reference/commands/local-cluster.ts';
import { counted } from '#reference/terminal/text.ts';
import { LEDGER_TOPIC } from '../harness/graft/entries.ts';
import { connecting, LayerFault, starting, type Cast, type Story } from '../harness/graft/story.ts';
import { askTap, waitForTap } from '../harness/graft/tap.ts';
import { withVisitor, type Visitor } from '../harness/graft/visitor.ts';
import { createTap, type Count, type Report } from './tap.ts';

const CLASS_OF: Place = { file: 'trust.ts', symbol: 'classOf' };
const CREATE_LIMITER: Place = { file: 'trust.ts', symbol: 'createLimiter' };

const WAVE_MESSAGES = 500;
/** This pause is long enough to fill every bucket. */
const LONG_PAUSE_MS = 5_000;
/** This pause refills one and a half tokens, so the result does not depend on rounding. */
const SHORT_PAUSE_MS = 150;
const UNKNOWN_ID = '0'.repeat(64) as RecordId;

/** Waits until the limiter has decided on `messages` messages of a peer, then prints and returns the counts. */
const decided = async ({ yours, say }: Cast, name: string, did: string, messages: number): Promise<Count> => {
  const isComplete = ({ [did]: count }: Report): boolean =>
    count !== undefined && count.admitted + count.dropped >= messages;
  const count = (await waitForTap(yours, `the messages of ${name} to reach your gate`, isComplete))[did]!;
  say(`${pad('yours')} admits ${count.admitted} and drops ${count.dropped}: ${name}'s trust class is ${count.trust}`);
  return count;
};

const checkWave = ({ trust, admitted }: Count, pauseMs: number): void => {
  if (trust !== 'Isolated') {
    throw new LayerFault(`nobody trusts Zoe, and her class is ${trust}`, 'Isolated for a score of 0', CLASS_OF);
  }
  const { burst, perSecond } = RATES.Isolated;
  const tokens = Math.min(burst, Math.floor((perSecond * pauseMs) / 1_000));
  if (admitted === tokens) return;
  throw new LayerFault(
    `your gate admits ${admitted} of Zoe's ${WAVE_MESSAGES} messages`,
    `${tokens}, because her bucket holds ${burst} tokens and refills at ${perSecond} a second`,
    CREATE_LIMITER,
  );
};

const flooding = async (cast: Cast, zoe: Visitor): Promise<void> => {
  const { yours, ben, say } = cast;
  const { send } = await zoe.greet(yours);
  const wave = async (pauseMs: number, deed: string): Promise<void> => {
    await askTap(yours, `step ${pauseMs}`);
    say(chalk.bold(`${pad('Zoe')} ${deed}`));
    for (let sent = 0; sent < WAVE_MESSAGES; sent++) send({ type: 'request', topic: LEDGER_TOPIC, ids: [UNKNOWN_ID] });
    checkWave(await decided(cast, 'Zoe', zoe.did, WAVE_MESSAGES), pauseMs);
  };

  say('your rate limiter gets a fake clock, which stands still in each flood');
  await wave(LONG_PAUSE_MS, `connects with a new key, and sends ${WAVE_MESSAGES} messages`);
  await wave(SHORT_PAUSE_MS, `sends ${WAVE_MESSAGES} more, ${SHORT_PAUSE_MS} ms later by that clock`);
  await wave(LONG_PAUSE_MS, `waits for ${LONG_PAUSE_MS / 1_000} s, and sends ${WAVE_MESSAGES} more`);
  await pay({ ...cast, say: (line) => say(chalk.bold(`${line}, at the same moment`)) }, ben, yours, '4');
  const { trust, admitted, dropped } = await decided(cast, 'ben', ben.did, 1);
  if (admitted === 0) {
    const saw = `in Zoe's flood, your gate drops ${counted(dropped, 'message', 'messages')} of ben, and admits none`;
    throw new LayerFault(saw, 'ben gets through, because each peer has its own token bucket', CREATE_LIMITER);
  }
  if (trust === 'Isolated') {
    throw new LayerFault('ben is a member, and his class is Isolated, like that of Zoe', 'Partner for his score', CLASS_OF);
  }
  await askTap(yours, 'run');
};

export const story: Story = {
  quiet: true,
  createTap,
  async tell(cast) {
    await starting(cast);
    await connecting(cast);
    await withVisitor(cast, (zoe) => flooding(cast, zoe));
    await agree(cast, { yours: '+4.00', ben: '-4.00', sum: '0.00' });
  },
};
