/**
 * Makes a slip (a small mistake) cost the points of only one check in lab 07 (gossip sync). All checks of gossip run
 * the same functions, so each of them has to ignore what another one reports.
 */
import type { Check, Parts } from '#checkpoint';
import type { CreateGossip } from '#contracts/gossip.ts';
import type { Diagnosed } from '#labs/harness/gossip-world/diagnosis.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { adapter } from '../adapter.ts';
import { LOG } from './log.ts';
import { CLOCKS } from './slips.ts';

/**
 * The one check or probe that judges an invariant, by diagnosis or `placeKey`. Other invariants apply in every check.
 */
const OWNERS: { readonly [fault: string]: string } = {
  'delivered-unstored': '07.5',
  'told-the-bringer': '07.5',
  'digest-timer-unusable': '07.5',
  'denies-what-it-holds': '07.6',
  'answers-without-a-word': '07.6',
  'announces-to-a-digest': '07.7',
  'talks-to-itself': 'message-to-itself',
};

/** Whether a broken invariant belongs to another check or probe than this one. */
export const isNotFor =
  (judge: string) =>
  ({ diagnosis, placeKey = '', place }: Diagnosed): boolean => {
    const owner = place?.symbol === 'left' ? '07.5' : (OWNERS[diagnosis] ?? OWNERS[placeKey]);
    return owner !== undefined && owner !== judge;
  };

/** The check in which all nodes run one copy of the code, so that a variable outside `create` shows. */
const SHARING = '07.8';

const withCopyPerNode = (load: () => Parts): Parts => {
  const create: CreateGossip = (options) => adapter(quietly(load)).gossip!(options);
  return { gossip: { create } };
};

/**
 * Wraps a check of gossip so that a slip in the log or the vectors costs no points there. Variables shared between
 * nodes cost points only in the check `SHARING`.
 */
export const chargingOnce = (check: Check): Check => ({
  ...check,
  uses: [...CLOCKS, LOG],
  observe: (parts, input, others, load) =>
    load && check.id !== SHARING
      ? check.observe(withCopyPerNode(load), input, others)
      : check.observe(parts, input, others, load),
});
