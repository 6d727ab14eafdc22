/** The capstone with all layers at once, and with a fault that takes several runs to place. */
import { afterAll, describe, expect, it } from 'vitest';
import { findLab, LABS } from '#labs/catalog.ts';
import { checkpoint, weeksOf } from '#labs/harness/capstone/week.ts';
import { wheatsOf, withWheat } from '#labs/harness/matrix/subjects.ts';
import { cleanUp } from '#test/support/command.ts';
import { capstone, folderWith, longRunOf } from './capstone.ts';
import { load } from '../own-node/life.ts';

afterAll(cleanUp);

describe('the solutions', () => {
  it('pass all stages together, and each layer has done something', async () => {
    const { code, out } = await capstone('of solution seed a');
    expect(out.match(/^PASS {2}[1-4] /gm)).toHaveLength(4);
    expect(out).toContain(
      `\nPASS  capstone, with your code in ${LABS.length} of ${LABS.length} layers\n`,
    );
    expect(out).not.toContain('not used');
    expect(out.trimEnd().split('\n').length).toBeLessThanOrEqual(60);
    for (const name of ['canonical', 'push', 'verdictOf', 'addReady', 'standing', 'save', 'load']) {
      expect(out).toContain(`- your ${name}() `);
    }
    expect(Math.max(...out.split('\n').map(({ length }) => length))).toBeLessThanOrEqual(80);
    expect(code).toBe(0);
  });
});

describe.each(LABS.filter(({ number }) => number <= '09' && number !== '03'))(
  'a long run with $layer',
  (lab) => {
    it.each(wheatsOf(lab))('passes with the wheat %s', async (wheat) => {
      expect(await withWheat(lab, wheat, (folder) => longRunOf(lab, folder))).toBeUndefined();
    });
  },
);

describe('the limits on frames in a bad week', () => {
  const lab = findLab('07')!;
  const diagnosesOf = async ({ parts }: Awaited<ReturnType<typeof load>>) => {
    const [check] = checkpoint.checks;
    const layers = (await lab.adapter!())(parts, {});
    const found = [];
    for (const week of weeksOf('a', 12, 4).slice(-3)) {
      found.push(check!.judge(week, await check!.observe({}, week, layers))?.diagnosis);
    }
    return [...new Set(found)];
  };

  it('pass a gossip that asks for one entry at a time', async () => {
    const slow = await withWheat(lab, 'slow', (folder) => load(lab, [], folder));
    expect(await diagnosesOf(slow)).toEqual([undefined]);
  });

  it('fail a gossip that never rests', async () => {
    const find = "askAgain(), later(pace.next(), 'digest')";
    const edit = { file: 'gossip.ts', find, replace: "askAgain(), later(200, 'digest')" };
    expect(await diagnosesOf(await load(lab, [edit]))).toContain('quiet');
  });
});

describe('one layer with a fault among solutions', () => {
  it('is named if only a long run shows it', async () => {
    const edit = {
      file: 'past.ts',
      find: 'balancesOf(counting)',
      replace: 'balancesOf(counting.slice(0, 512))',
    };
    const folder = folderWith('lab-05-mini-ledger', [edit]);
    const { code, out } = await capstone(`with ledger,quarantine of ${folder} seed a`);
    expect(out).toContain('\nFAIL  2 simulation  a long run of 600 payments\n');
    expect(out).toContain('\n     at fault  ledger (lab 05)\n');
    expect(out).toMatch(/\n {5}where {5}\S*past\.ts:\d+ {2}balance\n/);
    expect(code).toBe(1);
  });

  it('is named if only a real node shows it, after a few more runs', async () => {
    const name = 'lab-10-snapshot';
    const edit = {
      file: 'store.ts',
      find: 'export const save = (disk: Disk, text: string): void => {\n',
      replace:
        "export const save = (disk: Disk, text: string): void => {\n  if (text.includes('garden:plans')) return;\n",
    };
    const { code, out } = await capstone(
      `with mailbox,snapshot of ${folderWith(name, [edit])} seed a`,
    );
    expect(out).toMatch(/\nFAIL {2}3 real nodes /);
    // The replays are not told.
    expect(out.match(/Morning/g)).toHaveLength(1);
    expect(out).toContain('\n     at fault  snapshot (lab 10)\n');
    expect(out).toMatch(/\n {5}where {5}\S*lab-10-snapshot\/store\.ts:\d+/);
    expect(code).toBe(1);
  });
});
