/**
 * The scenario of gate 1, the integration test of content addresses and frames. Records cross a byte stream that is
 * split at arbitrary points, and are read again after a power cut.
 */
import type { Checkpoint } from '#checkpoint';
import { scenario } from './scenario.ts';

/** The scenario of gate 1, as one check. */
export const checkpoint: Checkpoint = {
  reference: {},
  notCovered: '',
  checks: [
    scenario('gate 1', 'Three nodes come to the same balances, one of them with your layers', [
      {
        text: 'the nodes start, and ann pays you 10 hours',
        async play({ start, pay }) {
          for (const name of ['ann', 'ben', 'yours'] as const) await start(name);
          pay('ann', 'yours', 10, 'roof repair');
        },
        balances: { ann: -10, ben: 0, yours: 10 },
        because:
          'a payment counts on every node that decodes its frame and computes the same id for it',
      },
      {
        text: 'you pay ben 3 hours, with a memo full of special characters',
        play: ({ pay }) => pay('yours', 'ben', 3, 'Zoë: "5 > 3" \\ tea \u{1F375}, line\nbreak'),
        balances: { ann: -10, ben: 3, yours: 7 },
        because: 'a node refuses a record if it computes another id for it',
      },
      {
        text: 'your node loses power, ben pays ann 5 hours, your node restarts',
        async play({ crash, pay, start }) {
          crash('yours');
          pay('ben', 'ann', 5);
          await start('yours');
        },
        balances: { ann: -5, ben: -2, yours: 7 },
        because: 'a node reads its own records again, and gets from others what it missed',
      },
    ]),
  ],
};
