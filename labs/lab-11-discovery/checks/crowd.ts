/** 11.5 and 11.6: a Sybil attack fills the table with peers that do not exist. */
import { check, type Check, type TraceLine } from '#checkpoint';
import { INHERITED_NAMES } from '#labs/harness/checks/awkward.ts';
import { PEERS_MAX, type Claim, type Sighting, type Table } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { bounded, placed, swept, TIMED } from './laws.ts';
import { mixedPlays } from './mixed.ts';
import { withPlays } from './playing.ts';
import {
  announces,
  inTime,
  leaves,
  LONG_SECONDS,
  MALLORY,
  QUOTED,
  sybil,
  timed,
  type Play,
} from './plays.ts';

const PLACE = { file: 'table.ts', symbol: 'take' };
const SYBILS = 270;
const ANN = { did: 'ann', address: '10.0.0.1:7001' };

const peersIn = (table: Table, now: number): ReadonlySet<string> =>
  new Set(table.filter(({ untilMs }) => now < untilMs).map(({ did }) => did));

interface Crowd {
  /** How many invented peers come before ann. */
  readonly before: number;
  /** ann is announced at a second address too, by the attacker. */
  readonly isDoubled: boolean;
}

interface Crowded {
  readonly peersMax: number;
  /** The first invented peer after which there are too many peers. */
  readonly tooManyAt?: number;
  /** The first invented peer after which ann is gone. */
  readonly goneAt?: number;
  /** ann is announced again in the full table, and her address does not last longer. */
  readonly isStale: boolean;
}

const crowdText = ({ before, isDoubled }: Crowd): string =>
  [
    before === 0
      ? `ann, then ${SYBILS} invented peers`
      : `${before} invented peers, then ann, then ${SYBILS - before} invented peers`,
    isDoubled ? '; the attacker announces ann too' : '',
  ].join('');

const crowdCheck: Check = check({
  id: '11.5',
  law: `A table has room for ${PEERS_MAX} peers, and a new peer evicts none`,
  points: 12,
  place: PLACE,
  after: ['11.2'],
  inputs: ({ random }): readonly Crowd[] => [
    { before: 0, isDoubled: false },
    { before: random.integer(PEERS_MAX), isDoubled: false },
    { before: PEERS_MAX - 1, isDoubled: false },
    { before: random.integer(PEERS_MAX), isDoubled: true },
  ],
  observe(parts, { before, isDoubled }: Crowd): Crowded {
    const { take } = functionsOf(parts);
    let [table, now]: [Table, number] = [[], 0];
    const comes = (sighting: Sighting): ReadonlySet<string> => {
      now += 1;
      table = take(table, now, sighting);
      return peersIn(table, now);
    };
    let peersMax = 0;
    let tooManyAt: number | undefined;
    let goneAt: number | undefined;
    for (let number = 1; number <= SYBILS; number++) {
      if (number === before + 1) {
        comes({ ...ANN, ttlSeconds: LONG_SECONDS });
        if (isDoubled) comes({ did: 'ann', address: `${MALLORY}:7001`, ttlSeconds: LONG_SECONDS });
      }
      const peers = comes(sybil(number));
      peersMax = Math.max(peersMax, peers.size);
      if (peers.size > PEERS_MAX) tooManyAt ??= number;
      if (number > before && !peers.has('ann')) goneAt ??= number;
    }
    const endOf = (): number =>
      Math.max(0, ...table.filter(({ did }) => did === 'ann').map(({ untilMs }) => untilMs));
    const oldEnd = endOf();
    comes({ ...ANN, ttlSeconds: LONG_SECONDS });
    return {
      peersMax,
      ...(tooManyAt !== undefined && { tooManyAt }),
      ...(goneAt !== undefined && { goneAt }),
      isStale: endOf() <= oldEnd,
    };
  },
  judge(crowd, { peersMax, tooManyAt, goneAt, isStale }) {
    const input = crowdText(crowd);
    const lineOf = (number: number, text: string): readonly TraceLine[] => [
      ...(number > 1 ? [{ text: `sybil ${number - 1} comes` }] : []),
      { text: `sybil ${number} comes`, bad: true, mark: text },
    ];
    if (tooManyAt !== undefined) {
      return {
        diagnosis: 'no-bound',
        headline: `The table has ${peersMax} peers`,
        input,
        saw: `${peersMax} peers`,
        expected: `at most ${PEERS_MAX}`,
        because: 'one host can invent as many peers as it likes, and the node would dial them all',
        trace: lineOf(tooManyAt, `${PEERS_MAX + 1} peers`),
      };
    }
    if (goneAt !== undefined) {
      return {
        diagnosis: 'pushed-out',
        headline: `sybil ${goneAt} comes, and ann is gone`,
        input,
        saw: 'ann is not in the table',
        expected: 'ann stays until her address expires',
        because: 'a DID costs nothing, so an attacker could remove every peer in this way',
        trace: lineOf(goneAt, 'ann is gone'),
      };
    }
    if (peersMax < PEERS_MAX) {
      return {
        diagnosis: 'places-left-free',
        headline: `The table refuses peers, and has only ${peersMax}`,
        input,
        saw: `at most ${peersMax} peers`,
        expected: `${PEERS_MAX} peers`,
        because: `there is room for ${PEERS_MAX} different DIDs, however many addresses each has`,
      };
    }
    if (!isStale) return undefined;
    return {
      diagnosis: 'full-for-everybody',
      headline: 'The table is full, and ann can no longer refresh her address',
      input: `${input}; then ann is announced again`,
      saw: 'her untilMs is the same as before',
      expected: 'a later untilMs',
      because: 'she is in the table already, so she needs no new slot',
    };
  },
  inputText: crowdText,
  proves: () => `${SYBILS} invented peers, and ann among the first ${PEERS_MAX} peers`,
});

interface Expired {
  /** The invented peers expire this many milliseconds before ann comes. */
  readonly afterMs: number;
  readonly ttlSeconds: number;
}

interface Refused {
  /** ann is in the table, although she comes before the others expire. */
  readonly isEarly: boolean;
  /** ann is in the table if she comes after the others have expired. */
  readonly isLate: boolean;
  /** An expired claim is still in the table after ann was refused. */
  readonly keepsOver: boolean;
  /** An expired address of her own gets ann into the full table. */
  readonly isRevived: boolean;
}

const expiredText = ({ afterMs, ttlSeconds }: Expired): string =>
  `${PEERS_MAX} invented peers for ${ttlSeconds} s each; ann comes ${afterMs} ms after they expire`;

const roomCheck: Check = check({
  id: '11.6',
  law: 'An expired address takes no slot',
  points: 10,
  place: PLACE,
  after: ['11.2'],
  inputs: ({ random }): readonly Expired[] => [
    { afterMs: 0, ttlSeconds: 10 },
    {
      afterMs: random.integer(1_000),
      ttlSeconds: 1 + random.integer(120),
    },
  ],
  observe(parts, { afterMs, ttlSeconds }: Expired): Refused {
    const { take } = functionsOf(parts);
    let table: Table = [];
    for (let number = 1; number <= PEERS_MAX; number++) {
      table = take(table, 0, sybil(number, ttlSeconds));
    }
    const isThereAt = (now: number): boolean =>
      peersIn(take(table, now, { ...ANN, ttlSeconds }), now).has('ann');
    const endMs = ttlSeconds * 1_000;
    const over: Claim = { did: 'sybil 1', address: `${MALLORY}:7001`, untilMs: 0 };
    const refusing = take([...table, over], 0, { ...ANN, ttlSeconds });
    return {
      isEarly: isThereAt(0),
      isRevived: peersIn(
        take([...table, { ...ANN, untilMs: 0 }], 0, { ...ANN, ttlSeconds }),
        0,
      ).has('ann'),
      isLate: isThereAt(endMs + afterMs),
      keepsOver: refusing.some(({ untilMs }) => untilMs <= 0),
    };
  },
  judge(expired, { isEarly, isLate, keepsOver, isRevived }) {
    if (isEarly) {
      return {
        diagnosis: 'no-bound',
        headline: `The table is full, and takes peer ${PEERS_MAX + 1}`,
        input: `${PEERS_MAX} invented peers, and then ann, before they expire`,
        saw: 'ann is in the table',
        expected: `at most ${PEERS_MAX} peers`,
        because: 'only a table with a limit can show which addresses take a slot',
      };
    }
    if (isLate && keepsOver) {
      return {
        diagnosis: 'returns-ghosts',
        headline: 'The table is full, and take returns an address that has expired',
        input: `${PEERS_MAX} invented peers, one of them with a second address that has expired, and then ann`,
        saw: 'the expired address is still in the table',
        expected: 'no expired address',
        because: 'the node dials each address in the table',
      };
    }
    if (isLate && isRevived) {
      return {
        diagnosis: 'no-bound',
        headline: `The table is full, and takes ann as peer ${PEERS_MAX + 1}`,
        input: `${PEERS_MAX} invented peers and an address of ann that has expired; then ann is announced`,
        saw: 'ann is in the table',
        expected: `at most ${PEERS_MAX} peers`,
        because: 'a peer whose addresses have all expired has no slot any more',
      };
    }
    if (isLate) return undefined;
    return {
      diagnosis: 'refused-by-ghosts',
      headline: 'ann is refused, although all other addresses have expired',
      input: expiredText(expired),
      saw: 'ann is not in the table',
      expected: `ann gets one of ${PEERS_MAX} free slots`,
      because: 'take can be called before anybody has removed the expired addresses',
    };
  },
  inputText: expiredText,
  proves: (count) => `${count} plays in which addresses expire, some of them in a full table`,
});

const annAt = (host: number, ttlSeconds?: number): Sighting =>
  announces('ann', `10.0.0.${host}:7001`, ttlSeconds);
const [ann, ben] = [annAt(1), announces('ben', '10.0.0.9:7001')];

/** With ann, the table is full. */
const full = (play: Play): Play => ({ sybils: PEERS_MAX - 1, ...play });

const newcomers = (...dids: readonly string[]): Play =>
  full(inTime(ann, ...dids.map((did) => ({ ...ben, did }))));

const FULL: readonly Play[] = [
  ...[...INHERITED_NAMES, QUOTED.empty].map((did) => newcomers(did)),
  newcomers('an', 'anna', 'Ann'),
  // ann moves, and then frees her slot.
  full(
    inTime(
      ann,
      annAt(2),
      leaves('ann', ANN.address),
      ben,
      leaves('ann', annAt(2).address),
      ben,
      ann,
    ),
  ),
  // A peer with an awkward name takes a slot, and can refresh, move and leave like any other.
  ...['constructor', '__proto__', QUOTED.empty].map((did) =>
    full(
      inTime(
        { ...ann, did },
        ben,
        { ...ann, did },
        { ...annAt(2), did },
        leaves(did, ANN.address),
        ben,
        leaves(did, annAt(2).address),
        ben,
      ),
    ),
  ),
  // A peer with several addresses takes one slot.
  { sybils: PEERS_MAX - 2, isSpread: true, ...inTime(ann, annAt(2), ben, sybil(0)) },
];

const EXPIRING: readonly Play[] = [
  // Whatever the packet does, ann's address is gone from the moment at which it expires.
  ...[
    ben,
    sybil(0),
    leaves('ben', ben.address),
    leaves('cleo', '10.0.0.3:7001'),
    annAt(1),
    annAt(2),
  ].map((sighting) => timed([0, annAt(1, 1)], [0, ben], [1_000, sighting])),
  // In a full table, a peer with two addresses gets a third, a shorter TTL, and a new port.
  full(inTime(ann, annAt(2), annAt(3), annAt(1, 60), announces('ann', '10.0.0.1:7002'))),
  // ann's slot is free at that moment, and not earlier.
  full(timed([0, annAt(1, 1)], [999, ben], [1_000, ben], [1_001, ann])),
  // A goodbye in a full table leaves nothing behind.
  full(inTime(ann, leaves('ben', ben.address), leaves('ann', ANN.address))),
  // Expired addresses take none of the slots of their own peer.
  ...[1, 4].map((lasting) =>
    timed(...[1, 2, 3, 4].map((host) => [0, annAt(host, host === lasting ? 60 : 1)] as const), [
      1_000,
      annAt(5),
    ]),
  ),
  ...mixedPlays(30, { dids: ['ann', 'ann', 'ann', 'ben'] }),
  ...mixedPlays(6, { dids: ['ann', 'ann', 'ben'], sybils: PEERS_MAX - 1 }),
];

export const crowdChecks: readonly Check[] = [
  withPlays(crowdCheck, FULL, [bounded, placed]),
  withPlays(roomCheck, EXPIRING, [swept, bounded, placed, ...TIMED]),
];
