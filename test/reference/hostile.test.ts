/**
 * Every surface on which somebody may say what it likes, what is tried there, and where: an input a row.
 * A row names a file and words of a title, or of a case, in it.
 */
import { describe, expect, it } from 'vitest';
import { textOf } from '#test/support/text.ts';

type Row = readonly [input: string, file: string, words: string];

const SURFACES: { readonly [surface: string]: readonly Row[] } = {
  'wire frames': [
    [
      'lengths 0, 2^32-1, negative',
      'test/reference/layers/frames/frames.test.ts',
      'a length that is negative to those who read a sign',
    ],
    [
      'a prefix or a frame cut anywhere',
      'test/reference/layers/frames/frames.test.ts',
      'that ends inside a frame says so, after whatever byte',
    ],
    [
      'split at every byte',
      'test/reference/layers/frames/frames.test.ts',
      'cut in two at any byte gives the same messages',
    ],
    ['a byte a second', 'test/reference/node/peers/session.test.ts', 'dripping'],
    [
      'unknown version or type',
      'test/reference/layers/frames/frames.test.ts',
      'another version of what we do not know',
    ],
    [
      'what goes on being no message',
      'test/reference/node/peers/session.test.ts',
      'leaves whoever goes on saying what is no message',
    ],
    [
      'what grows when it is inflated',
      'test/reference/layers/frames/packing.test.ts',
      'is refused as malformed, and the stream goes on',
    ],
    [
      'before a Hello',
      'test/reference/daemon/hostile-peer.system.test.ts',
      'gossip before a Hello',
    ],
    [
      '10 000 streams',
      'test/reference/host/transport/quic/quic.system.test.ts',
      'a second stream is never granted, were ten thousand asked for',
    ],
    ['never read', 'test/support/link-suite.ts', 'answers full to a sender who does not wait'],
    [
      'links that prove nothing, and strangers in every place',
      'test/reference/node/peers/session.test.ts',
      'keeps a quarter of its places from strangers',
    ],
    [
      'capsules that the protocol does not have',
      'test/reference/host/transport/webtransport/webtransport-guests.system.test.ts',
      'is shown out',
    ],
  ],
  'JSON entries': [
    [
      'ninety hostile files',
      'test/reference/commands/node/plumbing/plumbing.system.test.ts',
      'HOSTILE_JSON',
    ],
    [
      'keys of prototypes',
      'test/reference/node/hostile-input.system.test.ts',
      'leaves the prototype of everything as it was',
    ],
    ['deep nesting', 'test/support/hostile-json.ts', '500 000 arrays that nobody closes'],
    [
      'fields and amounts of other kinds',
      'test/reference/layers/records/records.test.ts',
      'an amount in a list',
    ],
    [
      'parents: too many, twice, unsorted, itself',
      'test/reference/layers/records/records.test.ts',
      'that names itself as a parent is refused',
    ],
    [
      'a forged id',
      'test/reference/node/operator/quarantine.system.test.ts',
      'lies beside the true one that comes',
    ],
  ],
  'signed envelope': [
    [
      'each bit flipped',
      'test/reference/layers/records/records.test.ts',
      'with any bit of its signature changed is refused',
    ],
    [
      'small order, S beyond the order',
      'test/reference/layers/records/records.test.ts',
      'with S beyond the order of the group is none',
    ],
    [
      'a recorded Hello',
      'test/reference/host/transport/quic/cluster.system.test.ts',
      'but not with a recorded one',
    ],
    [
      'the same again',
      'test/reference/layers/gossip/search.test.ts',
      'of a whole conversation, three times over',
    ],
    [
      'dates ahead, on a clock that jumps',
      'test/reference/daemon/clock.system.test.ts',
      'set ahead and back by hours',
    ],
  ],
  'did:key': [
    [
      'other keys, other spellings, 1 MiB',
      'test/reference/layers/records/records.test.ts',
      'a mark that turns the direction',
    ],
  ],
  'bloom data': [
    [
      'sizes, hash functions, all ones, all zeros',
      'test/reference/layers/reconciliation/filter.test.ts',
      'with a thousand million hash functions',
    ],
    [
      'a pinned false positive',
      'test/reference/layers/reconciliation/search.test.ts',
      'pinned to the salt of the first round',
    ],
  ],
  'vector clocks': [
    [
      'too many, negative, fractions, names',
      'test/reference/layers/frames/frames.test.ts',
      'toString in a clock',
    ],
    [
      'claims of what nobody has',
      'test/reference/layers/gossip/pull.test.ts',
      'costs one pull and moves no clock',
    ],
    [
      'our own number, higher than it is',
      'test/reference/node/authoring/own-chain.test.ts',
      'is held up by a liar once and no longer',
    ],
  ],
  snapshots: [
    [
      'every byte, every end',
      'test/reference/layers/snapshot/snapshot.test.ts',
      'is noticed at every byte',
    ],
    [
      'folders, pipes, links, 2 GiB',
      'test/reference/host/snapshot-file.system.test.ts',
      'is damage, and the one before is taken',
    ],
    [
      'a newer version, another owner',
      'test/reference/host/snapshot-file.system.test.ts',
      'of a newer program is neither read nor replaced',
    ],
    [
      'no room',
      'test/reference/daemon/home/hostile-disk.system.test.ts',
      'is told to whoever opens or closes a topic',
    ],
  ],
  backups: [
    [
      'cut, changed, newer, of other files',
      'test/reference/commands/node/backup/backup.system.test.ts',
      'of a file that no home has',
    ],
  ],
  exports: [
    [
      'cut, packed, in any encoding',
      'test/reference/commands/node/books/books.system.test.ts',
      'is refused in a line',
    ],
    [
      'records that name each other',
      'test/reference/commands/node/books/causes-first.test.ts',
      'names itself over others',
    ],
  ],
  'quarantine store': [
    [
      'one too many, holes, time',
      'test/reference/layers/quarantine/items.test.ts',
      'hold at the one too many',
    ],
    [
      'all from one',
      'test/reference/node/operator/quarantine.system.test.ts',
      'fill a quarter, push out no evidence',
    ],
    [
      'two releases at once',
      'test/reference/node/operator/quarantine.system.test.ts',
      'of two at once exactly one does',
    ],
  ],
  'command line': [
    ['words', 'test/reference/commands/node/node.system.test.ts', 'unknown option'],
    ['a word in the place of a value', 'test/reference/terminal/words.test.ts', 'is an option'],
    [
      'strange folders',
      'test/reference/daemon/home/hostile-home.system.test.ts',
      'is a home like any other, and moves no cursor',
    ],
    [
      'a key that others may read',
      'test/reference/host/key-file.test.ts',
      'that others may read or write is refused',
    ],
    [
      'a disk without room',
      'test/reference/daemon/home/hostile-disk.system.test.ts',
      'that finds no room leaves what was there',
    ],
    [
      'a home that may not be written',
      'test/reference/daemon/home/hostile-disk.system.test.ts',
      'a start says so and ends',
    ],
    [
      'nobody reads',
      'test/reference/commands/node/node.system.test.ts',
      'stops quietly when its reader has seen enough',
    ],
    ['signals', 'test/reference/daemon/daemon.system.test.ts', "'SIGINT', 'SIGTERM', 'SIGHUP'"],
  ],
  'lab stubs': [
    [
      'loops, exits, bombs, patches, promises',
      'test/labs/harness/grading/cheats.system.test.ts',
      'an allocation without an end',
    ],
    ['a wait for ever', 'test/labs/harness/grading/cheats.system.test.ts', 'Atomics.wait'],
  ],
  metrics: [
    [
      'fifty at once, slow, HEAD',
      'test/reference/daemon/serving/watching.system.test.ts',
      'a scraper that reads nothing keeps nobody waiting',
    ],
    [
      'hostile labels',
      'test/reference/host/telemetry/exposition.system.test.ts',
      'lets none of them out of its quotes',
    ],
  ],
  RPC: [
    [
      'not JSON, no request, ids, batches',
      'test/reference/daemon/serving/control.system.test.ts',
      'is no request: -32600',
    ],
    [
      'Host and Origin',
      'test/reference/daemon/serving/control.system.test.ts',
      'a name rebound to loopback',
    ],
    [
      'slow, large, many',
      'test/reference/daemon/serving/control.system.test.ts',
      'half a head, a byte a second',
    ],
    [
      'ids that look like paths',
      'test/reference/daemon/serving/control.system.test.ts',
      '../../key.json',
    ],
  ],
  'browser page': [
    ['strange texts', 'test/browser/page.system.test.ts', 'makes text of whatever strangers write'],
    [
      '100 000 rows',
      'test/browser/page.system.test.ts',
      'shows so many rows of a hundred thousand',
    ],
  ],
  mDNS: [
    ['garbage, loops', 'test/reference/host/mdns/mdns.system.test.ts', 'garbage does no harm'],
    [
      'a thousand that are not there',
      'test/reference/host/mdns/mdns.system.test.ts',
      'take 256 places',
    ],
    [
      'addresses of others',
      'test/reference/host/mdns/mdns.system.test.ts',
      'an address that its sender does not have is ignored',
    ],
  ],
  'a whole node': [
    [
      'floods over QUIC',
      'test/reference/daemon/hostile-peer.system.test.ts',
      'a node and an honest peer under a flood of',
    ],
  ],
};

describe('what is tried at', () => {
  for (const [surface, rows] of Object.entries(SURFACES)) {
    it.each(rows)(`${surface}: %s`, (_input, file, words) => {
      const text = textOf(file);
      expect(text.includes(words), `${file} has no "${words}"`).toBe(true);
    });
  }
});
