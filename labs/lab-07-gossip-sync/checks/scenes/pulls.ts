/**
 * The scenes (runs with scripted peers) of check 07.7 of lab 07 (gossip sync). They test when a node sends digests, and
 * which answers to a pull it accepts.
 */
import { endOf } from '#labs/harness/gossip-world/recording.ts';
import { noListenerLeftOut } from './listeners.ts';
import {
  announces,
  counts,
  sentByBen,
  stores,
  storesWhatCame,
  type Expectation,
  type Scene,
} from './scene.ts';

const DIGEST_GAP_MS_MAX = 120_000;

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
    const event = run.events.findIndex(({ atMs }) => atMs > times[index]! + DIGEST_GAP_MS_MAX);
    return {
      about: { node: 'ben', ...(event >= 0 && { event }) },
      diagnosis: 'digests-too-rare',
      headline: 'More than two minutes pass without a digest from ben to his only listener',
      saw: `no digest between t=${from} s and t=${to} s; the timer \`digest\` ${timeouts.length > 0 ? 'ran out' : 'never ran out'} in that time`,
      expected: 'a digest at least every 120 s',
    };
  };

/** ben stores only these entries, and has counted an unsolicited answer. */
const ignoresTheAnswer =
  (...entries: readonly string[]): Expectation =>
  (run) =>
    sentByBen(run, 'pull-request').length === 0
      ? undefined
      : (stores(entries)(run) ?? counts('response_unsolicited')(run));

/**
 * Expects ben to get mallory#1b besides these entries. Its id is enough, because 07.6 tests what he does with an id.
 */
const findsFork =
  (...entries: readonly string[]): Expectation =>
  (run) =>
    run.events.some(
      (event) =>
        event.on === 'say' && event.fate === 'arrives' && event.said.ids.includes('mallory#1b'),
    )
      ? undefined
      : stores([...entries, 'mallory#1b'])(run);

export const pullScenes: readonly Scene[] = [
  {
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
    input:
      'cleo listens and answers nothing. ben writes, has a pull open, and cleo#2 waits. Every 7 s for 126 s, dora joins, sends a digest and leaves',
    world: { settings: { requestRetryMs: 30_000 } },
    play({ world, peer, chain }) {
      const [cleo, dora] = [peer('cleo').join(), peer('dora')];
      world.play('write ben');
      cleo.digest(2);
      cleo.announce(chain('cleo', 2)[1]!);
      for (let count = 0; count < 18; count++) {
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
  {
    input:
      'ben stores mallory#1. Her digest has the same version vector and another fingerprint: a fork',
    play({ world, peer, chain }) {
      world.import('ben', chain('mallory', 1));
      peer('mallory').join().digest(1);
      world.play('wait 30');
    },
    expects(run) {
      const shortfall = announces('mallory#1')(run);
      return shortfall && { ...shortfall, symbol: 'compare' };
    },
    because:
      'version vectors do not show a fork, so the peer needs the `offer` of `reconciliation.compare`',
    symbol: 'compare',
  },
  {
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
    expects: findsFork('mallory#1', 'mallory#2'),
    because:
      'a fork changes the fingerprint of a digest and not its vector; the peer then needs the `offer`',
    symbol: 'compare',
  },
  noListenerLeftOut,
  {
    remark: ['unsolicited-answer', 'pulled mishandles an answer with an unknown nonce'],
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
    remark: ['unsolicited-answer', 'pulled mishandles an answer of a peer that was not asked'],
    input: 'ben pulls from cleo. dora, whom he has not asked, answers with the same nonce',
    play({ peer, chain }) {
      peer('dora').join().serve(peer('cleo').join().digest(1), chain('cleo', 1));
    },
    expects: ignoresTheAnswer(),
    because: 'a pull is open only for the peer to which it was sent',
    symbol: 'pulled',
  },
  {
    remark: ['unsolicited-answer', 'pulled mishandles a second answer after the last piece'],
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
    remark: ['unsolicited-answer', 'pulled mishandles an old answer during the next pull'],
    input:
      'cleo answers a pull of ben with cleo#1 and `done`. He pulls again, and she sends cleo#2 under the first nonce',
    play({ peer, chain }) {
      const cleo = peer('cleo').join();
      const pull = cleo.digest(1);
      cleo.serve(pull, chain('cleo', 1));
      cleo.digest(2);
      cleo.serve(pull, chain('cleo', 2).slice(1));
    },
    expects: ignoresTheAnswer('cleo#1'),
    because: 'with a new nonce for each pull, a node can tell a replayed answer from a new one',
    symbol: 'pull',
  },
  {
    remark: ['unsolicited-answer', 'pulled mishandles an answer of a peer that had left'],
    input: 'ben pulls from cleo. She leaves, joins again, and answers',
    play({ peer, chain }) {
      const cleo = peer('cleo').join();
      const pull = cleo.digest(1);
      cleo.leave();
      cleo.join().serve(pull, chain('cleo', 1));
    },
    expects: ignoresTheAnswer(),
    because: 'a pull that outlives its connection takes up memory for ever',
    symbol: 'left',
  },
  {
    remark: ['answer-dropped', 'pulled drops an answer when two peers were asked'],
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
    because: 'a pull to one peer stays open, whatever happens with other peers',
    symbol: 'pull',
  },
  {
    remark: ['answer-dropped', 'pulled drops an answer after another peer has left'],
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
];
