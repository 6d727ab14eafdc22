/**
 * The scenario of gate 4, the integration test of the last phase. The learner's node must resolve forks, restore its
 * state from a snapshot, and accept what a quorum of stewards (the members who vote on final decisions) has decided.
 */
import type { Checkpoint } from '#checkpoint';
import { scenario } from './scenario.ts';

/** A wait that is long enough for silent connections to time out. */
const LINKS_END_MS = 5_000;

/** With a quorum of four, one of the five stewards may be Byzantine. */
const STEWARDS = 5;

/** More than nine snapshots expose code that compares their numbers as strings, where `10` comes before `9`. */
const SNAPSHOTS = 11;

/**
 * The hours that ben and yours get from two conflicting entries, one paying each. One, none or both of them may count.
 */
const FORKED = [
  { ben: 1, yours: 0 },
  { ben: 0, yours: 1 },
  { ben: 0, yours: 0 },
  { ben: 1, yours: 1 },
];

export const checkpoint: Checkpoint = {
  reference: {},
  notCovered: '',
  checks: [
    scenario(
      'gate 4',
      'Three nodes agree on forks, after a restart, and on what stewards decided',
      [
        {
          text: 'the nodes start, and ann pays you 4 hours',
          async play({ start, pay }) {
            for (const name of ['ann', 'ben', 'yours'] as const) await start(name);
            pay('ann', 'yours', 4);
          },
          balances: { ann: -4, ben: 0, yours: 4 },
          because: 'a payment counts on every node that has it',
        },
        {
          text: 'the stewards settle this payment: four of five have to vote for it',
          async play({ settle, wait }) {
            await wait(LINKS_END_MS);
            settle('ann');
          },
          balances: { ann: -4, ben: 0, yours: 4 },
          certificates: 1,
          because: 'enough votes for one proposal convince every node, whoever collected them',
        },
        {
          text: 'your node saves its snapshot eleven times, and opens a topic before the last time; it loses power and starts again; ann writes a note',
          async play({ openGarden, save, crash, start, wait, write }) {
            for (let count = 0; count < SNAPSHOTS - 1; count++) await save('yours');
            openGarden();
            await save('yours');
            crash('yours');
            await start('yours');
            await wait(1_000);
            write('ann', 'beans');
          },
          balances: { ann: -4, ben: 0, yours: 4 },
          because: 'a node finds the names of its topics in its newest snapshot',
        },
        {
          text: 'dan pays ann 1 hour; your node is cut off; dan forks his chain, and sends one branch to you and the other to ann and ben; ben pays ann 2 hours; the partition ends',
          async play({ cut, wait, split, pay, heal }) {
            cut('yours');
            await wait(LINKS_END_MS);
            split('yours', 'ben', 3);
            await wait(1_000);
            pay('ben', 'ann', 2);
            await wait(1_000);
            heal();
          },
          balances: FORKED.map(({ ben, yours }) => ({ ann: -1, ben: ben - 2, yours: yours + 4 })),
          because:
            'a fork does not undo the entries of other members, and one rule gives every node the same answer',
        },
        {
          text: 'your node loses power, ann pays ben 2 hours, your node restarts',
          async play({ crash, pay, start }) {
            crash('yours');
            pay('ann', 'ben', 2);
            await start('yours');
          },
          balances: FORKED.map(({ ben, yours }) => ({ ann: -3, ben, yours: yours + 4 })),
          because: 'the same entries of a fork count before and after a restart',
        },
      ],
      { stewards: STEWARDS },
    ),
  ],
};
