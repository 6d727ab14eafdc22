/**
 * `npm run lab capstone` as a learner has it: a layer with a fault is named. own-node/advice.system.test.ts has a pass.
 *
 * Most mutants of the labs are found by the checks of their labs. Some faults here are such that no check of a lab sees
 * them: they show only in a simulated week, or only in a real node.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { suspectsByHalves, suspectsOneByOne } from '#labs/harness/capstone/suspects.ts';
import { LABS } from '#labs/catalog.ts';
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { ROOT, cleanUp, temporary, until } from '#test/support/command.ts';
import { itSampled } from '#test/support/variants.ts';
import { capstone, folderWith, start } from './capstone.ts';

afterAll(cleanUp);

const NODES = ['yours', 'ann', 'ben'];

const isAlive = (pid: number): boolean => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};

/** One mutant of a lab, of those that change code. */
const mutantOf = async (lab: string): Promise<Mutant> => {
  const { mutants } = (await import(`../../../../solutions/${lab}/mutants/mutants.ts`)) as {
    readonly mutants: readonly Mutant[];
  };
  const ofCode = mutants.filter(({ edits }) => edits.every(({ file }) => file !== 'answers.ts'));
  return ofCode[Math.floor(ofCode.length * 0.6)]!;
};

describe('one layer with a fault among solutions', () => {
  // The first stage runs the checks of the labs, and the matrix plays these with every mutant.
  itSampled([LABS[6]!, ...LABS.slice(-3)])(
    'is named in the first stage: $layer',
    async ({ name, layer, number }) => {
      const { edits } = await mutantOf(name);
      const { code, out } = await capstone(
        `with frames,${layer} of ${folderWith(name, edits)} seed a`,
      );
      expect(out).toMatch(/\nFAIL {2}1 lab checks /);
      expect(out).toContain(`\n     at fault  ${layer} (lab ${number})\n`);
      expect(out).toMatch(new RegExp(`\\n     where     \\S*${name}/\\w+\\.ts:\\d+`));
      expect(out).toMatch(new RegExp(`\\n     next      npm run lab ${number}\\n$`));
      expect(code).toBe(1);
    },
  );

  it('is named if only a simulated week shows it', async () => {
    const name = 'lab-05-mini-ledger';
    const edit = {
      file: 'ledger.ts',
      find: 'balancesOf(accepted),',
      replace: 'balancesOf(accepted.filter(({ id }) => !/^f[\\da-f]{63}$/.test(id))),',
    };
    const folder = folderWith(name, [edit]);
    const { code, out } = await capstone(`with ledger,records,gossip of ${folder} seed a`);
    expect(out).toMatch(/\nPASS {2}1 lab checks [^]*\nFAIL {2}2 simulation /);
    expect(out).toContain('\n     at fault  ledger (lab 05)\n');
    expect(out).toMatch(/\n {5}where {5}\S*lab-05-mini-ledger\/ledger\.ts:\d+/);
    expect(out).toMatch(/\n {5}next {6}npm run lab capstone with ledger of \S+ seed a\n$/);
    // The capstone's chapter shows this report.
    const page = readFileSync(join(ROOT, 'modules/15-capstone.md'), 'utf8');
    const [, shown = ''] = /```text\n(capstone {2}seed a\n[^]*?)```/.exec(page) ?? [];
    const withoutFolder = out
      .replaceAll(/\/\S+(?=\/lab-05)/g, 'labs/mine')
      .replace(/ of \S+(?= seed)/, '');
    expect(withoutFolder).toBe(shown);
    expect(code).toBe(1);
  });

  // No simulated node has a mailbox or a snapshot, so these tests do not wait for a week.
  it('is named if only a real node shows it, with the line that throws', async () => {
    const name = 'lab-03-mailbox';
    const edit = {
      file: 'mailbox.ts',
      find: '    post(now, message) {\n',
      replace:
        "    post(now, message) {\n      if (now % 2 ** -10 !== 0) throw new RangeError('time is counted in ticks');\n",
    };
    const { code, out } = await capstone(
      `with mailbox,snapshot of ${folderWith(name, [edit])} seed a`,
    );
    expect(out).toMatch(/\nPASS {2}2 simulation [^]*\nFAIL {2}3 real nodes /);
    expect(out).toContain('\n     at fault  mailbox (lab 03)\n');
    expect(out).toMatch(/\n {5}where {5}\S*mailbox\.ts:28/);
    expect(code).toBe(1);
  });
});

describe('Ctrl-C', () => {
  it('ends every process and removes every folder', async () => {
    const folder = temporary();
    const started = start('with mailbox of solution seed a', { TMPDIR: folder }, true);
    /** Folders of homes: each has the process of a node that can be asked. */
    const homes = (): readonly string[] =>
      readdirSync(folder).flatMap((graft) =>
        NODES.map((name) => join(folder, graft, name, 'control.json')).filter(existsSync),
      );
    await until('three nodes to run', () => (homes().length === NODES.length ? true : undefined));
    const pids = homes().map(
      (home) => (JSON.parse(readFileSync(home, 'utf8')) as { pid: number }).pid,
    );
    process.kill(-started.child.pid!, 'SIGINT');
    expect((await started.ended).code).toBe(130);
    await until('the nodes to end', () => (pids.some(isAlive) ? undefined : true));
    expect(readdirSync(folder).filter((name) => !name.startsWith('tsx-'))).toEqual([]);
  });
});

describe('suspects', () => {
  const failing =
    (...faults: readonly (readonly string[])[]) =>
    (layers: readonly string[]): Promise<boolean> =>
      Promise.resolve(faults.some((fault) => fault.every((layer) => layers.includes(layer))));
  const layers = ['content', 'frames', 'ledger', 'gossip', 'quarantine'];

  it('are both named if two layers fail, and a pair if none fails without the other', async () => {
    const one = suspectsOneByOne;
    expect(await one(layers, failing(['ledger'], ['gossip']))).toEqual({
      layers: ['ledger', 'gossip'],
      how: 'alone',
    });
    expect(await one(layers, failing(['frames', 'gossip']))).toEqual({
      layers: ['frames', 'gossip'],
      how: 'together',
    });
  });

  it('are found by halves, or not for sure', async () => {
    for (const layer of layers) {
      expect(await suspectsByHalves(layers, failing([layer]))).toEqual({
        layers: [layer],
        how: 'alone',
      });
    }
    expect(await suspectsByHalves(layers, failing(['content', 'quarantine']))).toEqual({
      layers,
      how: 'together',
    });
    expect(await suspectsByHalves(layers, failing())).toEqual({ layers, how: 'unsure' });
  });
});

describe('what cannot be played', () => {
  it('is told before anything runs', async () => {
    const { code, out } = await capstone('');
    expect(out).toContain('needs at least one lab that you have passed');
    expect(code).toBe(3);
    const wrong = await capstone('with gosip');
    expect(wrong.err).toContain('usage: with: "gosip" is not one of content, frames, ');
    expect(wrong.code).toBe(64);
    const typo = await capstone('wiht gossip');
    expect(typo.err).toContain('usage: unknown option "wiht"; did you mean "with"?');
    const spaced = await capstone('with gossip, ledger');
    expect(spaced.err).toContain('usage: write the layers without spaces: gossip,ledger');
  });
});
