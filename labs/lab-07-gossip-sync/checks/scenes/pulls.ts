/** The scenes of 07.7 and 07.10: when digests are sent, what a pull asks for, and which answers count. */
import { listText } from '#labs/harness/gossip-world/describe-event.ts';
import { hasCome } from '#labs/harness/gossip-world/arrival.ts';
import { endOf } from '#labs/harness/gossip-world/recording.ts';
import { namedIn } from '#labs/harness/gossip-world/run.ts';
import { asJson } from '#contracts/records.ts';
import { TOPIC } from '#labs/harness/gossip-world/entries.ts';
import { NO_DIGEST } from '../schedules.ts';
import { noListenerLeftOut } from './listeners.ts';
import { LONG, numbered } from './peers.ts';
import { counts, sentByBen, stores, type Expectation, type Scene } from './scene.ts';

const DIGEST_GAP_MS_MAX = 120_000;
/** Two entries of a scene fit into this size, and three do not. */
const SHORT_BYTES = 1_100;

/** From `beginMs` to the end of the run, ben sends cleo a digest at least every two minutes. */
const keepsSendingDigests =
  (beginMs: number): Expectation =>
  (run) => {
    const sent = sentByBen(run, 'digest').flatMap(({ atMs, to }) => (to === 'cleo' ? [atMs] : []));
    const times = [beginMs, ...sent.filter((atMs) => atMs > beginMs), endOf(run)];
    const index = times.findIndex((atMs, at) => (times[at + 1] ?? 0) - atMs > DIGEST_GAP_MS_MAX);
    if (index < 0) return undefined;
    const [from, to] = times.slice(index).map((atMs) => Math.round(atMs / 1_000));
    const timeouts = run.events.filter(
      (event) =>
        event.on === 'timer' &&
        event.timer === 'digest' &&
        times[index]! < event.atMs &&
        event.atMs < times[index + 1]!,
    );
    return {
      headline: 'More than two minutes pass without a digest from ben to his only listener',
      saw: `no digest between t=${from} s and t=${to} s; the timer \`digest\` ${timeouts.length > 0 ? 'ran out' : 'never ran out'} in that time`,
      expected: 'a digest at least every 120 s',
    };
  };

/** Each node stores every entry that was sent to it. A node that has not pulled was sent nothing. */
const storesWhatCame: Expectation = (run) =>
  run.names
    .map((node) =>
      stores(
        Object.keys(run.written).filter((entry) => hasCome(run, node, entry)),
        node,
      )(run),
    )
    .find((shortfall) => shortfall !== undefined);

/** ben stores only these entries, and has counted an unsolicited answer. */
const ignoresTheAnswer =
  (...entries: readonly string[]): Expectation =>
  (run) =>
    sentByBen(run, 'pull-request').length === 0
      ? undefined
      : (stores(entries)(run) ?? counts('response_unsolicited')(run));

/** ben stores cleo#1 to cleo#5, and cleo pulls a range. `sent` is the right answer. */
const serving = (
  from: number,
  to: number,
  maxBytes: number,
  sent: readonly string[],
  truncated: boolean,
): Scene => ({
  diagnosis: 'serves-something-else',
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
      : { headline: 'ben does not answer the pull as it was asked', saw, expected };
  },
  because:
    'every pull gets one answer, within the `maxBytes` of the request; `truncated` says whether there is more',
  symbol: 'serve',
});

export const pullScenes: readonly Scene[] = [
  {
    diagnosis: 'digests-too-rare',
    input: 'ben has no listener for two hours. Then cleo joins, and ten minutes pass',
    world: { settings: {} },
    play({ world, peer }) {
      for (const step of ['write ben', 'wait 3600', 'wait 3600']) world.play(step);
      peer('cleo').join();
      world.play('wait 600');
    },
    expects: keepsSendingDigests(7_200_000),
    because: 'only a digest reveals a loss that nobody noticed, so the delay has an upper limit',
    symbol: 'elapsed',
  },
  {
    diagnosis: 'digests-postponed',
    input: 'cleo listens, and ben writes an entry every 7 s for 126 s',
    world: { settings: {} },
    play({ world, peer }) {
      peer('cleo').join();
      for (let count = 0; count < 18; count++) {
        world.play('write ben');
        world.play('wait 7');
      }
    },
    expects: keepsSendingDigests(0),
    because:
      'setting the timer `digest` replaces its old time, and new entries must not postpone it for ever',
    symbol: 'announce',
  },
  {
    diagnosis: 'offers-nothing',
    input:
      'ben stores mallory#1. Her digest has the same version vector and another fingerprint: a fork',
    play({ world, peer, chain }) {
      world.import('ben', chain('mallory', 1));
      peer('mallory').join().digest(1);
      world.play('wait 30');
    },
    expects: (run) =>
      sentByBen(run, 'announce').some((send) => namedIn(send).includes('mallory#1'))
        ? undefined
        : {
            headline: 'ben does not offer his branch of a fork',
            saw: 'no announcement',
            expected: 'an announcement with mallory#1 in `ids`',
          },
    because:
      'version vectors do not show a fork, so the peer needs the `offer` of `reconciliation.compare`',
    symbol: 'compare',
  },
  serving(2, 4, 10_000, ['cleo#2', 'cleo#3', 'cleo#4'], false),
  serving(1, 5, SHORT_BYTES, ['cleo#1', 'cleo#2'], true),
  serving(6, 7, 10_000, [], false),
  {
    diagnosis: 'pulls-too-much',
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
            headline: 'ben allows a longer answer than his settings do',
            saw: `a pull-request with maxBytes above ${SHORT_BYTES}`,
            expected: `maxBytes of at most ${SHORT_BYTES}`,
          }
        : undefined,
    because: 'one answer has at most `settings.pullBytesMax` bytes',
    symbol: 'pull',
  },
  {
    diagnosis: 'takes-any-nonce',
    input:
      'ben pulls from cleo. She answers with dora#1 under another nonce, and then with cleo#1 under the right one',
    play({ peer, chain }) {
      const cleo = peer('cleo').join();
      const pull = cleo.digest(1);
      cleo.serve({ nonce: 'A'.repeat(22) }, chain('dora', 1));
      cleo.serve(pull, chain('cleo', 1));
    },
    expects: ignoresTheAnswer('cleo#1'),
    because:
      'an answer with another nonce is counted and changes nothing else: the pull stays open',
    symbol: 'pulled',
  },
  {
    diagnosis: 'takes-from-any-peer',
    input: 'ben pulls from cleo. dora, whom he has not asked, answers with the same nonce',
    play({ peer, chain }) {
      peer('dora').join().serve(peer('cleo').join().digest(1), chain('cleo', 1));
    },
    expects: ignoresTheAnswer(),
    because: 'a pull is open only for the peer to which it was sent',
    symbol: 'pulled',
  },
  {
    diagnosis: 'pull-stays-open',
    input:
      'ben pulls from cleo. She answers with cleo#1 and `done`, and then with cleo#2 under the same nonce',
    play({ peer, chain }) {
      const cleo = peer('cleo').join();
      const pull = cleo.digest(1);
      for (const record of chain('cleo', 2)) cleo.serve(pull, [record]);
    },
    expects: ignoresTheAnswer('cleo#1'),
    because: 'the last piece of an answer closes the pull',
    symbol: 'pulled',
  },
  {
    diagnosis: 'older-pull-stays-open',
    input:
      'cleo sends ben the digests {cleo 1} and {cleo 2}. He pulls after each, and she answers the older pull',
    play({ peer, chain }) {
      const cleo = peer('cleo').join();
      const [older, newer] = [cleo.digest(1), cleo.digest(2)];
      if (newer) cleo.serve(older, chain('cleo', 1));
    },
    expects: stores([]),
    because: 'each pull has a new nonce, and only the newest pull to a peer is open',
    symbol: 'pull',
  },
  {
    diagnosis: 'digests-postponed',
    input:
      'cleo listens and answers nothing. ben stores nothing, has a pull open, and cleo#2 waits. Every 7 s for 210 s, dora joins, sends a digest and leaves',
    world: { settings: { requestRetryMs: 30_000 } },
    play({ world, peer, chain }) {
      const [cleo, dora] = [peer('cleo').join(), peer('dora')];
      cleo.digest(2);
      cleo.announce(chain('cleo', 2)[1]!);
      for (let count = 0; count < 30; count++) {
        dora.join().digest(1);
        dora.leave();
        world.play('wait 7');
      }
    },
    expects: keepsSendingDigests(0),
    because:
      'digests go on whatever else happens, and setting the timer `digest` again replaces its old time',
    symbol: 'elapsed',
  },
  noListenerLeftOut,
  {
    diagnosis: 'fork-not-found',
    input:
      'ann and ben store mallory#1 and mallory#2, and exchange digests. Then ann imports mallory#1b, and her push is lost',
    world: { names: ['ann', 'ben'], settings: {} },
    isLater: true,
    play({ world, chain }) {
      world.import('ann', chain('mallory', 2));
      for (const step of ['wait 120', 'cut ann ben']) world.play(step);
      world.import('ann', [world.note('mallory', { sequence: 1, previous: null, memo: 'fork' })]);
      for (const step of ['wait 2', 'mend ann ben', 'wait 240']) world.play(step);
    },
    expects: stores(['mallory#1', 'mallory#2', 'mallory#1b']),
    because:
      'a fork changes the fingerprint of a digest and not its vector; the peer then needs the `offer`',
    symbol: 'compare',
  },
  {
    ...serving(1, 5, SHORT_BYTES, ['cleo#1', 'cleo#2'], true),
    input: `ben stores cleo#1 to cleo#5. cleo pulls 1..5 with maxBytes 10000, and again with ${SHORT_BYTES}`,
    play({ world, peer, chain }) {
      world.import('ben', chain('cleo', 5));
      const cleo = peer('cleo').join();
      for (const maxBytes of [10_000, SHORT_BYTES]) cleo.pull(1, 5, maxBytes);
    },
  },
];

export const lateScenes: readonly Scene[] = [
  {
    diagnosis: 'drops-later-pieces',
    input:
      'ben pulls from cleo. Her answer comes in three pieces with one nonce: cleo#1, nothing, cleo#2 and `done`',
    play({ peer, chain }) {
      const cleo = peer('cleo').join();
      const pull = cleo.digest(2);
      if (!pull || pull.maxBytes < SHORT_BYTES) return;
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
    diagnosis: 'forgets-other-pulls',
    input: 'cleo and dora each send ben a digest. Then both answer his pulls',
    play({ peer, chain }) {
      const [cleo, dora] = [peer('cleo').join(), peer('dora').join()];
      const pulls = [cleo.digest(1), dora.digest(1)];
      cleo.serve(pulls[0], chain('cleo', 1));
      dora.serve(pulls[1], chain('dora', 1));
    },
    expects(run) {
      const lost = storesWhatCame(run);
      // If the first answer counted, the second pull was open until `pulled` handled that answer.
      return lost && run.end['ben']!.held.includes('cleo#1') ? { ...lost, symbol: 'pulled' } : lost;
    },
    because: 'the newest pull to each peer is open, whatever happens with other peers',
    symbol: 'pull',
  },
  {
    diagnosis: 'left-closes-other-pulls',
    input: 'ben pulls from cleo. dora leaves, and then cleo answers',
    play({ peer, chain }) {
      const [cleo, dora] = [peer('cleo').join(), peer('dora').join()];
      const pull = cleo.digest(1);
      dora.leave();
      cleo.serve(pull, chain('cleo', 1));
    },
    expects: storesWhatCame,
    because: '`left` closes only the pull to the peer that has left',
    symbol: 'left',
  },
  {
    diagnosis: 'answer-not-taken',
    input: 'ann and ben are not connected, and both pull from cleo. Then she answers both',
    world: { names: ['ann', 'ben'], apart: [['ann', 'ben']] },
    play({ peer, chain }) {
      const cleo = [peer('cleo', 'ann'), peer('cleo', 'ben')];
      const pulls = cleo.map((each) => each.join().digest(1));
      for (const [index, each] of cleo.entries()) each.serve(pulls[index], chain('cleo', 1));
    },
    expects: storesWhatCame,
    because: 'each node has its own open pulls',
    symbol: 'pulled',
  },
  {
    diagnosis: 'stopped-halfway',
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
