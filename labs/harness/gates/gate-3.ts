/**
 * The scenario of gate 3, the integration test that adds signed records, gossip and the pull protocol. In an unreliable
 * network, the learner's node must refuse forgeries and fetch the entries that it has missed.
 */
import type { Checkpoint } from '#checkpoint';
import { scenario } from './scenario.ts';

/** A wait that is long enough for silent connections to time out. */
const LINKS_END_MS = 5_000;

export const checkpoint: Checkpoint = {
  reference: {},
  notCovered: '',
  checks: [
    scenario('gate 3', 'Three nodes hold the same entries, in spite of losses and forgeries', [
      {
        text: 'the nodes start, and ann pays you 4 hours',
        async play({ start, pay }) {
          for (const name of ['ann', 'ben', 'yours'] as const) await start(name);
          pay('ann', 'yours', 4);
        },
        balances: { ann: -4, ben: 0, yours: 4 },
        because: 'a node asks for what it has missed, and counts every entry that is genuine',
      },
      {
        text: 'dan forges a payment of 50 hours from ann',
        async play({ forge, wait }) {
          forge('ann', 50);
          await wait(1_000);
        },
        balances: { ann: -4, ben: 0, yours: 4 },
        because: 'an entry counts only if the key of its author has signed it',
      },
      {
        text: 'your node is cut off; ann pays ben 2 hours, and dan sends your node this entry, changed to 20 hours; the partition ends',
        async play({ cut, pay, wait, change, heal }) {
          cut('yours');
          pay('ann', 'ben', 2);
          await wait(LINKS_END_MS);
          change('ann', 'yours', 20);
          await wait(1_000);
          heal();
        },
        balances: { ann: -6, ben: 2, yours: 4 },
        because:
          'the id of an entry is computed from its content, so a changed entry has another id',
      },
      {
        text: 'ann pays ben 1 hour and you pay ann 3 hours, and both messages are lost',
        async play({ cut, pay, wait, heal }) {
          cut('yours');
          pay('ann', 'ben', 1);
          pay('yours', 'ann', 3);
          await wait(500);
          heal();
        },
        balances: { ann: -4, ben: 3, yours: 1 },
        because: 'nodes compare from time to time what they hold, and ask for what they lack',
      },
      {
        text: 'your node loses power, ann and ben write 20 entries, your node restarts',
        async play({ crash, pay, wait, start }) {
          crash('yours');
          for (let count = 0; count < 10; count++) {
            pay('ann', 'ben', 1);
            pay('ben', 'ann', 1);
          }
          await wait(LINKS_END_MS);
          await start('yours');
        },
        balances: { ann: -4, ben: 3, yours: 1 },
        because:
          'a node asks again until it has everything that the version vectors of its peers show',
      },
      {
        text: 'your node is cut off; dan signs two chains of 100 entries, one for your node and one for ann and ben; the partition ends',
        async play({ cut, wait, fork, heal }) {
          cut('yours');
          await wait(LINKS_END_MS);
          fork('yours', 'ben', 100);
          await wait(1_000);
          heal();
        },
        balances: { ann: -4, ben: 4, yours: 1 },
        because: 'both chains have the same length, so only a Bloom filter shows what a node lacks',
      },
    ]),
  ],
};
