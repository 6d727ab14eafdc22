/** `list`: the command `pay from` with the longest list, in a data directory that has a year of entries. */
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { LIST_PAYMENTS_MAX } from '#reference/operations/shared/limits.ts';
import { wordsToRun } from '#start/built.mjs';
import { foundCooperative } from '#test/support/cooperative.ts';
import { withFolder } from '#test/support/rig.ts';
import { fill } from './fill.ts';
import { timedAsync } from './measure.ts';
import type { Bench, Figure } from './report.ts';
import { startNode } from './running-node.ts';

const MEMBERS = 100;
/** Each member pays once a day. */
const ENTRIES = 365 * MEMBERS;
const BAR_MS = 15_000;
const run = promisify(execFile);

const measure = async (folder: string): Promise<Figure[]> => {
  const cooperative = foundCooperative(MEMBERS, { trust: false });
  const payees = cooperative.members.slice(1);
  const home = await fill(cooperative, `${folder}/home`, ENTRIES);
  const program = wordsToRun('reference/main.ts');

  const pay = async (name: string, month: string, due: number): Promise<Figure> => {
    const lines = Array.from(
      { length: LIST_PAYMENTS_MAX },
      (_, line) =>
        `${month} 1,${payees[line % payees.length]!.signer.did},1.50,invoice ${line} of ${month}`,
    );
    const file = `${folder}/list.csv`;
    await writeFile(file, ['date,to,amount,memo', ...lines].join('\n'));
    const words = [...program, 'node', 'pay', 'from', file, 'data', home.directory, 'json'];
    const value = await timedAsync(async () => {
      const { stdout } = await run(process.execPath, words, { maxBuffer: 2 ** 26 });
      const paid = JSON.parse(stdout).result.ids.length;
      if (paid !== due) throw new Error(`${name}: ${paid} payments in place of ${due}`);
    });
    return { name, value, unit: 'ms', valueMax: BAR_MS };
  };

  const stopped = await pay('stopped', 'May', LIST_PAYMENTS_MAX);
  const again = await pay('the same list again', 'May', 0);
  const daemon = await startNode(home);
  try {
    return [stopped, again, await pay('running', 'June', LIST_PAYMENTS_MAX)];
  } finally {
    await daemon.stop();
  }
};

export const list: Bench = {
  summary: 'pay from a list of 10 000 lines, with a stopped and with a running node',
  run: async () => ({
    name: 'list',
    about: [
      `the whole command "pay from" with ${LIST_PAYMENTS_MAX} lines and a column of dates, once each`,
      `the store has ${ENTRIES} entries of ${MEMBERS} members, and each list finds the earlier ones there too`,
    ],
    figures: await withFolder(measure),
  }),
};
