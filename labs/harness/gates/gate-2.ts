/**
 * The scenario of gate 2, the integration test that adds the mailbox, the trust gate and the ledger. The learner's node
 * handles requests one at a time, limits the rate of each member, and enforces credit limits.
 */
import type { Checkpoint } from '#checkpoint';
import { scenario } from './scenario.ts';

export const checkpoint: Checkpoint = {
  reference: {},
  notCovered: '',
  checks: [
    scenario('gate 2', 'Three nodes agree on every debt, although one member keeps no rules', [
      {
        text: 'the nodes start, and you request three payments to ben at once',
        async play({ start, pay }) {
          for (const name of ['ann', 'ben', 'yours'] as const) await start(name);
          for (const hours of [1, 2, 3]) pay('yours', 'ben', hours);
        },
        balances: { ann: 0, ben: 6, yours: -6 },
        because: 'a node carries out every request once, and all nodes count the entries',
      },
      {
        text: 'dan has a credit limit of 100 hours, but signs a payment of 150 to you; then you pay ann 2 hours',
        async play({ overdraw, pay, wait }) {
          overdraw('yours', 150);
          await wait(1_000);
          pay('yours', 'ann', 2);
        },
        balances: { ann: 2, ben: 6, yours: -8 },
        because: 'a node judges an entry by what its author had seen, so all nodes refuse this one',
      },
      {
        text: 'dan sends your node 1 000 messages a second; meanwhile ann pays you 5 hours',
        play({ flood, pay }) {
          flood('yours', 1_000, 5);
          pay('ann', 'yours', 5);
        },
        balances: { ann: -3, ben: 6, yours: -3 },
        because: 'a flood uses up the rate limit of its sender, and of nobody else',
      },
      {
        text: 'your node loses power, ben pays ann 5 hours, your node restarts',
        async play({ crash, pay, start }) {
          crash('yours');
          pay('ben', 'ann', 5);
          await start('yours');
        },
        balances: { ann: 2, ben: 1, yours: -3 },
        because: 'balances are the sum of the stored entries, each judged as before',
      },
    ]),
  ],
};
