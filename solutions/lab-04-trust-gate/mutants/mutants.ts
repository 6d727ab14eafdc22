/** Mutants of lab 04: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inTrust = inFile('trust.ts');
const inAnswers = inFile('answers.ts');

const REFILL = 'Math.min(burst, bucket.tokens + (passedMs * perSecond) / 1000)';
const CHARGE = 'if (bucket.tokens < 1) return false;\n    bucket.tokens -= 1;';

const LEAVE = "for (const [peer, { trust }] of buckets) if (trust === 'Isolated') return peer;";
/** A stranger does not take the place of a busy friend. */
const STAY = "if (trust === 'Isolated' && left.trust !== 'Isolated' && isBusy) return undefined;";
const ROOM = 'if (buckets.size < peersMax) return full;';

export const mutants: readonly Mutant[] = [
  // Classes and topics (04.1, 04.2).
  {
    name: 'border-belongs-below',
    misconception: 'Partner is above 0.4.',
    edits: inTrust('score >= 0.4', 'score > 0.4'),
    killedBy: '04.1',
    diagnosis: 'border-belongs-below',
  },
  {
    name: 'rounds-the-score',
    misconception: 'Scores have three decimals.',
    edits: inTrust(
      "if (score >= 0.7) return 'Federated';",
      "score = Math.round(score * 1000) / 1000;\n  if (score >= 0.7) return 'Federated';",
    ),
    killedBy: '04.1',
    diagnosis: 'another-class',
  },
  {
    name: 'unknown-rule-is-open',
    misconception: 'A topic without a rule is open to everybody.',
    edits: inTrust(
      "if (rule?.access === 'Public') return true;",
      "if (!rule || rule.access === 'Public') return true;",
    ),
    killedBy: '04.2',
    diagnosis: 'unknown-rule-is-open',
  },
  {
    name: 'unknown-class-is-open',
    misconception: 'indexOf gives the place of a class.',
    edits: inTrust(' || !TRUST_CLASSES.includes(rule.minTrust)', ''),
    killedBy: '04.2',
    diagnosis: 'unknown-class-is-open',
  },
  {
    name: 'private-for-friends-too',
    misconception: 'I trust a Federated peer with everything.',
    edits: inTrust(
      'return rule.allowed.includes(peer);',
      "return rule.allowed.includes(peer) || trust === 'Federated';",
    ),
    killedBy: '04.2',
    diagnosis: 'private-by-class',
  },
  {
    name: 'classes-by-alphabet',
    misconception: 'Two words can be compared.',
    edits: inTrust(
      'TRUST_CLASSES.indexOf(trust) >= TRUST_CLASSES.indexOf(rule.minTrust)',
      'trust >= rule.minTrust',
    ),
    killedBy: '04.2',
    diagnosis: 'wrong-order-of-classes',
  },
  {
    name: 'known-field-is-enough',
    misconception: 'A rule with a list of names is a rule for these names.',
    edits: inTrust("rule?.access === 'Private'", "rule && 'allowed' in rule"),
    killedBy: '04.2',
    diagnosis: 'unknown-rule-is-open',
  },
  {
    name: 'names-as-text',
    misconception: 'The name is somewhere in the list.',
    edits: inTrust('rule.allowed.includes(peer)', "rule.allowed.join(' ').includes(peer)"),
    killedBy: '04.2',
    diagnosis: 'private-by-class',
  },
  {
    name: 'empty-list-is-open',
    misconception: 'A list without names excludes nobody.',
    edits: inTrust(
      'return rule.allowed.includes(peer);',
      'return rule.allowed.length === 0 || rule.allowed.includes(peer);',
    ),
    killedBy: '04.2',
    diagnosis: 'private-by-class',
  },
  {
    name: 'says-nothing',
    misconception: 'A rule that I do not know needs no answer.',
    edits: inTrust(
      '!TRUST_CLASSES.includes(rule.minTrust)) return false;',
      '!TRUST_CLASSES.includes(rule.minTrust)) return undefined as never;',
    ),
    killedBy: '04.2',
    diagnosis: 'no-answer',
  },

  // One peer, or a few (04.3 to 04.6).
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
  },
  {
    name: 'refused-ones-cost-too',
    misconception: 'Each message takes a token.',
    edits: inTrust(CHARGE, 'bucket.tokens -= 1;\n    if (bucket.tokens < 0) return false;'),
    killedBy: '04.3',
    diagnosis: 'refused-within-the-rate',
  },
  {
    name: 'grows-in-a-pause',
    misconception: 'A peer that was silent for an hour has saved an hour of messages.',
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
    killedBy: '04.3',
    diagnosis: 'state-outside-create',
    place: { file: 'trust.ts', symbol: 'buckets' },
  },
  {
    name: 'one-for-all',
    misconception: 'My node can hear ten messages in a second.',
    edits: inTrust(
      'return (now, peer, trust) => {',
      "return (now, _, trust) => {\n    const peer = 'everybody';",
    ),
    killedBy: '04.4',
    diagnosis: 'takes-from-others',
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
    misconception: 'I keep the times at which a peer was heard, and judge them by its class.',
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

  // More keys than there is memory for (04.7).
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
  },
  {
    name: 'full-for-strangers',
    misconception:
      'If there is no room, a new stranger must wait outside, and friends may come in.',
    edits: inTrust(
      'const bucket = buckets.get(peer) ?? begin(now, trust);',
      "if (!buckets.has(peer) && buckets.size >= peersMax && trust === 'Isolated') return false;\n    const bucket = buckets.get(peer) ?? begin(now, trust);",
    ),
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

  // Wrong answers to its questions (04.8, 04.9).
  {
    name: 'refused-ones-count',
    misconception: 'Two messages in 200 ms are allowed, and each message counts.',
    edits: inAnswers("isHeard(atMs, 'ann', trust)", 'atMs - (sentAtMs[index - 2] ?? -200) >= 200'),
    killedBy: '04.8',
    diagnosis: 'trace-heard',
  },
  {
    name: 'a-pause-saves-up',
    misconception: 'After half a second, five messages are free.',
    edits: inAnswers(
      "isHeard(atMs, 'ann', trust)",
      "sentAtMs.some((each, at) => at < index && sentAtMs[at + 1]! - each >= 400) || isHeard(atMs, 'ann', trust)",
    ),
    killedBy: '04.8',
    diagnosis: 'trace-refused',
  },
  {
    name: 'the-class-is-enough',
    misconception: 'A new class brings a burst, so the burst of the new class shows it.',
    edits: inAnswers('return [`${who} sends 2`, `${who} is Known`', 'return [`${who} is Known`'),
    killedBy: '04.9',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'one-other-is-enough',
    misconception: 'Somebody else sends something, and the first peer is forgotten.',
    edits: inAnswers('...others.map(', '...others.slice(1).map('),
    killedBy: '04.9',
    diagnosis: 'witness-too-weak',
  },
];
