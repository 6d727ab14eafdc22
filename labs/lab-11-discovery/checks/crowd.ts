/**
 * Checks 11.5 and 11.6 of lab 11 (discovery) test a full table. A Sybil attack fills it with peers that do not exist,
 * and addresses that expire must free their slots.
 */
import { check, type Check } from '#checkpoint';
import { PEERS_MAX, type Sighting } from '../given.ts';
import { ALL, ALL_OWNERS, asInControl, bounded, listed, others, swept } from './laws.ts';
import { mixedPlays, withoutGoodbyes } from './mixed.ts';
import { playing, probing, TWO_PEERS } from './playing.ts';
import { announces, inTime, leaves, LONG_SECONDS, timed, type Play } from './plays.ts';

const PLACE = { file: 'table.ts', symbol: 'take' };

const annAt = (host: number, ttlSeconds?: number): Sighting =>
  announces('ann', `10.0.0.${host}:7001`, ttlSeconds);
const [ann, ben, cleo] = [
  annAt(1),
  announces('ben', '10.0.0.9:7001'),
  announces('cleo', '10.0.0.8:7001'),
];
const gone = ({ did, address }: Sighting): Sighting => leaves(did, address);

/** Starts a play (a packet sequence) with invented peers in all slots but one, which ann takes. */
const full = (play: Play): Play => ({ sybils: PEERS_MAX - 1, ...play });

const withRoom = ({ steps }: Play): Play => ({ sybils: 2, steps });

const crowdCheck: Check = check({
  id: '11.5',
  law: `A table has room for ${PEERS_MAX} peers, and a new peer evicts none`,
  points: 12,
  place: PLACE,
  after: ['11.2'],
  inputs: (): readonly Play[] => [
    TWO_PEERS,
    full(inTime(ann, ben, ann, cleo)),
    // ann moves, and then frees her slot.
    full(inTime(ann, annAt(2), gone(cleo), gone(ann), ben, gone(annAt(2)), ben, ann)),
    // A peer with several addresses takes one slot.
    { sybils: PEERS_MAX - 2, isSpread: true, ...inTime(ann, annAt(2), ben, cleo) },
    // ann's address expires before all others, or after them.
    ...[60, 2 * LONG_SECONDS].map((ttl) =>
      full(inTime(annAt(1, ttl), { ...ben, ttlSeconds: 120 }, cleo)),
    ),
    ...mixedPlays(4, { dids: ['ann', 'ann', 'ben'] })
      .map(withoutGoodbyes)
      .map(full),
  ],
  ...playing({ also: ALL, controlOf: withRoom, inControl: ['11.2', '11.3', '11.4', '11.7'] }),
  probes: [
    {
      name: 'move-when-full',
      inputs: () =>
        [annAt(2), announces('ann', '10.0.0.1:7002')].map((moved) => full(inTime(ann, moved, ann))),
      text: () => 'take drops a second address of ann if the table is full',
      judge: probing({ own: [asInControl] }),
    },
  ],
  proves: (count) => `${count} runs with up to ${PEERS_MAX - 1} invented peers before ann`,
});

const keepingExpired = (play: Play): Play => ({ ...play, keepsExpired: true });
const withoutExpired = (play: Play): Play => ({ ...play, keepsExpired: false });

/** Each kind of packet comes at the moment at which an address of ann expires. */
const AT_THE_END: readonly Play[] = [ben, cleo, gone(ben), gone(cleo), ann, annAt(2)].map(
  (sighting) => timed([0, annAt(1, 1)], [0, ben], [1_000, sighting]),
);

const roomCheck: Check = check({
  id: '11.6',
  law: 'An expired address takes no slot',
  points: 10,
  place: PLACE,
  after: ['11.2'],
  inputs: (): readonly Play[] =>
    [
      TWO_PEERS,
      // ann's slot is free after her TTL, and already at the exact moment when it ends.
      ...[20_000, 10_000].map((atMs) =>
        full(timed([0, annAt(1, 10)], [atMs, ben], [atMs + 1, ann])),
      ),
      full(timed([0, ann], [2 * LONG_SECONDS * 1_000, ben])),
      // Expired addresses take none of the slots of their own peer.
      ...[1, 2, 4].map((lasting) =>
        timed(...[1, 2, 3, 4].map((host) => [0, annAt(host, host === lasting ? 60 : 1)] as const), [
          5_000,
          annAt(5),
        ]),
      ),
      ...AT_THE_END,
      ...mixedPlays(30, { dids: ['ann', 'ann', 'ann', 'ben'], ttls: [1, 2, 3, 120] }),
    ].map(keepingExpired),
  ...playing({
    also: [listed, others, bounded, asInControl],
    controlOf: withoutExpired,
    inControl: ALL_OWNERS,
  }),
  probes: [
    {
      name: 'expired-address',
      inputs: () =>
        [
          ...AT_THE_END,
          {
            sybils: PEERS_MAX,
            leftover: { did: 'ann', address: ann.address, untilMs: 50 },
            ...timed([5_000, ann]),
          },
        ].map(keepingExpired),
      text: ({ sybils }: Play) =>
        `take mishandles an expired address of ann${sybils ? ' in a full table' : ''}`,
      judge: probing({ also: [swept, ...ALL], controlOf: withoutExpired, inControl: ALL_OWNERS }),
    },
  ],
  proves: (count) => `${count} runs in which addresses expire, some of them in a full table`,
});

export const crowdChecks: readonly Check[] = [crowdCheck, roomCheck];
