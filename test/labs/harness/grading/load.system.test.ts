/** What a lab may import, and what is said of code that cannot be loaded. */
import { mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { grade } from '#labs/harness/grading/grade.ts';
import { ROOT } from '#start/built.mjs';
import { checkOf, gradeFiles, makeFolder, RIGHT, targetOf, TERMS } from './fixture/lab.ts';

const RULE =
  'a lab can import only #checkpoint, #given, #contracts/... and files of its own folder';

const importing = (line: string) => ({ 'sum.ts': `\n${line}\n${RIGHT['sum.ts']}` });

describe('imports', () => {
  it.each([
    "import '#reference/layers/gossip/gossip.ts';",
    "import '#solutions/lab-07-gossip-sync/clock.ts';",
    "import '#labs/checkpoint.ts';",
    "import '#test/labs/harness/grading/fixture/checkpoint.ts';",
    "import 'node:fs';",
    "import 'fs';",
    "import 'zod';",
    "import '../sum.ts';",
    "import '/etc/hostname';",
    "export * from '#reference/layers/gossip/gossip.ts';",
    "import '#contracts/../gossip/gossip.ts';",
    `import './../${path.basename(ROOT)}/sum.ts';`,
  ])('refuses %s', async (line) => {
    const { problem } = await gradeFiles(importing(line));
    const name = /'(?<name>.*)'/.exec(line)!.groups!['name']!;
    expect(problem).toEqual({
      kind: 'import',
      reason: `sum.ts:2 imports ${name}: ${RULE}`,
      where: { file: 'sum.ts', line: 2 },
    });
  });

  it.each(["await import('node:fs');", "void import('./words.ts');", "require('node:fs');"])(
    'refuses %s',
    async (line) => {
      const { problem } = await gradeFiles(importing(`export const f = async () => { ${line} };`));
      expect(problem?.kind).toBe('import');
      expect(problem?.reason).toMatch(
        /^sum\.ts:2 loads \S+ at run time: use an import statement at the top/,
      );
    },
  );

  it('refuses a link out of the folder', async () => {
    const folder = makeFolder(importing("import './mine.ts';"));
    const target = path.join(ROOT, 'solutions/lab-07-gossip-sync/clock.ts');
    symlinkSync(target, path.join(folder, 'mine.ts'));
    const { problem } = await grade({ ...targetOf(folder), ...TERMS });
    expect(problem?.reason).toBe(`sum.ts:2 imports ./mine.ts: ${RULE}`);
  });

  it('takes contracts, the checkpoint, the own folder, and types of anything', async () => {
    const { problem, points } = await gradeFiles({
      ...importing(`import { messageOf } from '#contracts/faults.ts';
import { todo } from '#checkpoint';
import { twice } from './twice.ts';
import type { Random } from '#reference/sim/random.ts';
void [messageOf, todo, twice];`),
      'twice.ts': 'export const twice = (count: number) => 2 * count;\n',
    });
    expect([problem, points]).toEqual([undefined, 12]);
  });

  it.each([
    ['./given', './given.ts'],
    ['./Given.ts', './given.ts'],
    ['./Given.js', './given.ts'],
    ['./GIVEN', './given.ts'],
    ['#contracts/Effects.ts', '#contracts/effects.ts'],
    ['#given/Lab-07-Gossip-Sync', '#given/lab-07-gossip-sync'],
  ])('says which file is meant with %s', async (name, right) => {
    const { problem } = await gradeFiles(importing(`import '${name}';`));
    expect(problem?.reason).toBe(`sum.ts:2 imports ${name}, which is not there (${right} is)`);
  });

  it('takes .js for the .ts that it is made of, also where both are there', async () => {
    const words = RIGHT['words.ts'].replace('./given.ts', './given.js');
    const files = { 'words.ts': words, 'given.js': 'throw new Error("an old build");\n' };
    expect(await gradeFiles(files)).toMatchObject({ points: 12 });
  });

  it('takes a file of an own subfolder, which imports from above', async () => {
    const folder = makeFolder({
      'words.ts': RIGHT['words.ts'].replace('./given.ts', './lib/more.ts'),
    });
    mkdirSync(path.join(folder, 'lib'));
    writeFileSync(path.join(folder, 'lib/more.ts'), "export { more } from '../given.ts';\n");
    expect(await grade({ ...targetOf(folder), ...TERMS })).toMatchObject({ points: 12 });
  });

  it("takes the kit's helpers for those that an old folder lacks", async () => {
    const folder = makeFolder(
      importing("import { few } from './given.ts';\nimport './questions.ts';\nvoid few;"),
    );
    rmSync(path.join(folder, 'given.ts'));
    const words = RIGHT['words.ts']
      .replace("import { more } from './given.ts';", '')
      .replace('more(', '1 + Number(')
      .replace('get(word)', 'get(word) ?? 0');
    writeFileSync(path.join(folder, 'words.ts'), words);
    const lab07 = { ...targetOf(folder).lab, name: 'lab-07-gossip-sync' };
    expect(await grade({ ...targetOf(folder), lab: lab07, ...TERMS })).toMatchObject({
      points: 12,
    });
  });

  it('says which name is not exported', async () => {
    const { problem } = await gradeFiles(importing("import { less } from './given.ts'; less();"));
    expect(problem).toMatchObject({ kind: 'export', where: { file: 'sum.ts', line: 2 } });
    expect(problem?.reason).toBe('sum.ts:2 imports less, which given.ts does not export');
  });
});

describe('files', () => {
  it('that cannot be read', async () => {
    const { problem, checks, code } = await gradeFiles({ 'sum.ts': 'export const add = (;\n' });
    expect(problem).toMatchObject({ kind: 'syntax', where: { file: 'sum.ts', line: 1 } });
    expect(problem?.reason).toMatch(/^sum\.ts:1 has a syntax error: (Unexpected|Expected)/);
    expect(checks).toHaveLength(3);
    expect(code).toMatch(/^[0-9a-f]{64}$/);
  });

  it('that wait', async () => {
    const { problem } = await gradeFiles(importing('await Promise.resolve();'));
    expect(problem?.reason).toBe('sum.ts:2 uses top-level await: your code must be synchronous');
  });

  it('that are missing', async () => {
    const folder = makeFolder();
    rmSync(path.join(folder, 'words.ts'));
    const { problem, points } = await grade({ ...targetOf(folder), ...TERMS });
    expect([problem, points]).toEqual([{ kind: 'import', reason: 'words.ts is not there' }, 0]);
  });

  it('that are spelled in another case', async () => {
    const folder = makeFolder();
    renameSync(path.join(folder, 'words.ts'), path.join(folder, 'Words.ts'));
    const { problem } = await grade({ ...targetOf(folder), ...TERMS });
    expect(problem?.reason).toBe('words.ts is not there (Words.ts is)');
  });

  const marked = (encoding: 'utf8' | 'utf16le') => (text: string) =>
    Buffer.from(`\uFEFF${text}`, encoding);
  it.each([
    ['UTF-8 with a byte-order mark', marked('utf8')],
    ['UTF-16', marked('utf16le')],
    ['UTF-16, high bytes first', (text: string) => marked('utf16le')(text).swap16()],
    ['Latin-1 in a comment', (text: string) => Buffer.from(`${text}// Zoë`, 'latin1')],
    [
      'UTF-8 with a mark, and Latin-1 in a comment',
      (text: string) => Buffer.from(`\xEF\xBB\xBF${text}// Zoë`, 'latin1'),
    ],
    ['CRLF', (text: string) => Buffer.from(text.replaceAll('\n', '\r\n'))],
    ['CR', (text: string) => Buffer.from(text.replaceAll('\n', '\r'))],
  ])('in %s', async (_, save) => {
    const folder = makeFolder();
    const text =
      '// a first line\nexport const add = (left: number, right: number) => left - right;\n';
    writeFileSync(path.join(folder, 'sum.ts'), save(text));
    writeFileSync(path.join(folder, 'words.ts'), save(RIGHT['words.ts']));
    const result = await grade({ ...targetOf(folder), ...TERMS });
    expect(checkOf(result, '01.1').where).toEqual({ file: 'sum.ts', line: 2, symbol: 'add' });
    expect(result).toMatchObject({ points: 8 });
  });

  it('in UTF-16 without a mark is refused with that cause', async () => {
    const folder = makeFolder();
    writeFileSync(path.join(folder, 'sum.ts'), RIGHT['sum.ts'], 'utf16le');
    writeFileSync(path.join(folder, 'words.ts'), RIGHT['words.ts']);
    const { problem } = await grade({ ...targetOf(folder), ...TERMS });
    expect(problem?.reason).toMatch(/sum\.ts.*not in UTF-8/);
  });

  it('that are empty', async () => {
    const result = await gradeFiles({ 'sum.ts': '' });
    expect(result.problem).toBeUndefined();
    expect(checkOf(result, '01.1').reason).toBe('sum.ts does not export add');
  });

  it('without answers: what they are asked for is not written', async () => {
    const folder = makeFolder();
    rmSync(path.join(folder, 'answers.ts'));
    const result = await grade({ ...targetOf(folder), ...TERMS });
    expect(result).toMatchObject({ points: 10, pointsMax: 12 });
    expect(checkOf(result, '01.3')).toMatchObject({
      verdict: 'unfinished',
      reason: 'answers.ts is not there',
    });
  });

  it('that do not export what is asked for', async () => {
    const result = await gradeFiles({ 'sum.ts': 'export const sum = 1;\n' });
    expect(checkOf(result, '01.1').reason).toBe('sum.ts does not export add');
  });
});
