/** Mutants of lab 04: more keys than there is memory for. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inTrust = inFile('trust.ts');

const LEAVE = "for (const [peer, { trust }] of buckets) if (trust === 'Isolated') return peer;";
/** A stranger does not evict a busy friend. */
const STAY = "if (trust === 'Isolated' && left.trust !== 'Isolated' && isBusy) return undefined;";
const ROOM = 'if (buckets.size < peersMax) return full;';

export const evictionMutants: readonly Mutant[] = [
  {
    name: 'remembers-everybody',
    misconception: 'A Map has room for everybody.',
    edits: inTrust(ROOM, 'if (peersMax > 0) return full;'),
    killedBy: '04.7',
    diagnosis: 'remembers-everybody',
    listedAs: ['A Map has'],
  },
  {
    name: 'forgets-the-silent',
    misconception: 'The peer that was idle longest needs its memory least.',
    edits: inTrust("return trust === 'Isolated' ? left : full;", 'return left ? full : full;'),
    killedBy: '04.7',
    diagnosis: 'keys-in-turn',
    listedAs: ['LRU suits'],
  },
  {
    name: 'friends-leave-as-well',
    misconception:
      'Whoever was idle longest leaves, and begins again with what another one has left.',
    edits: [
      ...inTrust(LEAVE, ''),
      ...inTrust(STAY, ''),
      ...inTrust("return trust === 'Isolated' ? left : full;", 'return left;'),
    ],
    killedBy: '04.7',
    diagnosis: 'friends-are-refused',
  },
  {
    name: 'full-is-full',
    misconception: 'If there is no room, a new peer must wait outside.',
    edits: inTrust(
      'const bucket = buckets.get(peer) ?? begin(now, trust);',
      'if (!buckets.has(peer) && buckets.size >= peersMax) return false;\n    const bucket = buckets.get(peer) ?? begin(now, trust);',
    ),
    killedBy: '04.7',
    diagnosis: 'closed-for-good',
    listedAs: ['A full limiter'],
  },
  {
    name: 'friends-never-leave',
    misconception: 'A friend is never evicted.',
    edits: inTrust(
      'buckets.delete(leaving);',
      "if (left.trust === 'Isolated') buckets.delete(leaving);",
    ),
    killedBy: '04.7',
    diagnosis: 'friends-beyond-memory',
  },
  {
    name: 'idle-friends-stay',
    misconception: 'A stranger never evicts a friend.',
    edits: inTrust(' && isBusy', ''),
    killedBy: '04.7',
    diagnosis: 'idle-friends-stay',
    listedAs: ['A stranger never'],
  },
  {
    name: 'no-limit-among-friends',
    misconception: 'If I remember only friends, nobody floods me.',
    edits: inTrust(
      'return (now, peer, trust) => {',
      "return (now, peer, trust) => {\n    const isQuiet = ![...buckets.values()].some((each) => each.trust === 'Isolated');\n    if (isQuiet && !buckets.has(peer) && buckets.size >= peersMax) return true;",
    ),
    killedBy: '04.7',
    diagnosis: 'keys-among-friends',
  },
  {
    name: 'forgets-too-early',
    misconception: 'Somebody who was idle for 100 ms can be evicted.',
    edits: inTrust(
      "return trust === 'Isolated' ? left : full;",
      "return trust === 'Isolated' && now - left.at < 100 ? left : full;",
    ),
    killedBy: '04.7',
    diagnosis: 'keys-in-turn',
  },
  {
    name: 'silent-by-the-clock',
    misconception: 'If nobody has been idle for a second, there is no room for a stranger.',
    edits: inTrust(
      'return (now, peer, trust) => {',
      "return (now, peer, trust) => {\n    const isBusy = ![...buckets.values()].some(({ at }) => now - at >= 1000);\n    const isFull = !buckets.has(peer) && buckets.size >= peersMax;\n    if (isFull && isBusy && trust === 'Isolated') return false;",
    ),
    killedBy: '04.7',
    diagnosis: 'closed-by-the-clock',
    remark: 'jump-when-full',
  },
  {
    name: 'strangers-drive-out-friends',
    misconception:
      'The peer that was idle longest leaves. If it is a friend, it begins anew later.',
    edits: [
      ...inTrust(LEAVE, ''),
      ...inTrust(STAY, "if (left.trust !== 'Isolated') left.tokens = 0;"),
    ],
    killedBy: '04.7',
    diagnosis: 'friend-with-keys',
    listedAs: ['Friends are evicted'],
  },
  {
    name: 'goes-on-as-a-friend',
    misconception: 'A stranger takes over what is left, whoever has left it.',
    edits: inTrust(STAY, ''),
    killedBy: '04.7',
    diagnosis: 'keys-among-friends',
  },
  {
    name: 'friend-pays-for-strangers',
    misconception: 'Each new peer takes over what the evicted one has left.',
    edits: inTrust("return trust === 'Isolated' ? left : full;", 'return left;'),
    killedBy: '04.7',
    diagnosis: 'friends-are-refused',
    listedAs: ['Every new peer'],
  },
  {
    name: 'once-a-stranger',
    misconception: 'Whether a peer is a stranger is known when it comes.',
    edits: [
      ...inTrust('  tokens: number;', '  first?: TrustClass;\n  tokens: number;'),
      ...inTrust(
        LEAVE,
        "for (const [peer, { first }] of buckets) if (first === 'Isolated') return peer;",
      ),
      ...inTrust("left.trust !== 'Isolated'", "left.first !== 'Isolated'"),
      ...inTrust('bucket.trust = trust;', 'bucket.trust = trust;\n    bucket.first ??= trust;'),
    ],
    killedBy: '04.7',
    diagnosis: 'friend-with-keys',
  },
  {
    name: 'silent-for-a-moment',
    misconception: 'A peer that has been idle for 50 ms does not need its bucket.',
    edits: [
      ...inTrust('const PAUSE_MS = 1000;', 'const PAUSE_MS = 50;'),
      ...inTrust(
        'const leaving = nextToLeave();',
        'const silent = [...buckets].find(([, { at }]) => now - at >= PAUSE_MS);\n    const leaving = silent?.[0] ?? nextToLeave();',
      ),
    ],
    killedBy: '04.7',
    diagnosis: 'friend-with-keys',
  },
  {
    name: 'full-after-200-ms',
    misconception: 'Every bucket is full after 200 ms.',
    edits: inTrust(
      'const leaving = nextToLeave();',
      'const rested = [...buckets].find(([, { at }]) => now - at >= 200);\n    if (rested && buckets.delete(rested[0])) return full;\n    const leaving = nextToLeave();',
    ),
    killedBy: '04.7',
    diagnosis: 'friend-with-keys',
    remark: 'friend-evicted-early',
  },
  {
    name: 'empty-key-stays',
    misconception: 'If there is a key to evict, it is truthy.',
    edits: inTrust('buckets.delete(leaving);', 'if (leaving) buckets.delete(leaving);'),
    killedBy: '04.7',
    diagnosis: 'remembers-everybody',
    remark: 'empty-key',
  },
  {
    name: 'one-peer-too-many',
    misconception: 'Memory is full when there are more peers than peersMax.',
    edits: inTrust('buckets.size < peersMax', 'buckets.size <= peersMax'),
    killedBy: '04.7',
    diagnosis: 'evicts-too-late',
    isSlip: true,
  },
  {
    name: 'a-limit-for-each-kind',
    misconception: 'Strangers have peersMax slots, and so have friends.',
    edits: inTrust(
      ROOM,
      "const alike = [...buckets.values()].filter((each) => (each.trust === 'Isolated') === (trust === 'Isolated'));\n    if (alike.length < peersMax) return full;",
    ),
    killedBy: '04.7',
    diagnosis: 'friends-beyond-memory',
    listedAs: ['`peersMax` strangers'],
  },
  {
    name: 'new-friend-stays-outside',
    misconception: 'Nobody may evict a friend that has sent something in the last second.',
    edits: inTrust("trust === 'Isolated' && left.trust", 'left.trust'),
    killedBy: '04.7',
    diagnosis: 'friends-are-refused',
    remark: 'dropped-when-full',
  },
  {
    name: 'evicts-any-full-bucket',
    misconception: 'A full bucket can always be evicted, because a new one is the same.',
    edits: inTrust(
      ROOM,
      `${ROOM}\n    for (const [peer, each] of buckets) {\n      const { burst, perSecond } = RATES[each.trust];\n      if (each.tokens + ((now - each.at) * perSecond) / 1000 >= burst && buckets.delete(peer)) return full;\n    }`,
    ),
    killedBy: '04.7',
    diagnosis: 'keys-among-friends',
    listedAs: ['Giving a stranger'],
  },
  {
    name: 'clears-a-large-map',
    misconception: 'When many peers have filled the Map, I drop all strangers and begin again.',
    edits: inTrust(
      ROOM,
      `if (buckets.size >= Math.max(peersMax, 50)) {\n      for (const [peer, each] of buckets) if (each.trust === 'Isolated') buckets.delete(peer);\n    }\n    ${ROOM}`,
    ),
    killedBy: '04.7',
    diagnosis: 'crowd-without-limit',
  },
  {
    name: 'once-a-friend',
    misconception: 'A peer that came as a friend keeps its place while it sends.',
    edits: [
      ...inTrust('  tokens: number;', '  first?: TrustClass;\n  tokens: number;'),
      ...inTrust(
        STAY,
        `${STAY}\n    if (left.first !== 'Isolated' && Math.abs(now - left.at) < 250) return undefined;`,
      ),
      ...inTrust(
        'bucket.trust = trust;',
        'bucket.trust = trust;\n    if (!buckets.has(peer)) bucket.first = trust;',
      ),
    ],
    killedBy: '04.7',
    diagnosis: 'friends-are-refused',
    remark: 'change-when-full',
  },
];
