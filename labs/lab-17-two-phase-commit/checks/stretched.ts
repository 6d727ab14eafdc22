/**
 * The stretched scenes of lab 17 (two-phase commit): long waits, long histories and restarts. They follow the scenes of
 * `scenes.ts`. Add new ones at the end of a list, because tokens name them by their index.
 */
import type { Scene } from '#labs/harness/protocol-world/inputs.ts';
import {
  atEachPoint,
  restart,
  withCrashes,
  withLongHistory,
  withLongWaits,
  withPauses,
  withRestarts,
  withRestartsThroughout,
  type Story,
} from '#labs/harness/protocol-world/stretch.ts';
import { SHARDS } from './clusters.ts';
import { OVERLAP } from './scenes.ts';
import { alone, bothWays, DECIDED, DOOMED, IN_DOUBT, NODES, PAID, PAY, times } from './stories.ts';

/** The messages of a payment arrive one by one, until only the hill lacks the decision. */
const ONE_BY_ONE = 'pass c1 valley, pass valley c1, pass c1 hill, pass hill c1, round c1 valley';
const PAYMENT: Story = { before: PAY, during: ONE_BY_ONE, after: 'calm' };
const WITHIN_A_SHARD: Story = {
  before: 'ask c1 pay ann ben 4',
  during: 'pass c1 valley, pass valley c1',
  after: 'calm',
};
/** A payment begins while the hill's acknowledgement of the last one is on its way. */
const SECOND_PAYMENT: Story = {
  before: `${DECIDED}, round c1 valley, pass c1 hill, ask c1 pay ben eli 3`,
  during: 'round c1 valley, pass c1 hill, pass hill c1, pass hill c1',
  after: 'drop c1, calm',
};
const HILL_IN_DOUBT = `${DECIDED}, round c1 valley, drop hill`;

/** Every message that a shard has ever got arrives again. */
const ALL_AGAIN = 'copy c1 hill all, copy valley hill all, copy hill valley all';
/** A new payment commits, and the old votes do not count for one that is not covered. */
const GOES_ON = `calm, ask c1 pay ann eli 30, round c1 hill, copy valley c1 all, calm, ${alone('c2 pay dora ann 3')}`;

/** Two payments that cancel each other, so that any number of them is covered. */
const thereAndBack = (one: string, other: string, delivery: string): string =>
  `ask c1 pay ${one} ${other} 1, ${delivery}, ask c1 pay ${other} ${one} 1, ${delivery}`;

/** A hundred payments lie between `before` and `after`. */
const withManyPayments = (story: Story): Scene[] => withLongHistory(story, 50);

/** Only the valley knows of the hours that cover the second payment. */
export const LONG_VOTES: readonly Scene[] = [alone('c1 pay ben ann 5', 'c1 pay ann dora 14')];

export const LONG_AT_MOST_ONCE: readonly Scene[] = [
  ...bothWays(withLongWaits(PAYMENT, SHARDS)),
  ...withLongWaits({ before: DECIDED, during: 'drop c1', after: 'calm' }, SHARDS),
  ...withManyPayments({
    before: PAID,
    during: thereAndBack('ben', 'eli', 'release'),
    after: `${ALL_AGAIN}, ${GOES_ON}`,
  }),
  ...bothWays(
    withManyPayments({
      before: HILL_IN_DOUBT,
      during: thereAndBack('ben', 'ann', 'exchange c1 valley'),
      after: 'drop hill, calm',
    }),
  ),
];

const READS = 'ask valley read ann, ask hill read dora';

export const LONG_OVERLAP: readonly Scene[] = [
  // The hill has voted yes, and c1 lacks the vote of the valley, which is a no.
  ...bothWays(withLongWaits({ before: DOOMED, during: 'drop valley', after: 'calm' }, SHARDS)),
  ...withLongWaits({ ...WITHIN_A_SHARD, during: 'pass c1 valley' }, SHARDS),
  ...bothWays([
    // A read comes at each point of a payment, also of one within a shard.
    ...atEachPoint(PAYMENT, READS),
    ...atEachPoint(WITHIN_A_SHARD, 'ask valley read ann'),
    // A shard with three open reads gets no last read, which could wake a read that it has forgotten.
    ...atEachPoint(WITHIN_A_SHARD, times(3, 'ask valley read ben')),
    ...atEachPoint(PAYMENT, times(3, 'ask hill read dora')),
    // All that c1 and the valley have told each other arrives again, while the hill is cut off.
    ...atEachPoint(PAYMENT, 'copy c1 valley all, copy valley c1 all, drop hill'),
    // A lock holds however long the decision takes, against reads and against payments that wait.
    ...withLongWaits(
      { before: HILL_IN_DOUBT, during: 'ask hill read dora', after: `${READS}, calm` },
      SHARDS,
    ),
    ...withLongWaits(
      {
        before: 'ask c1 pay ann dora 7, round c1 valley, round c1 hill',
        during: 'round c1 hill, ask c2 pay ann ben 6, round c2 valley',
        after: 'exchange c2 valley, ask c2 pay ann ben 6, exchange c2 valley, calm',
      },
      ['c1'],
    ),
    // An abort must reach a shard that has locked, however late.
    ...withManyPayments({
      before: `${DOOMED}, round c1 valley, round c1 valley, drop hill`,
      during: thereAndBack('ben', 'ann', 'exchange c1 valley'),
      after: 'drop hill, calm',
    }),
  ]),
  ...OVERLAP.filter((scene) => /\b(?:pass|round) /.test(scene)).map(withPauses),
];

/** The same payment is made twice. */
const TWICE = `${PAY}, ${ONE_BY_ONE}, release, ${PAY}, ${ONE_BY_ONE}, release`;

/** c1 is down for a long time, after its decision or before it. */
const ORPHANED = [HILL_IN_DOUBT, IN_DOUBT].flatMap((before) =>
  withLongWaits({ before, during: 'stop c1', after: 'calm' }, SHARDS),
);

const RESTARTS = [
  ...withRestarts(WITHIN_A_SHARD, ['valley', 'c1']),
  ...bothWays(withRestarts(SECOND_PAYMENT, ['c1'])),
];

export const LONG_CRASHES: readonly Scene[] = [
  ...ORPHANED,
  ...RESTARTS,
  ...bothWays([
    ...withRestarts({ ...PAYMENT, after: `release, ${ALL_AGAIN}, calm` }, NODES),
    ...withCrashes(
      {
        before: 'ask c1 pay ann dora 11, wait 0.1',
        during: 'round c1 valley, release',
        after: 'calm',
      },
      'c1',
      4,
    ),
    `${withRestartsThroughout(`${TWICE}, ${ALL_AGAIN}`, SHARDS)}, calm`,
    `${withRestartsThroughout(`${DOOMED}, ${ONE_BY_ONE}, release, ${ALL_AGAIN}`, SHARDS)}, calm`,
    ...withManyPayments({
      before: `${DECIDED}, round c1 valley, stop hill`,
      during: thereAndBack('ben', 'ann', 'release'),
      after: `${restart('c1')}, calm`,
    }),
  ]),
  ...withManyPayments({
    before: PAID,
    during: thereAndBack('ben', 'eli', 'release'),
    after: `${restart(...NODES)}, ${ALL_AGAIN}, ${GOES_ON}`,
  }),
];

export const LONG_RECOVERY: readonly Scene[] = [
  ...ORPHANED,
  ...RESTARTS,
  // A payment is aborted while it waits at a lock.
  ...bothWays([
    `${DECIDED}, ask c2 pay ann dora 2, exchange c2 valley hill, ${restart('c2')}, exchange c2 valley hill, calm, ${alone('c1 pay dora ann 3')}`,
  ]),
  ...bothWays(
    withRestarts({ ...PAYMENT, after: `drop c1, calm, ${alone('c1 pay dora ann 3')}` }, NODES),
  ),
];
