/** `npm run grade` for one learner. */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readGrade } from '#labs/harness/class/document.ts';
import { cleanUp, launch, ROOT, temporary, within, type Ran } from '#test/support/command.ts';
import { envelopeIn } from '#test/support/envelope.ts';

afterAll(cleanUp);

const PROGRAM = [join(ROOT, 'reference/start/start.mjs'), 'labs/harness/class/cli.ts'];
const folder = temporary();
const env = { MURMURATION_LABS: join(folder, 'mine'), MURMURATION_STATE: join(folder, 'state') };
const grade = (...words: readonly string[]): Promise<Ran> =>
  within(words.join(' '), launch(process.execPath, [...PROGRAM, ...words], { env }).ended);

it('grades the labs that are named, and writes every format', async () => {
  const name = 'lab-01-content-address';
  cpSync(join(ROOT, 'solutions', name), join(env.MURMURATION_LABS, name), { recursive: true });
  const { code, out } = await grade('1', 'frames', 'to', join(folder, 'out'));
  expect({ code, out }).toEqual({ code: 3, out: expect.stringContaining('of 200 points') });
  expect(out).toMatch(/not begun lab 02\n/);
  const files = readdirSync(join(folder, 'out'));
  expect(files).toHaveLength(11);
  const written = readGrade(readFileSync(join(folder, 'out/grade.json'), 'utf8'));
  expect(written).toMatchObject({ complete: true, pointsMax: 200 });
  const { points } = written!.labs[0]!;
  expect(points).toBeGreaterThan(0);
  // The map of `npm run lab` shows the same points.
  const { labs } = JSON.parse(readFileSync(join(env.MURMURATION_STATE, 'labs.json'), 'utf8'));
  expect(labs).toEqual({ [name]: expect.objectContaining({ points, pointsMax: 100 }) });
});

it('grades the labs of the class, if nobody names others', async () => {
  const classFile = {
    schema: 'murmuration/class/1',
    class: 'icn-2027',
    seed: '0'.repeat(32),
    labs: ['02'],
  };
  writeFileSync(join(env.MURMURATION_LABS, 'class.json'), JSON.stringify(classFile));
  const { out } = await grade('json');
  expect(readGrade(out)).toMatchObject({ labs: [{ lab: '02' }], pointsMax: 100 });

  writeFileSync(
    join(env.MURMURATION_LABS, 'class.json'),
    JSON.stringify({ ...classFile, labs: ['77'] }),
  );
  expect(await grade()).toMatchObject({ code: 64, err: expect.stringContaining('no lab "77"') });
});

it('answers in an envelope', async () => {
  expect(envelopeIn(await grade('02', 'envelope'))).toMatchObject({
    status: 'unfinished',
    reason: 'the code for check 02.1 is not written yet',
    result: { schema: 'murmuration/grade/1' },
  });
});

it('refuses what cannot be written or found before it grades', async () => {
  const file = join(folder, 'file');
  writeFileSync(file, '');
  expect(await grade('01', 'to', file)).toMatchObject({ code: 64, out: '' });
  expect(await grade('01', 'of', join(folder, 'nowhere'))).toMatchObject({ code: 64, out: '' });
  expect(await grade('77')).toMatchObject({ code: 64, out: '' });
});
