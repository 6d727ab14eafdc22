/**
 * A slip costs the points of one check. All checks of gossip run the same functions, so each of them has to overlook
 * what another one reports.
 */
import type { Check, Parts } from '#checkpoint';
import type { CreateGossip } from '#contracts/gossip.ts';
import type { Diagnosed } from '#labs/harness/gossip-world/diagnosis.ts';
import type { WorldRun } from '#labs/harness/gossip-world/run.ts';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import { adapter } from '../adapter.ts';
import { failsHardHistory } from './log.ts';

/** Invariants that one check or one probe judges, by diagnosis or `placeKey`. All others hold in every check. */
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

/** Whether a run has a number of two digits, a fork, or an entry that does not follow its parent. */
const isHardForLog = ({ written }: WorldRun): boolean =>
  Object.entries(written).some(
    ([
      entry,
      {
        author,
        sequence,
        links: [previous = ''],
      },
    ]) => {
      const isUnfit =
        sequence > 1 && previous in written && previous !== `${author}#${sequence - 1}`;
      return sequence > 9 || entry !== `${author}#${sequence}` || isUnfit;
    },
  );

interface Run extends WorldRun {
  /** The run says nothing about gossip: 07.4 reports that the log fails with such entries. */
  readonly isLogAtFault?: boolean;
}

const faultyLogs = new WeakMap<Parts, boolean>();

/** The same check of gossip, which overlooks shared variables and the slips of the log. */
export const chargingOnce = (check: Check): Check => ({
  ...check,
  observe(parts, input, others, load): Run {
    const run = (
      load && check.id !== SHARING
        ? check.observe(withCopyPerNode(load), input, others)
        : check.observe(parts, input, others, load)
    ) as WorldRun;
    if (!load || !isHardForLog(run)) return run;
    const isLogAtFault = faultyLogs.get(parts) ?? quietly(() => failsHardHistory(load()));
    faultyLogs.set(parts, isLogAtFault);
    return { ...run, isLogAtFault };
  },
  judge: (input, run) => ((run as Run).isLogAtFault ? undefined : check.judge(input, run)),
});
