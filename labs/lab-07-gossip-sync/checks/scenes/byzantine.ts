/**
 * The scenes (runs with scripted peers) of check 07.11 of lab 07 (gossip sync), against a Byzantine peer. They test how
 * refusals are counted, and that no genuine entry is lost because another one is refused.
 */
import { asJson } from '#contracts/records.ts';
import { inventedId, signerOf, TOPIC } from '#labs/harness/gossip-world/entries.ts';
import { NO_DIGEST } from '../schedules.ts';
import { altered, numbered } from './peers.ts';
import { counts, sentByBen, stores, type Expectation, type Scene } from './scene.ts';

const WAITING_MAX = 5;
const SMALL_ROOM = { settings: { ...NO_DIGEST, waitingMax: WAITING_MAX } };
const FIRST = { sequence: 1, previous: null };

/** After ten minutes, ben sends no more messages of this type. */
const stopsSending =
  (type: string): Expectation =>
  (run) =>
    sentByBen(run, type).some(({ atMs }) => atMs > 600_000)
      ? {
          diagnosis: 'asks-in-vain',
          headline: 'After ten minutes ben still asks, although no answer brings a new entry',
          saw: `${sentByBen(run, type).length} ${type}s`,
          expected: `the ${type}s end`,
        }
      : undefined;

export const byzantineScenes: readonly Scene[] = [
  {
    rule: 'counted',
    input:
      'mallory announces null, an altered entry, one with a wrong signature, one of another topic, one by an author who may not publish, and cleo#1',
    play({ world, peer, entry }) {
      const forged = world.note('mallory', FIRST, true);
      peer('mallory')
        .join()
        .announce(
          null,
          altered(world.note('dora', FIRST, true)),
          { ...forged, signature: entry('cleo').signature },
          world.note('ann', { ...FIRST, topic: 'ledger:euros' }, true),
          world.note('outlaw', FIRST, true),
          entry('cleo'),
        );
    },
    expects(run) {
      const lost = stores(['cleo#1'])(run);
      const reasons = [
        'malformed',
        'id_mismatch',
        'signature_invalid',
        'topic_unknown',
        'not_permitted',
      ];
      const shortfall = lost ?? counts(...reasons.map((reason) => `record_${reason}`))(run);
      const isOfTake = lost !== undefined || !run.events.some(({ on }) => on === 'note');
      return shortfall && isOfTake ? { ...shortfall, symbol: 'take' } : shortfall;
    },
    because:
      'each refused entry is counted with its own reason, and costs the other entries nothing',
    symbol: 'open',
  },
  {
    rule: 'counted',
    input:
      'mallory announces cleo#1 three times. Then she announces cleo#3, which has to wait, twice',
    play({ peer, chain }) {
      const mallory = peer('mallory').join();
      for (const index of [0, 0, 0, 2, 2]) mallory.announce(chain('cleo', 3)[index]!);
    },
    expects: counts('record_duplicate', 'record_duplicate', 'record_duplicate'),
    because: 'a copy is a duplicate if the entry is in the log or waits',
    symbol: 'open',
  },
  {
    rule: 'harmless',
    input: 'mallory announces cleo#1, cleo#1, cleo#2 and cleo#3 in one message',
    play({ peer, entry, chain }) {
      peer('mallory')
        .join()
        .announce(entry('cleo'), ...chain('cleo', 3));
    },
    expects: stores(numbered('cleo', 3)),
    because: 'a second copy is a duplicate, also in the same message, and changes nothing',
    symbol: 'take',
  },
  {
    rule: 'harmless',
    input: 'mallory announces cleo#3, cleo#2, cleo#2 again, and cleo#1',
    play({ peer, chain }) {
      const mallory = peer('mallory').join();
      for (const index of [2, 1, 1, 0]) mallory.announce(chain('cleo', 3)[index]!);
    },
    expects: stores(numbered('cleo', 3)),
    because: 'a duplicate is not refused for good, so the entries that depend on it keep waiting',
    symbol: 'take',
  },
  {
    rule: 'harmless',
    input:
      'mallory announces an entry that does not fit its chain, and then cleo#1 and cleo#2, in one message',
    play({ world, peer, entry, chain }) {
      const mallory = peer('mallory').join();
      const first = entry('mallory');
      mallory.announce(first);
      mallory.announce(
        world.note('mallory', { sequence: 3, previous: first.id }, true),
        ...chain('cleo', 2),
      );
    },
    expects: stores(['mallory#1', ...numbered('cleo', 2)]),
    because: 'an entry that `log.add` refuses has no effect on the others',
    symbol: 'addReady',
  },
  {
    rule: 'harmless',
    input:
      'cleo#2 waits at ben. mallory announces three altered copies of cleo#1, and cleo then the genuine one',
    play({ peer, chain }) {
      const [cleo, mallory] = [peer('cleo').join(), peer('mallory').join()];
      const [first, second] = chain('cleo', 2);
      cleo.announce(second!);
      mallory.announce(
        altered(first!),
        { ...first!, topic: 'ledger:euros' },
        { ...first!, author: signerOf('outlaw').did },
      );
      cleo.announce(first!);
    },
    expects: stores(numbered('cleo', 2)),
    because:
      'a forgery proves nothing about the entry whose id it states, so nothing is given up for it',
    symbol: 'take',
  },
  {
    rule: 'valid',
    input:
      'ben imports an altered cleo#1 from a file. Then he pulls from mallory, who answers with an altered mallory#1',
    play({ world, peer, entry }) {
      world.import('ben', [altered(entry('cleo'))]);
      const mallory = peer('mallory').join();
      mallory.serve(mallory.digest(1), [altered(entry('mallory'))]);
    },
    expects: stores([]),
    because: 'every entry is verified, wherever it comes from',
    symbol: 'open',
  },
  {
    rule: 'orphans',
    input:
      'mallory announces mallory#3 and an invented id. Whenever ben asks, she sends mallory#2 and reports all else as missing',
    isLater: true,
    play({ world, peer }) {
      const second = world.note('mallory', { sequence: 2, previous: inventedId('parent') }, true);
      const mallory = peer('mallory').join((message) => {
        if (message.type !== 'request') return undefined;
        const records = message.ids.includes(second.id) ? [asJson(second)] : [];
        return {
          type: 'response',
          topic: TOPIC,
          records,
          missing: message.ids.filter((id) => id !== second.id),
        };
      });
      mallory.announce(world.note('mallory', { sequence: 3, previous: second.id }, true));
      mallory.send({ type: 'announce', topic: TOPIC, records: [], ids: [inventedId('other')] });
      for (const step of ['wait 600', 'wait 100']) world.play(step);
    },
    expects: stopsSending('request'),
    because: 'when an entry is given up, the entries that depend on it are given up too',
    symbol: 'giveUp',
  },
  {
    rule: 'pulls',
    input:
      'mallory sends ben the digest {mallory 9}. Each of her answers is truncated, and has mallory#1, an altered mallory#2, and mallory#3',
    play({ world, peer, chain }) {
      const [first, second, third] = chain('mallory', 3);
      const records = [first!, altered(second!), third!].map(asJson);
      const mallory = peer('mallory').join((message) => {
        if (message.type === 'request')
          return { type: 'response', topic: TOPIC, records: [], missing: message.ids };
        if (message.type !== 'pull-request') return undefined;
        const { nonce } = message;
        return { type: 'pull-response', topic: TOPIC, nonce, records, truncated: true, done: true };
      });
      mallory.digest(9);
      for (const step of ['wait 600', 'wait 100']) world.play(step);
    },
    expects: stopsSending('pull-request'),
    because: 'a peer that shows more than it sends is not asked for ever',
    symbol: 'pulled',
  },
  {
    rule: 'harmless',
    input: 'mallory announces a copy of cleo#1 with another network. Then cleo announces cleo#1',
    play({ peer, entry }) {
      const record = entry('cleo');
      peer('mallory')
        .join()
        .announce({ ...asJson(record), network: '0'.repeat(64) });
      peer('cleo').join().announce(record);
    },
    expects: stores(['cleo#1']),
    because:
      'the id in a refused entry is unverified, so it says nothing about the genuine entry with that id',
    symbol: 'take',
  },
  {
    rule: 'harmless',
    input:
      'mallory announces cleo#2 and reports cleo#1 as missing. Two minutes later she announces cleo#1, an altered cleo#2, and cleo#2',
    play({ world, peer, chain }) {
      const mallory = peer('mallory').join();
      const [first, second] = chain('cleo', 2);
      mallory.announce(second!);
      mallory.send({ type: 'response', topic: TOPIC, records: [], missing: [first!.id] });
      world.play('wait 120');
      for (const record of [first!, altered(second!), second!]) mallory.announce(record);
    },
    expects: stores(numbered('cleo', 2)),
    because: 'an entry that was given up is verified and taken like a new one when it comes again',
    symbol: 'open',
  },
  {
    rule: 'bounded',
    input:
      'waitingMax is 1. Entries without their parents come in pairs: from a file, in a push, in a response, in a pull-response',
    world: { settings: { ...NO_DIGEST, waitingMax: 1 } },
    play({ world, peer, chain }) {
      const mallory = peer('mallory').join();
      const pairAt = (index: number) => chain('mallory', 9).slice(index, index + 2);
      world.import('ben', pairAt(7));
      mallory.announce(...pairAt(5));
      mallory.send({ type: 'response', topic: TOPIC, records: pairAt(3).map(asJson), missing: [] });
      mallory.serve(mallory.digest(9), pairAt(1));
    },
    expects: stores([]),
    because: 'no entry enters before its parents, however many wait',
    symbol: 'take',
  },
  {
    remark: ['ready-entry-dropped', 'take drops an entry that could enter when too many wait'],
    input: `waitingMax is ${WAITING_MAX}. mallory announces 12 entries whose parents do not exist, and cleo her first 8, in one message each`,
    world: SMALL_ROOM,
    play({ world, peer, chain }) {
      const orphans = numbered('parent', 12).map((parent) =>
        world.note('mallory', { sequence: 2, previous: inventedId(parent) }, true),
      );
      peer('mallory')
        .join()
        .announce(...orphans);
      peer('cleo')
        .join()
        .announce(...chain('cleo', 8));
    },
    expects: stores(numbered('cleo', 8)),
    because:
      'the limit is for entries that still lack a parent when the others have entered the log',
    symbol: 'take',
  },
];
