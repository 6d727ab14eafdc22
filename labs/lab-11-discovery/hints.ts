/**
 * The hints of lab 11 (discovery). Each check has three: how to think about the task, the idea, and the steps. No hint
 * gives the code.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '11.1': [
    'An address lasts from 0 ms until 1000 ms. Does it still count at 999 ms, and at 1000 ms?',
    'Compare now with untilMs. There are two ways to compare, and they differ in one millisecond.',
    'Keep the claims for which now is smaller than untilMs.',
  ],
  '11.2': [
    'A peer is announced every 40 s. After an hour, how many rows about it should the table have?',
    'There are two cases: the table has this address of this peer already, or it does not.',
    'If the peer has this address, replace that claim by the new one. If not, ask places which claims of this peer to keep, and put them next to the claims of the other peers. places can begin by returning only the new claim.',
  ],
  '11.3': [
    'A peer can have two addresses in the table. Which of them does a goodbye end?',
    'mallory can spoof a goodbye of ann, but only with an address at her own host. The address matters as well as the DID.',
    'If ttlSeconds is 0, remove the claim with this DID and this address, and keep all others.',
  ],
  '11.4': [
    'Look at the names: ttlSeconds, now, untilMs. Which units do they have?',
    'A packet can have any TTL up to 4 294 967 295 seconds. What is the most that you believe? Each announcement starts the TTL again.',
    'Take the smaller one of ttlSeconds and the seconds of a day. Multiply it by 1000, and add now.',
  ],
  '11.5': [
    'The table is full, and a packet arrives. Is it about a peer that is in the table, or about another one?',
    'Somebody who invents a thousand peers has no advantage if those who came first may stay.',
    'Collect the DIDs of the table in a Set. If there are PEERS_MAX of them and the announced one is not among them, add nothing.',
  ],
  '11.6': [
    'The table is full of addresses that expired an hour ago. Does anybody remove them before take is called?',
    'You have written a function that leaves out what has expired.',
    'Call current at the beginning of take, and go on only with its result.',
  ],
  '11.7': [
    'Think like the attacker. You can announce ann as often as you like. Which address does the node drop then, and when?',
    'An attacker can choose the port and the TTL, and can come before ann. The host cannot be chosen, and hostOf shows it.',
    'Keep one claim for each host: drop the known claim that has the host of the new one, and add the new one. If there are more than four, drop the first.',
  ],
  '11.8': [
    'Two nodes run on one computer, and one of them ends. What do their addresses have in common?',
    'An address can belong to one peer now, and to another one a minute later.',
    'Wherever you look for a claim, compare both: the DID and the address.',
  ],
  '11.9': [
    'Take one peer at a time, and read only the packets about it. Which of them can change its address?',
    'A goodbye at another address changes nothing. An announcement at the same address replaces the one before.',
    'For each peer, take the last packet with the address at which it was announced. Add its TTL to the second at which it arrived. A goodbye has the TTL 0.',
  ],
  '11.10': [
    'After each announcement of ann, the node has the true address again. How long should this last?',
    'The last announcement wins until the next one arrives.',
    'Write down the seconds below 200 at which ann announces herself. Send yours in the same seconds, because ann is first in each.',
  ],
};

/** The hints for failures whose cause the check has recognised. */
export const hintsByDiagnosis: HintsByDiagnosis = {
  'believed-too-long': [
    'Try your comparison with `now` equal to untilMs. That claim must be left out.',
  ],
  'other-claims': [
    'current only filters. Compare `now` with untilMs as they are, without rounding, and keep the claims themselves.',
  ],
  'address-twice': [
    'If a claim has this DID and this address, put the new one in its position. Only a new address goes to places.',
  ],
  'keeps-its-first-end': [
    'Follow a known address through take. Its claim must be replaced by one with a new untilMs, and the test for a full table must not stop a DID that is in the table.',
  ],
  'not-listed in places': [
    'places is also asked about the first address of a peer. If `known` is empty, the result must have `fresh`.',
  ],
  'not-listed in 11.5': [
    'A peer can have several rows. Compare the number of different DIDs with PEERS_MAX, without the new one.',
  ],
  'changes-the-old-table': [
    'push, splice, sort and assignments to a claim change what the caller holds. Build a new array with filter or map, and a new object for a refreshed claim.',
  ],
  'goodbye-ignored': [
    'A goodbye is an announcement whose ttlSeconds is 0. Handle it before the other cases: return the table without the claim that has this DID and this address.',
  ],
  'goodbye-ends-another-address': [
    'Remove a claim only if its DID and its whole address, with the port, are those of the goodbye.',
  ],
  'goodbye-ends-a-neighbour': [
    'Two peers can have the same address. Remove a claim only if its DID matches too.',
  ],
  'ttl-in-milliseconds': [
    'Multiply the seconds by 1 000 before you add them to `now`. Check that your limit of a day has the unit of what it limits.',
  ],
  'longer-than-a-day': [
    'Limit ttlSeconds to 86 400 before you compute untilMs, both for a new address and for a refreshed one.',
  ],
  'other-end': [
    'Limit the TTL to a day first, and add `now` afterwards. No older claim has a part in the result, even if it would last longer.',
  ],
  'other-end in places': [
    'places only chooses among claims. Return `fresh` with the untilMs that it came with.',
  ],
  'unannounced-address': [
    'A spoofed address would last as long as the real peer announces itself. Keep or drop the other claims of this peer, but leave their untilMs as it is.',
  ],
  'no-bound': [
    'Count the different DIDs before you add a new one. With exactly PEERS_MAX of them, the table is full already.',
  ],
  'loses-another-peer': [
    'Split the table by DID first, and pass on the unexpired claims of all other peers, also those at the same address. If the table is full, it is the new peer that stays out.',
  ],
  'refused-by-ghosts': ['Count and search in the result of current, and not in `table` itself.'],
  'hidden-by-a-liar': [
    'The attacker can be first, last and most frequent, with any port and TTL. What do all of the spoofed addresses still have in common?',
    'Let a new address replace a claim of its own host, so that one host cannot push out another. Compare the results of hostOf with ===, and keep room for at least two hosts.',
  ],
  'hidden-by-a-liar in take': [
    'Leave places as it is. In take, a known address replaces only its own claim, and the other claims of the peer stay in their order. For a new address, keep all that places returns.',
  ],
  'keeps-everything': [
    'places must return at most four claims, with `fresh` counted. When you choose one to drop, think of which host has sent the most.',
  ],
};
