/** `pay`: what one payment costs in a small and in a large ledger, on a stopped and on a running node. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { indexInBackground } from '#reference/daemon/payment-index.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { wordsToRun } from '#start/built.mjs';
import { foundCooperative } from '#test/support/cooperative.ts';
import { withFolder } from '#test/support/rig.ts';
import { fill } from './fill.ts';
import { median, timedAsync } from './measure.ts';
import type { Bench, Figure } from './report.ts';
import { startNode } from './running-node.ts';

const RUNS = 9;
const run = promisify(execFile);

type Work = (index: number) => Promise<unknown>;

/** Measures a piece of work and its baseline in turn. */
const figureOf = async (name: string, work: Work, baseline: Work): Promise<Figure> => {
  const [values, limits]: [number[], number[]] = [[], []];
  for (let index = 0; index < RUNS; index++) {
    values.push(await timedAsync(() => work(index)));
    limits.push(await timedAsync(() => baseline(index)));
  }
  return { name, value: median(values), unit: 'ms', limit: median(limits) };
};

const measure = async (folder: string, count: number): Promise<Figure[]> => {
  const cooperative = foundCooperative(2, { trust: false });
  const home = await fill(cooperative, folder, count);
  const to = cooperative.members[1]!.signer.did;
  const command = (...words: string[]) =>
    run(process.execPath, [...wordsToRun('reference/main.ts'), 'node', ...words, 'data', folder]);
  const stopped = await figureOf(
    `${count} entries: pay on a stopped node`,
    () => command('pay', to, '1.50'),
    () => command('balances'),
  );

  const daemon = await startNode(home);
  const pay = async (more: object) => {
    const paid = await runMethod(daemon.node, 'ledger.pay', { to, amount: '1.50', ...more });
    if (!paid.ok) throw new Error(paid.reason);
  };
  try {
    await indexInBackground(daemon.node);
    const running = await figureOf(
      `${count} entries: ledger.pay with once`,
      (index) => pay({ memo: `invoice ${index}`, once: { since: 0, nth: 1 } }),
      (index) => pay({ memo: `order ${index}` }),
    );
    return [stopped, running];
  } finally {
    await daemon.stop();
  }
};

export const pay: Bench = {
  summary: 'one payment on a stopped and on a running node, with 2 000 and with 20 000 entries',
  run: async () => ({
    name: 'pay',
    about: [
      `the payer has made half of the entries, all with the same payee and amount; medians of ${RUNS} runs`,
      'stopped: the whole command, without npm and without peers; limit: the command "balances"',
      'running: "once" covers all of history, and the node has indexed its payments; limit: the call without "once"',
    ],
    figures: await withFolder(async (folder) => [
      ...(await measure(`${folder}/small`, 2_000)),
      ...(await measure(`${folder}/large`, 20_000)),
    ]),
  }),
};
