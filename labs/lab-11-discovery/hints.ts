/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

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
