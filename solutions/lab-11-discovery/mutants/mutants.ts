/** Mutants of lab 11: what people write who have misunderstood something, as edits of the solution. */
import type { Edit } from '#labs/harness/grading/subject.ts';
import { inFile, NO_RESULT, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';

const inTable = inFile('table.ts');
const inAnswers = inFile('answers.ts');

/** Another rule of `places`, before the one of the solution. */
const rule = (text: string): readonly Edit[] =>
  inTable('  if (known.length < 2) return [...known, fresh];\n', `  ${text}\n`);
const IN_PLACES = { file: 'table.ts', symbol: 'places' };
const IN_TAKE = { file: 'table.ts', symbol: 'take' };
const GOODBYE = '[...others, ...known.filter((claim) => claim.address !== address)]';

export const covers: readonly string[] = ['labs/lab-11-discovery'];

export const mutants: readonly Mutant[] = [
  // Wrong tables: 11.1 to 11.8.
  {
    name: 'last-moment-counts',
    misconception: 'A claim that lasts until 11 000 ms still counts at 11 000 ms.',
    edits: inTable('now < untilMs', 'now <= untilMs'),
    killedBy: '11.1',
    isSlip: true,
    diagnosis: 'believed-too-long',
    listedAs: ['The last moment'],
  },
  {
    name: 'one-line-a-packet',
    misconception: 'A list of packets is a list of peers.',
    edits: inTable(
      'known.map((claim) => (claim.address === address ? fresh : claim))',
      '[...known, fresh]',
    ),
    killedBy: '11.2',
    isSlip: true,
    diagnosis: 'address-twice',
    listedAs: ['Each announcement adds'],
  },
  {
    name: 'ends-when-it-said-first',
    misconception: 'A peer has a TTL, and it begins when the peer comes.',
    edits: inTable('known.map((claim) => (claim.address === address ? fresh : claim))', 'known'),
    killedBy: '11.4',
    diagnosis: 'keeps-its-first-end',
    listedAs: ['The TTL begins'],
  },
  {
    name: 'waits-for-a-second-packet',
    misconception: 'places is about second addresses, so the first one needs no place.',
    edits: rule('if (known.length === 0) return [];'),
    killedBy: '11.2',
    diagnosis: 'not-listed',
    place: IN_PLACES,
  },
  {
    name: 'pushes-into-the-table',
    misconception: 'The table is mine, so I can change it.',
    edits: inTable(
      'return [...others, ...kept];',
      'const own = table as Claim[];\n  own.splice(0, own.length, ...others, ...kept);\n  return own;',
    ),
    killedBy: '11.2',
    isSlip: true,
    diagnosis: 'changes-the-old-table',
    listedAs: ['`table.push'],
  },
  {
    name: 'peers-end-by-silence',
    misconception: 'A peer that has gone sends nothing more, and that is enough.',
    edits: inTable(GOODBYE, 'claims'),
    killedBy: '11.3',
    diagnosis: 'goodbye-ignored',
    listedAs: ['A peer leaves'],
  },
  {
    name: 'goodbye-by-the-name',
    misconception: 'The DID in a packet is its sender.',
    edits: inTable(GOODBYE, 'others'),
    killedBy: '11.3',
    diagnosis: 'goodbye-ends-another-address',
    listedAs: ['The DID in'],
  },
  {
    name: 'goodbye-by-the-host',
    misconception: 'A peer that leaves an address leaves the whole computer.',
    edits: inTable(
      GOODBYE,
      '[...others, ...known.filter((claim) => hostOf(claim.address) !== hostOf(address))]',
    ),
    killedBy: '11.3',
    isSlip: true,
    diagnosis: 'goodbye-ends-another-address',
  },
  {
    name: 'all-times-alike',
    misconception: 'All times have one unit.',
    edits: inTable(
      'Math.min(ttlSeconds, DAY_SECONDS) * 1_000',
      'Math.min(ttlSeconds, DAY_SECONDS)',
    ),
    killedBy: '11.4',
    isSlip: true,
    diagnosis: 'ttl-in-milliseconds',
    listedAs: ['All times'],
  },
  {
    name: 'believes-136-years',
    misconception: 'Nobody would claim a time that makes no sense.',
    edits: inTable('Math.min(ttlSeconds, DAY_SECONDS)', 'ttlSeconds'),
    killedBy: '11.4',
    isSlip: true,
    diagnosis: 'longer-than-a-day',
    listedAs: ['Nobody announces'],
  },
  {
    name: 'longest-claim-counts',
    misconception: 'An announcement can only prolong a claim.',
    edits: inTable(
      '(claim.address === address ? fresh : claim)',
      '(claim.address === address && claim.untilMs < fresh.untilMs ? fresh : claim)',
    ),
    killedBy: '11.4',
    isSlip: true,
    diagnosis: 'other-end',
  },
  {
    name: 'a-local-network-is-small',
    misconception: 'There are never many nodes on a local network.',
    edits: inTable('  if (known.length === 0 && peers.size >= PEERS_MAX) return claims;\n', ''),
    killedBy: '11.5',
    diagnosis: 'no-bound',
    listedAs: ['A local network'],
  },
  {
    name: 'new-is-better-than-old',
    misconception: 'If the table is full, the oldest peer has to go.',
    edits: inTable(
      'peers.size >= PEERS_MAX) return claims;',
      'peers.size >= PEERS_MAX) others.shift();',
    ),
    killedBy: '11.5',
    diagnosis: 'loses-another-peer',
    listedAs: ['A new peer'],
  },
  {
    name: 'full-is-full',
    misconception: 'A full table takes nothing more, whoever sends it.',
    edits: inTable('known.length === 0 && peers.size', 'peers.size + known.length'),
    killedBy: '11.5',
    isSlip: true,
    diagnosis: 'keeps-its-first-end',
  },
  {
    name: 'counts-lines',
    misconception: 'A line of the table is a peer.',
    edits: inTable('peers.size >= PEERS_MAX', 'others.length >= PEERS_MAX'),
    killedBy: '11.5',
    isSlip: true,
    diagnosis: 'not-listed',
    listedAs: ['The table has room'],
  },
  {
    name: 'somebody-cleans-up',
    misconception: 'Claims that are over have been removed before take is called.',
    edits: inTable('const claims = current(table, now);', 'const claims = table;'),
    killedBy: '11.6',
    isSlip: true,
    diagnosis: 'refused-by-ghosts',
    listedAs: ['Somebody else'],
  },
  {
    name: 'refuses-and-forgets-to-clean',
    misconception: 'If a packet is refused, the table stays exactly as it was.',
    edits: inTable(
      'peers.size >= PEERS_MAX) return claims;',
      'peers.size >= PEERS_MAX) return table;',
    ),
    killedBy: '11.6',
    remark: 'expired-address',
    diagnosis: 'returns-ghosts',
    listedAs: ['`take` counts'],
  },
  {
    name: 'newest-wins',
    misconception: 'A peer has one address, and the newest packet has it.',
    edits: rule('if (known.length < 9) return [fresh];'),
    killedBy: '11.7',
    diagnosis: 'hidden-by-a-liar',
    listedAs: ['The newest address'],
    place: IN_PLACES,
  },
  {
    name: 'first-stays',
    misconception: 'The first address is the true one, until it is over.',
    edits: rule('if (known.length < 9) return known.length > 0 ? known : [fresh];'),
    killedBy: '11.7',
    diagnosis: 'hidden-by-a-liar',
    listedAs: ['The first address'],
    place: IN_PLACES,
  },
  {
    name: 'four-oldest',
    misconception: 'Nobody needs more than four addresses, so a liar cannot fill four places.',
    edits: rule('if (known.length < 9) return [...known, fresh].slice(0, 4);'),
    killedBy: '11.7',
    diagnosis: 'hidden-by-a-liar',
    place: IN_PLACES,
  },
  {
    name: 'four-newest',
    misconception: 'A liar has one address, so four places are enough for both.',
    edits: rule('if (known.length < 9) return [...known, fresh].slice(-4);'),
    killedBy: '11.7',
    diagnosis: 'hidden-by-a-liar',
    place: IN_PLACES,
  },
  {
    name: 'oldest-and-newest',
    misconception: 'A liar can have only one of the two: the oldest address or the newest one.',
    edits: rule('if (known.length < 9) return [...known.slice(0, 1), fresh];'),
    killedBy: '11.7',
    diagnosis: 'hidden-by-a-liar',
    place: IN_PLACES,
  },
  {
    name: 'shortest-claims',
    misconception: 'Liars claim long times, so the claims that end first are true.',
    edits: rule(
      'if (known.length < 9) return [...known, fresh].sort((one, other) => one.untilMs - other.untilMs).slice(0, 2);',
    ),
    killedBy: '11.7',
    diagnosis: 'hidden-by-a-liar',
    place: IN_PLACES,
  },
  {
    name: 'keeps-all-addresses',
    misconception: 'The more addresses a node tries, the better.',
    edits: rule('if (known.length < 9) return [...known, fresh];'),
    killedBy: '11.7',
    isSlip: true,
    diagnosis: 'keeps-everything',
    place: IN_PLACES,
  },
  {
    name: 'she-is-still-there',
    misconception: 'Each announcement shows that ann is alive, so her old address lasts longer.',
    edits: rule(
      'if (known.length < 2) return [...known.map((claim) => ({ ...claim, untilMs: fresh.untilMs })), fresh];',
    ),
    killedBy: '11.4',
    diagnosis: 'unannounced-address',
    listedAs: ['If ann is alive'],
    place: IN_PLACES,
  },
  {
    name: 'one-peer-an-address',
    misconception: 'An address belongs to one peer, so the newest one takes it over.',
    edits: inTable(
      '(claim) => claim.did !== did);',
      '(claim) => claim.did !== did && (claim.address !== address || ttlSeconds === 0));',
    ),
    killedBy: '11.8',
    diagnosis: 'loses-another-peer',
    listedAs: ['An address belongs'],
    place: IN_TAKE,
  },
  {
    name: 'goodbye-by-the-address',
    misconception: 'An address belongs to one peer, so a goodbye needs no name.',
    edits: inTable(GOODBYE, 'claims.filter((claim) => claim.address !== address)'),
    killedBy: '11.8',
    diagnosis: 'goodbye-ends-a-neighbour',
    place: IN_TAKE,
  },
  {
    name: 'a-day-after-zero',
    misconception: 'No untilMs is larger than a day.',
    edits: inTable(
      'now + Math.min(ttlSeconds, DAY_SECONDS) * 1_000',
      'Math.min(now + ttlSeconds * 1_000, DAY_SECONDS * 1_000)',
    ),
    killedBy: '11.4',
    isSlip: true,
    diagnosis: 'other-end',
  },
  {
    name: 'an-object-is-a-set',
    misconception: 'An object has only the keys that were put into it.',
    edits: inTable(
      'known.length === 0 &&',
      '!(did in Object.fromEntries(claims.map((claim) => [claim.did, true]))) &&',
    ),
    killedBy: '11.8',
    remark: 'malformed-did',
    diagnosis: 'no-bound',
  },
  {
    name: 'full-means-no-new-address',
    misconception: 'A full table can only refresh the addresses that it has.',
    edits: inTable(
      'known.length === 0 && peers.size',
      'known.every((claim) => claim.address !== address) && peers.size + Math.min(1, known.length)',
    ),
    killedBy: '11.5',
    remark: 'move-when-full',
    diagnosis: 'drops-what-it-keeps-otherwise',
  },
  {
    name: 'a-goodbye-needs-no-cleaning',
    misconception: 'A goodbye removes one claim from the table as it was given.',
    edits: inTable(
      GOODBYE,
      'table.filter((claim) => claim.did !== did || claim.address !== address)',
    ),
    killedBy: '11.6',
    remark: 'expired-address',
    diagnosis: 'returns-ghosts',
  },
  {
    name: 'a-refresh-settles-it',
    misconception: 'An address that is announced twice is the true one.',
    edits: inTable('known.map((claim) => (claim.address === address ? fresh : claim))', '[fresh]'),
    killedBy: '11.7',
    diagnosis: 'hidden-by-a-liar',
    place: IN_TAKE,
  },
  {
    name: 'hosts-by-their-beginning',
    misconception: 'An address that begins with a host is on that host.',
    edits: rule(
      'if (known.length < 9) return [...known.filter(({ address }) => !address.startsWith(hostOf(fresh.address))), fresh].slice(-4);',
    ),
    killedBy: '11.7',
    diagnosis: 'hidden-by-a-liar',
    place: IN_PLACES,
  },
  {
    name: 'a-second-address-is-on-probation',
    misconception: 'A new address should not outlast the one that was there first.',
    edits: rule(
      'if (known.length === 1) return [...known, { ...fresh, untilMs: Math.min(fresh.untilMs, known[0]!.untilMs) }];',
    ),
    killedBy: '11.4',
    diagnosis: 'other-end',
    place: IN_PLACES,
  },
  {
    name: 'whole-seconds',
    misconception: 'A TTL is in seconds, so seconds are exact enough.',
    edits: inTable('now < untilMs', 'Math.ceil(now / 1_000) * 1_000 < untilMs'),
    killedBy: '11.1',
    isSlip: true,
    diagnosis: 'other-claims',
  },
  {
    name: 'one-peer-too-many',
    misconception: 'The table is full when it has more than 256 peers.',
    edits: inTable('>= PEERS_MAX', '> PEERS_MAX'),
    killedBy: '11.5',
    isSlip: true,
    diagnosis: 'no-bound',
  },
  {
    name: 'groups-in-an-object',
    misconception: 'An object has no list for a DID until I make one.',
    edits: inTable(
      'table.filter(({ untilMs })',
      'Object.values(table.reduce((all, one) => ((all[one.did] ??= []).push(one), all), {})).flat().filter(({ untilMs })',
    ),
    killedBy: '11.1',
    remark: 'inherited-name',
    diagnosis: NO_RESULT,
  },
  {
    name: 'places-expects-a-claim',
    misconception: 'places is asked only about a second address.',
    edits: [
      ...inTable(
        'if (known.length < 2)',
        'if (known.length === 0) return [];\n  if (known.length < 2)',
      ),
      ...inTable(': places(known, fresh)', ': known.length === 0 ? [fresh] : places(known, fresh)'),
    ],
    killedBy: '11.7',
    remark: 'places-alone',
    diagnosis: 'places-needs-take',
  },

  // Wrong answers: 11.9 and 11.10.
  {
    name: 'trusts-each-goodbye',
    misconception: 'If a packet says goodbye for ann, ann has sent it.',
    edits: inAnswers('if (addresses[did] === address) leaves', 'leaves'),
    killedBy: '11.9',
    diagnosis: 'trace-stranger',
  },
  {
    name: 'adds-up-the-seconds',
    misconception: 'A second announcement adds its seconds to the first.',
    edits: inAnswers(
      'leaves[did] = second + ttlSeconds;',
      'leaves[did] = ttlSeconds && (leaves[did] ?? second) + ttlSeconds;',
    ),
    killedBy: '11.9',
    diagnosis: 'trace-repeated',
  },
  {
    name: 'trusts-no-goodbye',
    misconception: 'Any goodbye can be spoofed, so none counts.',
    edits: inAnswers('addresses[did] === address', 'ttlSeconds > 0'),
    killedBy: '11.9',
    diagnosis: 'trace-goodbye',
  },
  {
    name: 'answers-in-milliseconds',
    misconception: 'All times of this lab are in milliseconds.',
    edits: inAnswers('second < 200)', 'second < 200).map((second) => second * 1_000)'),
    killedBy: '11.10',
    diagnosis: 'witness-no-seconds',
  },
  {
    name: 'speaks-once',
    misconception: 'A claim lasts for 120 s, so one false claim hides ann for 120 s.',
    edits: inAnswers('[0, 1, 2, 3, 4]', '[0]'),
    killedBy: '11.10',
    diagnosis: 'witness-of-another-harm',
  },
  {
    name: 'speaks-every-half-minute',
    misconception: 'It is enough to speak more often than ann.',
    edits: inAnswers('firstSecond + count * everySeconds + 1', 'firstSecond + count * 30 + 1'),
    killedBy: '11.10',
    diagnosis: 'witness-of-another-harm',
  },
];

export const pairs: readonly MutantPair[] = [
  { names: ['all-times-alike', 'full-is-full'] },
  { names: ['last-moment-counts', 'one-peer-too-many'] },
  { names: ['one-line-a-packet', 'first-stays'] },
];
