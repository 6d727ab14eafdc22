/** Mutants of lab 04 about more keys than there is memory for (04.7). */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inTrust } from './edits.ts';

const LEAVE = "for (const [peer, { trust }] of buckets) if (trust === 'Isolated') return peer;";
/** A stranger does not take the place of a busy friend. */
const STAY = "if (trust === 'Isolated' && left.trust !== 'Isolated' && isBusy) return undefined;";
const ROOM = 'if (buckets.size < peersMax) return full;';

export const crowds: readonly Mutant[] = [
  {
    name: 'remembers-everybody',
    misconception: 'A Map has room for everybody.',
    edits: inTrust(ROOM, 'if (peersMax > 0) return full;'),
    killedBy: '04.7',
    diagnosis: 'remembers-everybody',
  },
  {
    name: 'forgets-the-silent',
    misconception: 'The peer that was silent longest needs its memory least.',
    edits: inTrust("return trust === 'Isolated' ? left : full;", 'return left ? full : full;'),
    killedBy: '04.7',
    diagnosis: 'keys-in-turn',
  },
  {
    name: 'forgets-all-at-once',
    misconception: 'If the Map is full, I begin with an empty one.',
    edits: inTrust(ROOM, `${ROOM}\n    buckets.clear();\n    if (now >= 0) return full;`),
    killedBy: '04.7',
    diagnosis: 'keys-in-turn',
  },
  {
    name: 'friends-leave-as-well',
    misconception:
      'Whoever was silent longest leaves, and begins again with what another one has left.',
    edits: [
      { file: 'trust.ts', find: LEAVE, replace: '' },
      { file: 'trust.ts', find: STAY, replace: '' },
      {
        file: 'trust.ts',
        find: "return trust === 'Isolated' ? left : full;",
        replace: 'return left;',
      },
    ],
    killedBy: '04.7',
    diagnosis: 'friends-are-refused',
  },
  {
    name: 'full-is-full',
    misconception: 'If there is no room, a new peer must wait outside.',
    edits: [
      {
        file: 'trust.ts',
        find: 'const bucket = buckets.get(peer) ?? begin(now, trust);',
        replace:
          'if (!buckets.has(peer) && buckets.size >= peersMax) return false;\n    const bucket = buckets.get(peer) ?? begin(now, trust);',
      },
    ],
    killedBy: '04.7',
    diagnosis: 'closed-for-good',
  },
  {
    name: 'full-for-strangers',
    misconception:
      'If there is no room, a new stranger must wait outside, and friends may come in.',
    edits: [
      {
        file: 'trust.ts',
        find: 'const bucket = buckets.get(peer) ?? begin(now, trust);',
        replace:
          "if (!buckets.has(peer) && buckets.size >= peersMax && trust === 'Isolated') return false;\n    const bucket = buckets.get(peer) ?? begin(now, trust);",
      },
    ],
    killedBy: '04.7',
    diagnosis: 'closed-for-good',
  },
  {
    name: 'friends-never-leave',
    misconception: 'A friend is never forgotten.',
    edits: inTrust(
      'buckets.delete(leaving);',
      "if (left.trust === 'Isolated') buckets.delete(leaving);",
    ),
    killedBy: '04.7',
    diagnosis: 'remembers-everybody',
  },
  {
    name: 'no-limit-among-friends',
    misconception: 'If I remember only friends, nobody floods me.',
    edits: inTrust(
      'return (now, peer, trust) => {',
      "return (now, peer, trust) => {\n    const isQuiet = ![...buckets.values()].some((each) => each.trust === 'Isolated');\n    if (isQuiet && !buckets.has(peer) && buckets.size >= peersMax) return true;",
    ),
    killedBy: '04.7',
    diagnosis: 'keys-in-turn',
  },
  {
    name: 'forgets-too-early',
    misconception: 'Somebody who was silent for 100 ms can be forgotten.',
    edits: inTrust(
      "return trust === 'Isolated' ? left : full;",
      "return trust === 'Isolated' && now - left.at < 100 ? left : full;",
    ),
    killedBy: '04.7',
    diagnosis: 'crowd-without-limit',
  },
  {
    name: 'silent-by-the-clock',
    misconception: 'If nobody has been silent for a second, there is no room for a stranger.',
    edits: inTrust(
      'return (now, peer, trust) => {',
      "return (now, peer, trust) => {\n    const isBusy = ![...buckets.values()].some(({ at }) => now - at >= 1000);\n    const isFull = !buckets.has(peer) && buckets.size >= peersMax;\n    if (isFull && isBusy && trust === 'Isolated') return false;",
    ),
    killedBy: '04.7',
    diagnosis: 'closed-by-the-clock',
  },
  {
    name: 'strangers-drive-out-friends',
    misconception:
      'The peer that was silent longest leaves. If it is a friend, it begins anew later.',
    edits: [
      ...inTrust(LEAVE, ''),
      ...inTrust(STAY, "if (left.trust !== 'Isolated') left.tokens = 0;"),
    ],
    killedBy: '04.7',
    diagnosis: 'friend-with-keys',
  },
  {
    name: 'friends-begin-with-nothing',
    misconception: 'If memory is full, a friend must earn its messages too.',
    edits: inTrust(
      "return trust === 'Isolated' ? left : full;",
      "return trust === 'Isolated' ? left : { ...full, tokens: 0 };",
    ),
    killedBy: '04.7',
    diagnosis: 'friends-are-refused',
  },
  {
    name: 'goes-on-as-a-friend',
    misconception: 'A stranger takes over what is left, whoever has left it.',
    edits: inTrust(STAY, ''),
    killedBy: '04.7',
    diagnosis: 'keys-in-turn',
  },
  {
    name: 'friend-pays-for-strangers',
    misconception: 'Each new peer takes over what the forgotten one has left.',
    edits: inTrust("return trust === 'Isolated' ? left : full;", 'return left;'),
    killedBy: '04.7',
    diagnosis: 'friends-are-refused',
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
    misconception: 'A peer that has been silent for 50 ms does not need its place.',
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
];
