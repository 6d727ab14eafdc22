/**
 * An exam question for lab 17 (two-phase commit): the student computes the balances after a power cut, which has
 * stopped three payments at different points.
 */
import { MEMBERS, SHARDS } from '#labs/lab-17-two-phase-commit/checks/clusters.ts';
import { traceCheck } from '#labs/lab-17-two-phase-commit/checks/trace.ts';
import {
  ACCOUNTS,
  type Balances,
  type Logged,
  type TraceQuestion,
} from '#labs/lab-17-two-phase-commit/given.ts';
import { listed } from '#reference/picture/sentences.ts';
import { chip, drawerOf, signed, table, timeline } from '../template.ts';
import type { Drawer, Template } from '../template.ts';

const paymentText = ({ payment: { from, to, amount } }: Logged): string =>
  `${from} pays ${to} ${amount}`;

const recoveryText = ({ coordinator, logs }: Logged, shard: string): string => {
  if (logs[shard] === 'commit') return 'applied before';
  return logs[coordinator] === 'commit' ? 'applies it now' : 'aborts';
};

const template: Template<TraceQuestion, Balances> = {
  check: traceCheck,
  pose: ({ balances, payments }, after) => ({
    title: 'Recovery after a power cut',
    minutes: 5,
    paragraphs: [
      `The valley keeps the accounts of ann and ben, and the hill those of dora and eli. After a power cut, their disks have these balances: ${listed(MEMBERS.map((name) => `${name} ${signed(balances[name]!)}`))}.`,
      'The table shows what each node has in its log about three payments by two-phase commit. A shard applies a payment to its balances when it writes “commit”. The coordinator presumes abort.',
    ],
    figure: table(
      ['payment', ...SHARDS, 'coordinator'],
      payments.map((each) => [
        paymentText(each),
        ...[...SHARDS, each.coordinator].map((node) => each.logs[node] ?? 'nothing'),
      ]),
    ),
    parts: [
      {
        ask: 'All nodes restart, and nothing else fails. Give the balances when no shard is in doubt any more.',
        points: 6,
        // Each shard has one balance that stays as it is, which must not earn points alone.
        columns: SHARDS.map((shard) => listed(ACCOUNTS[shard]!)),
        answer: [
          SHARDS.map((shard) => listed(ACCOUNTS[shard]!.map((name) => signed(after[name]!)))),
        ],
        marking: '3 points for each column in which both balances are right.',
      },
    ],
    run: timeline(
      'A shard in doubt inquires, and only the coordinator’s log decides.',
      SHARDS,
      payments.map((each) => ({
        text: paymentText(each),
        states: SHARDS.map((shard) => chip(recoveryText(each, shard))),
      })),
    ),
  }),
};

export const recovery: Drawer = drawerOf(template);
