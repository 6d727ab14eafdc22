/**
 * The scenes (runs with scripted peers) of check 07.10 of lab 07 (gossip sync). They test which peers get an answer,
 * how long an answer is, and catching up over several answers.
 */
import { asJson } from '#contracts/records.ts';
import { hasCome } from '#labs/harness/gossip-world/arrival.ts';
import { listText } from '#labs/harness/gossip-world/describe-event.ts';
import { TOPIC } from '#labs/harness/gossip-world/entries.ts';
import { NO_DIGEST } from '../schedules.ts';
import { LONG, numbered } from './peers.ts';
import { sentByBen, stores, storesWhatCame, type Scene } from './scene.ts';

/** Two entries of a scene fit into this size, and three do not. */
const SHORT_BYTES = 1_100;

/** ben stores cleo#1 to cleo#5, and cleo pulls a range. `sent` is the right answer. */
const serving = (
  from: number,
  to: number,
  maxBytes: number,
  sent: readonly string[],
  truncated: boolean,
): Scene => ({
  input: `ben stores cleo#1 to cleo#5. cleo pulls ${from}..${to} with maxBytes ${maxBytes}`,
  play({ world, peer, chain }) {
    world.import('ben', chain('cleo', 5));
    peer('cleo').join().pull(from, to, maxBytes);
  },
  expects(run) {
    const lastPull = run.events.findLastIndex(({ on }) => on === 'hear');
    const since = { ...run, events: run.events.slice(lastPull) };
    const pieces = sentByBen(since, 'pull-response').map(({ said }) => said);
    const textOf = (entries: readonly string[], isTruncated: unknown, done: unknown): string =>
      `records: ${listText(entries)}; truncated: ${String(isTruncated)}; done: ${String(done)}`;
    const entries = pieces.flatMap((piece) => piece.entries);
    const last = pieces.at(-1);
    // A node may send less than the peer allows, and then says that there is more.
    const isShorter = entries.length > 0 && entries.length < sent.length;
    const expected = textOf(
      isShorter ? sent.slice(0, entries.length) : sent,
      truncated || isShorter,
      true,
    );
    const saw = last ? textOf(entries, last.truncated, last.done) : 'no pull-response';
    return saw === expected
      ? undefined
      : {
          diagnosis: 'serves-something-else',
          headline: 'ben does not answer the pull as it was asked',
          saw,
          expected,
        };
  },
  because:
    'every pull gets one answer, within the `maxBytes` of the request; `truncated` says whether there is more',
  symbol: 'serve',
});

export const lateScenes: readonly Scene[] = [
  serving(2, 4, 10_000, ['cleo#2', 'cleo#3', 'cleo#4'], false),
  serving(1, 5, SHORT_BYTES, ['cleo#1', 'cleo#2'], true),
  serving(6, 7, 10_000, [], false),
  {
    ...serving(1, 5, SHORT_BYTES, ['cleo#1', 'cleo#2'], true),
    input: `ben stores cleo#1 to cleo#5. cleo pulls 1..5 with maxBytes 10000, and again with ${SHORT_BYTES}`,
    play({ world, peer, chain }) {
      world.import('ben', chain('cleo', 5));
      const cleo = peer('cleo').join();
      for (const maxBytes of [10_000, SHORT_BYTES]) cleo.pull(1, 5, maxBytes);
    },
  },
  {
    input: `settings.pullBytesMax is ${SHORT_BYTES}. cleo sends ben the digest {cleo 5}, and as much as he allows`,
    world: { settings: { ...NO_DIGEST, pullBytesMax: SHORT_BYTES } },
    play({ peer, chain }) {
      const cleo = peer('cleo').join();
      const pull = cleo.digest(5);
      cleo.serve(pull, chain('cleo', (pull?.maxBytes ?? 0) > SHORT_BYTES ? 5 : 1));
    },
    expects: (run) =>
      hasCome(run, 'ben', 'cleo#5')
        ? {
            diagnosis: 'pulls-too-much',
            headline: 'ben allows a longer answer than his settings do',
            saw: `a pull-request with maxBytes above ${SHORT_BYTES}`,
            expected: `maxBytes of at most ${SHORT_BYTES}`,
          }
        : undefined,
    because: 'one answer has at most `settings.pullBytesMax` bytes',
    symbol: 'pull',
  },
  {
    input:
      'ben pulls from cleo. Her answer comes in three pieces with one nonce: cleo#1, nothing, cleo#2 and `done`',
    play({ peer, chain }) {
      const cleo = peer('cleo').join();
      const pull = cleo.digest(2);
      const isForBoth = pull?.ranges.some(({ from, to }) => from === 1 && to > 1);
      if (!pull || !isForBoth || pull.maxBytes < SHORT_BYTES) return;
      const [first, second] = chain('cleo', 2);
      cleo.serve(pull, [first!], false);
      cleo.serve(pull, [], false);
      cleo.serve(pull, [second!]);
    },
    expects: storesWhatCame,
    because: 'a pull stays open, with its nonce, until the piece that is `done`',
    symbol: 'pulled',
  },
  {
    input:
      'ben stores cleo#1. cleo, who has never joined, sends him a request and a pull-request for it',
    play({ world, peer, chain }) {
      world.import('ben', chain('cleo', 1));
      const cleo = peer('cleo');
      cleo.request(chain('cleo', 1));
      cleo.pull(1, 1, 10_000);
    },
    expects(run) {
      const unanswered = ['response', 'pull-response'].filter(
        (type) => sentByBen(run, type).length === 0,
      );
      if (unanswered.length === 0) return undefined;
      return {
        diagnosis: 'deaf-to-strangers',
        headline: 'ben does not answer a peer that is no listener',
        saw: `no ${unanswered.join(' and no ')}`,
        expected: 'a response and a pull-response',
        ...(unanswered.length === 1 && {
          symbol: unanswered[0] === 'response' ? 'answer' : 'serve',
        }),
      };
    },
    because:
      'listeners are the peers that want pushes and digests; any peer may ask, and gets an answer',
    symbol: 'receive',
  },
  {
    remark: ['digest-of-stranger', 'compare ignores the digest of a peer that has not joined'],
    input: 'cleo, who has never joined, sends ben the digest {cleo 1}, and answers his pulls',
    play({ world, peer, chain }) {
      const cleo = peer('cleo');
      world.answerAs('cleo', (message) => {
        if (message.type === 'pull-request') cleo.serve(message, chain('cleo', 1));
        return undefined;
      });
      cleo.digest(1);
      world.play('wait 30');
    },
    expects: stores(['cleo#1']),
    because: 'a node that is behind can pull from any peer',
    symbol: 'compare',
  },
  {
    input: `cleo announces cleo#1 to cleo#${LONG} in one message`,
    play: ({ peer, chain }) =>
      peer('cleo')
        .join()
        .announce(...chain('cleo', LONG)),
    expects: stores(numbered('cleo', LONG)),
    because: 'a message is limited by its bytes, and not by the number of its entries',
    symbol: 'take',
  },
  {
    remark: ['many-answers', `pulled stops early if a difference takes ${LONG} answers`],
    input: `settings.pullBytesMax is ${SHORT_BYTES}. cleo sends ben the digest {cleo ${LONG}}, and answers each pull that keeps this limit with one entry`,
    world: { settings: { ...NO_DIGEST, pullBytesMax: SHORT_BYTES } },
    play({ world, peer, chain }) {
      const all = chain('cleo', LONG);
      const cleo = peer('cleo').join((message) => {
        if (message.type !== 'pull-request' || message.maxBytes > SHORT_BYTES) return undefined;
        const { nonce, ranges } = message;
        const from = ranges[0]?.from ?? 0;
        const records = all.slice(from - 1, from).map(asJson);
        return {
          type: 'pull-response',
          topic: TOPIC,
          nonce,
          records,
          truncated: from < LONG,
          done: true,
        };
      });
      cleo.digest(LONG);
      world.play('wait 300');
    },
    expects: stores(numbered('cleo', LONG)),
    because:
      'a node pulls again, with the same `maxBytes`, as long as each answer brings a new entry',
    symbol: 'pulled',
  },
];
