/**
 * The scenes (runs with scripted peers) of checks 07.6 and 07.9 of lab 07 (gossip sync). They test entries that wait
 * for their parents, and requests by id.
 */
import { listText } from '#labs/harness/gossip-world/describe-event.ts';
import { inventedId, TOPIC } from '#labs/harness/gossip-world/entries.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { NO_DIGEST } from '../schedules.ts';
import { numbered, type Peers } from './peers.ts';
import { sentByBen, stores, type Expectation, type Scene } from './scene.ts';

/** Entries whose causal order is not the order of their numbers, the newest first. */
const newestFirst = ({ entry, chain }: Peers): readonly SignedRecord[] => {
  const cleo = chain('cleo', 2);
  const dora = entry('dora', undefined, cleo[1]!);
  const third = entry('cleo', cleo[1], dora);
  return [entry('ann', undefined, third, dora), third, dora, ...cleo.toReversed()];
};
const ALL_FIVE = stores(['cleo#1', 'cleo#2', 'dora#1', 'cleo#3', 'ann#1']);

const STORED = 12;

/** Expects ben to have the entry, or to request it after `sinceMs`. A digest also counts, because a pull follows. */
const asksAgain =
  (entry: string, sinceMs: number): Expectation =>
  (run) =>
    run.end['ben']!.held.includes(entry) ||
    sentByBen(run, 'digest').some(({ atMs }) => atMs > sinceMs) ||
    sentByBen(run, 'request').some(({ atMs, said }) => atMs > sinceMs && said.ids.includes(entry))
      ? undefined
      : {
          diagnosis: 'stops-asking',
          headline: `ben does not ask for ${entry} again`,
          saw: `no request for ${entry} after t=${sinceMs / 1_000} s`,
          expected: 'another request',
        };

export const gapScenes: readonly Scene[] = [
  {
    input: 'cleo announces five entries in one message, each before its parents',
    play: (peers) =>
      peers
        .peer('cleo')
        .join()
        .announce(...newestFirst(peers)),
    expects: ALL_FIVE,
    because: 'the entries of a message can have any order, and an entry waits for its parents',
    symbol: 'take',
  },
  {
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
        diagnosis: 'answers-in-part',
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
    because: 'a long entry is announced by id only, and a node requests each one that it lacks',
    symbol: 'receive',
  },
  {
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
    input:
      'cleo announces cleo#2, is away for 30 s, and announces cleo#1. Then she announces cleo#4, and answers nothing',
    play({ world, peer, chain }) {
      const cleo = peer('cleo').join();
      const [first, second, , fourth] = chain('cleo', 4);
      cleo.announce(second!);
      cleo.leave();
      world.play('wait 30');
      cleo.join().announce(first!);
      cleo.announce(fourth!);
      world.play('wait 60');
    },
    expects: asksAgain('cleo#3', 30_000),
    because:
      'the timer `ask` has run out while nobody listened, and the next gap must set it again',
    symbol: 'askAgain',
  },
  {
    input: 'cleo announces ann#2 and dora#2, and sends dora#1. After that she answers nothing',
    world: { settings: { ...NO_DIGEST, requestRetryMs: 5_000 } },
    play({ world, peer, entry, chain }) {
      const cleo = peer('cleo').join();
      for (const author of ['ann', 'dora'] as const) cleo.announce(chain(author, 2)[1]!);
      cleo.send({ type: 'response', topic: TOPIC, records: [asJson(entry('dora'))], missing: [] });
      world.play('wait 120');
    },
    expects: asksAgain('ann#1', 0),
    because: 'when one gap is closed, the parents of the other waiting entries are still needed',
    symbol: 'askAgain',
  },
  {
    remark: ['three-lost-requests', 'askAgain leaves a gap open after three lost requests'],
    input: 'ann#2 waits at ben, and three of his requests for ann#1 are lost. Two minutes pass',
    world: { names: ['ann', 'ben'] },
    play({ world }) {
      for (let count = 0; count < 3; count++) world.play('lose ben ann');
      for (const step of ['lose ann ben', 'write ann', 'wait 0.1', 'write ann', 'wait 120'])
        world.play(step);
    },
    expects: stores(numbered('ann', 2)),
    because: 'a gap that is left to the digests stays open longer',
    symbol: 'askAgain',
  },
  {
    remark: ['retry-postponed', 'take postpones the timer ask while other entries come'],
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
    expects: asksAgain('ann#1', 2_000),
    because:
      'setting the timer `ask` replaces its old time, so a busy node leaves its gaps to the digests',
    symbol: 'take',
  },
  {
    remark: ['message-to-itself', 'ben sends a message to himself after importing cleo#2'],
    input: 'cleo listens. ben imports cleo#2 from a file, writes, and 15 s pass',
    world: { settings: {} },
    play({ world, peer, chain }) {
      peer('cleo').join();
      world.import('ben', chain('cleo', 2).slice(1));
      for (const step of ['write ben', 'wait 15']) world.play(step);
    },
    expects: stores(['ben#1']),
    because: 'an entry that waits does not hold up the others',
    symbol: 'take',
  },
];

export const stormScenes: readonly Scene[] = [
  {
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
      'a response can have both `records` and `missing`, and its entries enter like any others',
    symbol: 'receive',
  },
];
