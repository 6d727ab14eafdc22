/**
 * `start`: how long a node takes to come back from its store, and what it keeps in memory.
 *
 * A process of its own starts the node, so that nothing else is in its memory. The limit reads the same
 * store to its end and parses every record, in another process, and keeps nothing.
 *
 * A node starts from its resume point, and checks the older records afterwards. Both times are measured.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { AUTHORS, foundCooperative } from '#test/support/cooperative.ts';
import { wordsToRun } from '#start/built.mjs';
import { fill } from './fill.ts';
import { median } from './measure.ts';
import type { Bench } from './report.ts';
import { withFolder } from '#test/support/rig.ts';
import type { Started } from './start-child.ts';

const REPETITIONS = 3;
const run = promisify(execFile);

/** A fresh process that does one thing with the store and says what it took. */
const inChild = async (what: 'node' | 'read', folder: string): Promise<Started> => {
  const words = ['--expose-gc', ...wordsToRun('test/bench/start-child.ts'), what, folder];
  const { stdout } = await run(process.execPath, words);
  return JSON.parse(stdout) as Started;
};

export const start: Bench = {
  summary: 'a node back from its store, and its memory a record; also full and million',
  async run({ full, million }) {
    const count = million ? 1_000_000 : full ? 100_000 : 10_000;
    return withFolder(async (folder) => {
      const cooperative = foundCooperative(AUTHORS);
      await fill(cooperative, `${folder}/full`, count);
      await fill(cooperative, `${folder}/empty`, 0);
      const empty = await inChild('node', `${folder}/empty`);
      const nodes: Started[] = [];
      const reads: Started[] = [];
      for (let repetition = 0; repetition < REPETITIONS; repetition++) {
        nodes.push(await inChild('node', `${folder}/full`));
        reads.push(await inChild('read', `${folder}/full`));
      }
      const of = (runs: readonly Started[], name: keyof Started): number =>
        median(runs.map((each) => each[name]));
      const each = (name: keyof Started): number => (of(nodes, name) - empty[name]) / count;
      const isLarge = full || million;
      return {
        name: 'start',
        about: [
          `a node with ${count} stored records by ${AUTHORS} authors, each start a process of its own; medians of ${REPETITIONS}`,
          'time: from the start of the process until the daemon of "start" answers; without npm',
          'checked: from the same moment until the own records (a tenth), and until all records are checked',
          'memory: above that of a node with an empty store, after a collection of garbage',
          'files: pages of the store that the system keeps mapped, and takes back when it needs them (Linux)',
          'limit: read the same store to its end and parse each record',
        ],
        figures: [
          {
            name: 'start',
            value: of(nodes, 'tookMs'),
            unit: 'ms',
            limit: of(reads, 'tookMs'),
            valueMax: million ? 3_000 : 1_000,
          },
          { name: 'start, a record', value: each('tookMs'), unit: 'ms' },
          { name: 'own records checked, paid', value: of(nodes, 'paidMs'), unit: 'ms' },
          { name: 'all records checked', value: of(nodes, 'checkedMs'), unit: 'ms' },
          { name: 'heap a record', value: each('heapBytes'), unit: 'bytes' },
          {
            name: 'resident a record, started',
            value: each('startedBytes'),
            unit: 'bytes',
            ...(isLarge && { valueMax: 800 }),
          },
          {
            name: 'resident a record, checked',
            value: each('residentBytes'),
            unit: 'bytes',
            ...(isLarge && { valueMax: 800 }),
          },
          { name: 'of that, files', value: each('fileBytes'), unit: 'bytes' },
          { name: 'resident memory, empty node', value: empty.residentBytes, unit: 'bytes' },
        ],
      };
    });
  },
};
