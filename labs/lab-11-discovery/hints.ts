/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

export const hints: Hints = {
  '11.1': [
    'A claim lasts from 0 ms until 1000 ms. Does it still count at 999 ms, and at 1000 ms?',
    'Compare now with untilMs. There are two ways to compare, and they differ in one millisecond.',
    'Keep the claims for which now is smaller than untilMs.',
  ],
  '11.2': [
    'A peer is announced every 40 s. After an hour, how many lines about it should the table have?',
    'There are two cases: the table has this address of this peer already, or it does not.',
    'If the address is there, replace its claim by the new one. If it is not, ask places for the claims of this peer, and put them next to the claims of the other peers. places can begin by returning only the new claim.',
  ],
  '11.3': [
    'A peer can have two addresses in the table. Which of them does a goodbye end?',
    'mallory can send a goodbye of ann, but only with an address at her own host. So the address matters, and the DID too.',
    'If ttlSeconds is 0, remove the claim with this DID and this address, and keep all others.',
  ],
  '11.4': [
    'Look at the names: ttlSeconds, now, untilMs. Which units do they have?',
    'A packet can claim any number of seconds up to 4 294 967 295. What is the most that you believe?',
    'Take the smaller one of ttlSeconds and the seconds of a day. Multiply it by 1000, and add now.',
  ],
  '11.5': [
    'The table is full, and a packet comes. Is it about a peer that is in the table, or about another one?',
    'Somebody who invents a thousand peers has no advantage if those who came first may stay.',
    'Count the peers, not the claims. If there are PEERS_MAX of them and the new one is not among them, the table stays as it is.',
  ],
  '11.6': [
    'The table is full of claims that were over an hour ago. Does anybody remove them before take is called?',
    'You have written a function that leaves out what is over.',
    'Call current at the beginning of take, and go on only with its result.',
  ],
  '11.7': [
    'Put yourself in the place of the liar. You can announce ann as often as you like. Which address does the node drop then, and when?',
    'A liar can choose the port and the TTL, and he can come before ann. He cannot choose his host, and hostOf shows it.',
    'Keep at least two claims. If a host has one of them already, its new claim replaces that one, so a liar with one host replaces only lies.',
  ],
  '11.8': [
    'Two nodes run on one computer, and one of them ends. What do their addresses have in common?',
    'An address can belong to one peer now, and to another one a minute later.',
    'Wherever you look for a claim, compare both: the DID and the address.',
  ],
  '11.9': [
    'Take one peer at a time, and read only the packets about it. Which of them can change its claim?',
    'A goodbye at another address changes nothing. An announcement at the same address replaces the one before.',
    'For each peer, take the last packet with its own address. Add its seconds to the second at which it came. A goodbye has 0 seconds.',
  ],
  '11.10': [
    'After each announcement of ann, the node has the true address again. How long should this last?',
    'The last announcement wins until the next one comes.',
    'Write down the seconds at which ann announces herself. Send a false claim directly after each of them.',
  ],
};
