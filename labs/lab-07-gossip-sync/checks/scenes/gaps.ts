/** The scenes of 07.6 and 07.9: entries that wait, and requests by id. */
import { listText } from '#labs/harness/gossip-world/describe-event.ts';
import { inventedId, TOPIC } from '#labs/harness/gossip-world/entries.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { NO_DIGEST } from '../schedules.ts';
import { numbered, type Peers } from './peers.ts';
import { counts, sentByBen, stores, type Scene } from './scene.ts';

/** Entries whose causal order is not the order of their numbers, the newest first. */
const newestFirst = ({ entry, chain }: Peers): readonly SignedRecord[] => {
  const cleo = chain('cleo', 2);
  const dora = entry('dora', undefined, cleo[1]!);
  const third = entry('cleo', cleo[1], dora);
  return [entry('ann', undefined, third, dora), third, dora, ...cleo.toReversed()];
};
const ALL_FIVE = stores(['cleo#1', 'cleo#2', 'dora#1', 'cleo#3', 'ann#1']);

const STORED = 12;

/** The timer `ask` runs out while nothing is missing, or while nobody listens. A later request is lost. */
const retriesAgain = (isAlone: boolean): Scene => ({
  diagnosis: 'retries-only-once',
  input: `cleo announces cleo#2${isAlone ? ', is away for 30 s, and announces cleo#1. Then' : ' and cleo#1. 30 s later'} she announces cleo#4, and answers nothing`,
  play({ world, peer, chain }) {
    const cleo = peer('cleo').join();
    const [first, second, , fourth] = chain('cleo', 4);
    cleo.announce(second!);
    if (isAlone) cleo.leave();
    else cleo.announce(first!);
    world.play('wait 30');
    if (isAlone) cleo.join().announce(first!);
    cleo.announce(fourth!);
    world.play('wait 60');
  },
  expects: (run) =>
    sentByBen(run, 'request').filter(({ atMs }) => atMs >= 30_000).length > 1
      ? undefined
      : {
          headline: 'After an earlier gap was closed, ben does not ask for cleo#3 again',
          saw: 'at most one request for cleo#3 in 60 s',
          expected: 'a second request',
        },
  because: `the timer \`ask\` has run out while ${isAlone ? 'nobody listened' : 'nothing was missing'}, and the next gap must set it again`,
  symbol: 'askAgain',
});

export const gapScenes: readonly Scene[] = [
  {
    diagnosis: 'batch-out-of-order',
    input: 'cleo announces five entries in one message, each before its parents',
    play: (peers) =>
      peers
        .peer('cleo')
        .join()
        .announce(...newestFirst(peers)),
    expects: ALL_FIVE,
    because: 'the records of a message can have any order, and an entry waits for its parents',
    symbol: 'take',
  },
  {
    diagnosis: 'dropped-while-waiting',
    input:
      'cleo announces five entries one by one, each before its parents, and answers no request',
    play(peers) {
      const cleo = peers.peer('cleo').join();
      for (const record of newestFirst(peers)) cleo.announce(record);
    },
    expects: ALL_FIVE,
    because: 'an entry waits until all its parents are stored, and then enters at once',
    symbol: 'take',
  },
  {
    diagnosis: 'waits-twice',
    input: 'cleo announces cleo#2 twice, and ben lacks cleo#1',
    play({ peer, chain }) {
      const cleo = peer('cleo').join();
      for (let time = 0; time < 2; time++) cleo.announce(chain('cleo', 2)[1]!);
    },
    expects: counts('record_duplicate'),
    because:
      'a copy of a waiting entry is a duplicate too: an entry is here if it is in the log or waits',
    symbol: 'open',
  },
  {
    diagnosis: 'answers-in-part',
    input: `ben stores cleo#1 to cleo#${STORED}, and cleo#${STORED + 2} waits. dora requests all ${STORED + 2} by id, the newest first, twice`,
    play({ peer, chain }) {
      const all = chain('cleo', STORED + 2);
      peer('cleo')
        .join()
        .announce(...all.toSpliced(STORED, 1));
      const dora = peer('dora').join();
      for (let time = 0; time < 2; time++) dora.request(all.toReversed());
    },
    expects(run) {
      const sent = sentByBen(run, 'response').flatMap(({ said }) => said.entries);
      const times = (entry: string): number => sent.filter((each) => each === entry).length;
      const lacking = numbered('cleo', STORED).filter((entry) => times(entry) < 2);
      if (lacking.length === 0) return undefined;
      return {
        headline: `ben was asked twice for ${lacking[0]}, stores it, and ${times(lacking[0]!) === 0 ? 'never sent it' : 'sent it once'}`,
        saw: `left out of an answer: ${listText(lacking)}`,
        expected: `all ${STORED} stored entries, in each answer`,
      };
    },
    because:
      'a peer gets every stored entry that it requests, also again: the first answer may be lost',
    symbol: 'answer',
  },
  {
    diagnosis: 'ignores-announced-ids',
    input: 'the push of ann#1 to ben is lost. Then ann announces it in `ids`, without the record',
    world: { names: ['ann', 'ben'] },
    play({ world, peer, entry }) {
      for (const step of ['lose ann ben', 'write ann', 'wait 2']) world.play(step);
      peer('ann').send({ type: 'announce', topic: TOPIC, records: [], ids: [entry('ann').id] });
      world.play('wait 30');
    },
    expects: stores(['ann#1']),
    because: 'a long entry is announced by id only, and a node that lacks it requests it',
    symbol: 'receive',
  },
  {
    diagnosis: 'asks-for-a-part',
    input:
      'the pushes of ann#1 to ann#3 are lost. Then ann announces all three in `ids`: ann#1, ann#3, ann#2',
    world: { names: ['ann', 'ben'] },
    play({ world, peer, chain }) {
      for (const step of [
        'cut ann ben',
        'write ann',
        'write ann',
        'write ann',
        'wait 2',
        'mend ann ben',
      ])
        world.play(step);
      const [first, second, third] = chain('ann', 3);
      peer('ann').send({
        type: 'announce',
        topic: TOPIC,
        records: [],
        ids: [first!.id, third!.id, second!.id],
      });
      world.play('wait 30');
    },
    expects: stores(numbered('ann', 3)),
    because: '`ask` requests every id that it is given',
    symbol: 'ask',
  },
  {
    diagnosis: 'file-with-a-gap',
    input: 'ann writes two entries, and both pushes are lost. ben imports ann#2 from a file',
    world: { names: ['ann', 'ben'] },
    play({ world, chain }) {
      for (const step of ['cut ann ben', 'write ann', 'write ann', 'wait 2', 'mend ann ben'])
        world.play(step);
      world.import('ben', chain('ann', 2).slice(1));
      world.play('wait 30');
    },
    expects: stores(numbered('ann', 2)),
    because:
      'for an entry from a file there is no sender to ask, so the timer `ask` must lead to a request',
    symbol: 'ask',
  },
  {
    diagnosis: 'retry-postponed',
    input:
      'requestRetryMs is 5000. ann#2 waits at ben, and his request for ann#1 is lost. For 32 s, cleo announces a new entry of hers every 4 s',
    world: { names: ['ann', 'ben'], settings: { ...NO_DIGEST, requestRetryMs: 5_000 } },
    play({ world, peer, chain }) {
      for (const step of ['lose ann ben', 'write ann', 'wait 0.1', 'lose ben ann', 'write ann'])
        world.play(step);
      for (const record of chain('cleo', 8)) {
        peer('cleo').announce(record);
        world.play('wait 4');
      }
    },
    expects: (run) =>
      run.end['ben']!.held.includes('ann#1') ||
      sentByBen(run, 'request').some(({ atMs }) => atMs > 2_000)
        ? undefined
        : {
            headline: 'While other entries keep coming, ben does not ask for ann#1 again',
            saw: 'ben still lacks ann#1',
            expected: 'a second request within 30 s',
          },
    because:
      'setting the timer `ask` replaces its old time, so only a new request may set it again',
    symbol: 'take',
  },
  retriesAgain(false),
  retriesAgain(true),
];

export const stormScenes: readonly Scene[] = [
  {
    diagnosis: 'gives-up-too-much',
    input:
      'cleo#2 and dora#2 wait at ben. dora reports dora#1 as missing. Then cleo announces cleo#1',
    play({ peer, chain }) {
      const [cleo, dora] = [peer('cleo').join(), peer('dora').join()];
      const [ofCleo, ofDora] = [chain('cleo', 2), chain('dora', 2)];
      cleo.announce(ofCleo[1]!);
      dora.announce(ofDora[1]!);
      dora.send({ type: 'response', topic: TOPIC, records: [], missing: [ofDora[0]!.id] });
      cleo.announce(ofCleo[0]!);
    },
    expects: stores(numbered('cleo', 2)),
    because: 'an entry that depends on none of the missing ids keeps waiting',
    symbol: 'giveUp',
  },
  {
    diagnosis: 'answer-with-missing-ids',
    input: 'cleo#2 waits at ben. One response brings cleo#1, and reports another id as missing',
    play({ peer, chain }) {
      const cleo = peer('cleo').join();
      const [first, second] = chain('cleo', 2);
      cleo.announce(second!);
      cleo.send({
        type: 'response',
        topic: TOPIC,
        records: [asJson(first!)],
        missing: [inventedId('other')],
      });
    },
    expects: (run) =>
      sentByBen(run, 'request').length > 0 ? stores(numbered('cleo', 2))(run) : undefined,
    because:
      'a response can have both `records` and `missing`, and its records enter like any others',
    symbol: 'receive',
  },
  {
    diagnosis: 'deaf-to-strangers',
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
];
