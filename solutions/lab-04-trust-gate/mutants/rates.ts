/** Mutants of lab 04: one peer, or a few (04.3 to 04.6). */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inTrust = inFile('trust.ts');

const REFILL = 'Math.min(burst, bucket.tokens + (passedMs * perSecond) / 1000)';
const CHARGE = 'if (bucket.tokens < 1) return false;\n    bucket.tokens -= 1;';

export const rateMutants: readonly Mutant[] = [
  {
    name: 'counts-each-second',
    misconception: 'I count the messages of each second, and begin again with the next one.',
    edits: inTrust(
      REFILL,
      'Math.floor(now / 1000) > Math.floor(bucket.at / 1000) ? burst : bucket.tokens',
    ),
    killedBy: '04.3',
    diagnosis: 'refused-within-the-rate',
  },
  {
    name: 'new-burst-each-second',
    misconception: 'Each second is a new beginning.',
    edits: inTrust(
      'Math.min(burst, bucket.tokens',
      'Math.floor(now / 1000) > Math.floor(bucket.at / 1000) ? burst : Math.min(burst, bucket.tokens',
    ),
    killedBy: '04.3',
    diagnosis: 'heard-too-often',
    listedAs: ['Counting in fixed'],
  },
  {
    name: 'a-second-at-once',
    misconception: 'Ten in a second are ten in a second, at whatever moment.',
    edits: [
      ...inTrust(
        'const full = { tokens: RATES[trust].burst',
        'const full = { tokens: RATES[trust].perSecond',
      ),
      ...inTrust(
        'bucket.tokens = Math.min(tokens, RATES[trust].burst);',
        'bucket.tokens = tokens;',
      ),
      ...inTrust('Math.min(burst, ', 'Math.min(perSecond, '),
    ],
    killedBy: '04.3',
    diagnosis: 'heard-too-often',
    listedAs: ['A rate of ten'],
  },
  {
    name: 'refused-ones-cost-too',
    misconception: 'Each message takes a token.',
    edits: inTrust(CHARGE, 'bucket.tokens -= 1;\n    if (bucket.tokens < 0) return false;'),
    killedBy: '04.3',
    diagnosis: 'refused-within-the-rate',
    listedAs: ['A dropped message'],
  },
  {
    name: 'grows-in-a-pause',
    misconception: 'A peer that was idle for an hour has saved an hour of messages.',
    edits: [
      ...inTrust(REFILL, 'bucket.tokens + (passedMs * perSecond) / 1000'),
      ...inTrust(
        'bucket.tokens = Math.min(tokens, RATES[trust].burst);',
        'bucket.tokens = tokens;',
      ),
    ],
    killedBy: '04.3',
    diagnosis: 'heard-too-often',
  },
  {
    name: 'looks-back-a-second',
    misconception: 'Older messages cannot matter, because the rate is given for a second.',
    edits: [
      ...inTrust('  tokens: number;', '  times?: number[];\n  tokens: number;'),
      ...inTrust(
        CHARGE,
        `const times = (bucket.times ?? []).filter((at) => now - at < 1000);
    const isTooMuch = (at: number, index: number) =>
      times.length - index + 1 > burst + ((now - at) * perSecond) / 1000 + 1e-6;
    bucket.times = times;
    if (times.some(isTooMuch)) return false;
    times.push(now);`,
      ),
    ],
    killedBy: '04.3',
    diagnosis: 'heard-too-often',
  },
  {
    name: 'whole-tokens-only',
    misconception: 'There is no half message, so I round down.',
    edits: inTrust('(passedMs * perSecond) / 1000', 'Math.floor((passedMs * perSecond) / 1000)'),
    killedBy: '04.3',
    diagnosis: 'refused-within-the-rate',
  },
  {
    name: 'begins-with-nothing',
    misconception: 'A new peer must earn its messages first.',
    edits: inTrust('tokens: RATES[trust].burst', 'tokens: 0'),
    killedBy: '04.3',
    diagnosis: 'refused-within-the-rate',
  },
  {
    name: 'map-outside-create',
    misconception: 'The peers belong to the file.',
    edits: [
      ...inTrust('  const buckets = new Map<Peer, Bucket>();\n', ''),
      ...inTrust(
        'export const createLimiter',
        'const buckets = new Map<Peer, Bucket>();\n\nexport const createLimiter',
      ),
    ],
    killedBy: '04.4',
    diagnosis: 'state-outside-create',
    isSlip: true,
    listedAs: ['State outside'],
    place: { file: 'trust.ts', symbol: 'buckets' },
  },
  {
    name: 'one-for-all',
    misconception: 'My node can admit ten messages in a second.',
    edits: inTrust(
      'return (now, peer, trust) => {',
      "return (now, _, trust) => {\n    const peer = 'everybody';",
    ),
    killedBy: '04.4',
    diagnosis: 'takes-from-others',
    listedAs: ['One bucket'],
  },
  {
    name: 'one-for-each-class',
    misconception: 'The rate belongs to the class.',
    edits: inTrust(
      'return (now, peer, trust) => {',
      'return (now, _, trust) => {\n    const peer = trust;',
    ),
    killedBy: '04.4',
    diagnosis: 'takes-from-others',
  },
  {
    name: 'friends-use-up-the-total',
    misconception: 'Strangers may have what friends leave of a common budget.',
    edits: [
      ...inTrust(
        'return (now, peer, trust) => {',
        `let total = 2 * peersMax;
  let seen = 0;
  return (now, peer, trust) => {
    total = Math.min(2 * peersMax, total + (Math.max(0, now - seen) * peersMax) / 100);
    seen = now;`,
      ),
      ...inTrust(
        CHARGE,
        `if (bucket.tokens < 1 || (trust === 'Isolated' && total < 1)) return false;
    total = Math.max(0, total - 1);
    bucket.tokens -= 1;`,
      ),
    ],
    killedBy: '04.4',
    diagnosis: 'takes-from-others',
  },
  {
    name: 'time-takes-away',
    misconception: 'Time only goes forwards.',
    edits: inTrust('Math.max(0, now - bucket.at)', 'now - bucket.at'),
    killedBy: '04.5',
    diagnosis: 'silenced-by-the-clock',
    isSlip: true,
    listedAs: ['The wall clock'],
  },
  {
    name: 'waits-for-the-old-time',
    misconception: 'The latest time that I have seen is the right one.',
    edits: inTrust('bucket.at = now;', 'bucket.at = Math.max(bucket.at, now);'),
    killedBy: '04.5',
    diagnosis: 'silenced-by-the-clock',
  },
  {
    name: 'forgives-the-next-one-only',
    misconception:
      'The clock was set back if this message has an earlier time than the one before.',
    edits: [
      ...inTrust(
        'return (now, peer, trust) => {',
        'let last = 0;\n  return (now, peer, trust) => {\n    const isSetBack = now < last;\n    last = now;',
      ),
      ...inTrust('Math.max(0, now - bucket.at)', 'isSetBack ? 0 : now - bucket.at'),
    ],
    killedBy: '04.5',
    diagnosis: 'silenced-by-the-clock',
  },
  {
    name: 'small-steps-do-not-matter',
    misconception: 'Only a big step of the clock is worth a thought.',
    edits: inTrust(
      'bucket.at = now;',
      'if (now > bucket.at || now < bucket.at - 60_000) bucket.at = now;',
    ),
    killedBy: '04.5',
    diagnosis: 'silenced-by-the-clock',
  },
  {
    name: 'new-class-new-burst',
    misconception: 'A peer that is Known now begins as a Known peer.',
    edits: inTrust(
      'bucket.tokens = Math.min(tokens, RATES[trust].burst);',
      'bucket.tokens = trust === bucket.trust ? tokens : RATES[trust].burst;',
    ),
    killedBy: '04.6',
    diagnosis: 'class-brings-a-burst',
    isSlip: true,
    listedAs: ['A new class'],
  },
  {
    name: 'rise-brings-the-difference',
    misconception: 'Who may send ten at once and not two has eight more.',
    edits: inTrust(
      'bucket.tokens = Math.min(tokens, RATES[trust].burst);',
      'bucket.tokens = Math.min(tokens + Math.max(0, RATES[trust].burst - burst), RATES[trust].burst);',
    ),
    killedBy: '04.6',
    diagnosis: 'class-brings-a-burst',
  },
  {
    name: 'welcome-to-the-federated',
    misconception: 'A peer that is Federated now may send all that a Federated peer may.',
    edits: inTrust(
      'bucket.tokens = Math.min(tokens, RATES[trust].burst);',
      "const isWelcome = trust === 'Federated' && bucket.trust !== trust;\n    bucket.tokens = isWelcome ? RATES[trust].burst : Math.min(tokens, RATES[trust].burst);",
    ),
    killedBy: '04.6',
    diagnosis: 'class-brings-a-burst',
  },
  {
    name: 'used-stays-used',
    misconception: 'What a peer has used counts against its new burst.',
    edits: inTrust(
      'bucket.tokens = Math.min(tokens, RATES[trust].burst);',
      'bucket.tokens = tokens + RATES[trust].burst - burst;',
    ),
    killedBy: '04.6',
    diagnosis: 'keeps-the-old-class',
  },
  {
    name: 'fall-leaves-one',
    misconception: 'A peer that has lost trust may send one message, and then it must wait.',
    edits: inTrust(
      'bucket.tokens = Math.min(tokens, RATES[trust].burst);',
      'bucket.tokens = Math.min(tokens, RATES[trust].burst < burst ? 1 : RATES[trust].burst);',
    ),
    killedBy: '04.6',
    diagnosis: 'silenced-by-the-class',
  },
  {
    name: 'new-class-new-start',
    misconception: 'After a change of class a peer must earn its messages again.',
    edits: inTrust(
      'bucket.tokens = Math.min(tokens, RATES[trust].burst);',
      'bucket.tokens = trust === bucket.trust ? tokens : 0;',
    ),
    killedBy: '04.6',
    diagnosis: 'silenced-by-the-class',
    isSlip: true,
  },
  {
    name: 'first-class-for-good',
    misconception: 'I look up the class of a peer when it comes, and keep it.',
    edits: inTrust(
      'return (now, peer, trust) => {',
      'return (now, peer, given) => {\n    const trust = buckets.get(peer)?.trust ?? given;',
    ),
    killedBy: '04.6',
    diagnosis: 'keeps-the-old-class',
  },
  {
    name: 'best-class-for-good',
    misconception: 'Somebody who was trusted once is a friend.',
    edits: inTrust(
      'return (now, peer, trust) => {',
      "return (now, peer, given) => {\n    const known = buckets.get(peer)?.trust ?? 'Isolated';\n    const trust = RATES[known].burst > RATES[given].burst ? known : given;",
    ),
    killedBy: '04.6',
    diagnosis: 'keeps-the-old-class',
  },
  {
    name: 'list-of-times',
    misconception: 'I keep the times at which a peer was admitted, and judge them by its class.',
    edits: [
      ...inTrust('  tokens: number;', '  times?: number[];\n  tokens: number;'),
      ...inTrust(
        CHARGE,
        `const times = (bucket.times ?? []).filter((at) => at <= now);
    const { perSecond: pace, burst: most } = RATES[trust];
    const isTooMuch = (at: number, index: number) =>
      times.length - index + 1 > most + ((now - at) * pace) / 1000 + 1e-6;
    bucket.times = times;
    if (times.some(isTooMuch)) return false;
    times.push(now);`,
      ),
    ],
    killedBy: '04.6',
    diagnosis: 'keeps-the-old-class',
  },

  {
    name: 'zero-is-never',
    misconception: 'A time of 0 means that the peer has sent nothing yet.',
    edits: inTrust(
      'Math.max(0, now - bucket.at)',
      'bucket.at ? Math.max(0, now - bucket.at) : PAUSE_MS',
    ),
    killedBy: '04.3',
    diagnosis: 'heard-too-often',
    remark: 'odd-time',
  },
  {
    name: 'one-correction-is-enough',
    misconception: 'If the clock goes back, I note by how much, and add that from now on.',
    edits: [
      ...inTrust(
        'return (now, peer, trust) => {',
        'let shown = 0;\n  let offsetMs = 0;\n  return (wall, peer, trust) => {\n    if (wall < shown) offsetMs = shown - wall;\n    shown = wall;\n    const now = wall + offsetMs;',
      ),
      ...inTrust('Math.max(0, now - bucket.at)', 'now - bucket.at'),
    ],
    killedBy: '04.5',
    diagnosis: 'silenced-by-the-clock',
  },
  {
    name: 'keeps-the-last-token',
    misconception: 'A message needs more than one token.',
    edits: inTrust('bucket.tokens < 1', 'bucket.tokens <= 1'),
    killedBy: '04.3',
    diagnosis: 'refused-within-the-rate',
    isSlip: true,
  },
  {
    name: 'half-a-token-is-enough',
    misconception: 'A bucket that is not empty admits a message.',
    edits: inTrust('bucket.tokens < 1', 'bucket.tokens <= 0'),
    killedBy: '04.3',
    diagnosis: 'heard-too-often',
    isSlip: true,
  },
  {
    name: 'drops-without-an-answer',
    misconception: 'A dropped message needs no answer.',
    edits: inTrust('< 1) return false;', '< 1) return undefined as never;'),
    killedBy: '04.3',
    diagnosis: 'no-answer',
    isSlip: true,
  },
  {
    name: 'keys-in-lower-case',
    misconception: 'Ann and ann are the same peer.',
    edits: inTrust(
      'return (now, peer, trust) => {',
      'return (now, key, trust) => {\n    const peer = key.toLowerCase();',
    ),
    killedBy: '04.4',
    diagnosis: 'takes-from-others',
    remark: 'odd-key',
  },
  {
    name: 'a-thousand-are-enough',
    misconception: 'No node needs more than a thousand buckets.',
    edits: inTrust('buckets.size < peersMax', 'buckets.size < Math.min(peersMax, 1000)'),
    killedBy: '04.4',
    diagnosis: 'takes-from-others',
    remark: 'large-memory',
  },
  {
    name: 'distance-from-the-latest-time',
    misconception:
      'Time has passed, in whichever direction, since the latest time that I have seen.',
    edits: [
      ...inTrust('Math.max(0, now - bucket.at)', 'Math.abs(now - bucket.at)'),
      ...inTrust('bucket.at = now;', 'bucket.at = Math.max(bucket.at, now);'),
    ],
    killedBy: '04.5',
    diagnosis: 'more-by-the-clock',
  },
  {
    name: 'change-trusts-the-clock',
    misconception: 'A change of class has a refill of its own, which needs no care for the clock.',
    edits: inTrust(
      'Math.max(0, now - bucket.at)',
      'buckets.has(peer) && trust !== bucket.trust ? now - bucket.at : Math.max(0, now - bucket.at)',
    ),
    killedBy: '04.6',
    diagnosis: 'silenced-by-the-class',
    remark: 'change-after-a-jump',
  },
];
