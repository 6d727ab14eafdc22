/** A pass stays a pass: every program that a release shipped as correct passes all checks. */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { stop } from '#labs/harness/grading/grade.ts';
import { createSharedChild, gradeSeeds } from '#labs/harness/matrix/grade-seeds.ts';
import { temporary } from '#test/support/cleanups.ts';
import { RELEASED, VERSIONS } from '#test/support/released.ts';
import { unpack } from './archive.ts';

const child = createSharedChild();
afterAll(async () => {
  child.close();
  await stop();
});

/** The files of a wheat laid over those of its solution. */
const assemble = (solution: string, wheat: string): string => {
  const folder = temporary();
  cpSync(solution, folder, { recursive: true });
  for (const file of readdirSync(join(solution, 'wheats', wheat))) {
    const text = readFileSync(join(solution, 'wheats', wheat, file), 'utf8');
    writeFileSync(join(folder, file), text.replaceAll("from '../../", "from './"));
  }
  return folder;
};

describe.each(VERSIONS)('%s', (version) => {
  const home = temporary();
  unpack(join(RELEASED, version, 'solutions.tar.br'), home);

  describe.each(readdirSync(join(home, 'solutions')))('%s', (name) => {
    const lab = findLab(name)!;
    const solution = join(home, 'solutions', name);

    it.each(['solution', ...readdirSync(join(solution, 'wheats'))])(
      '%s passes',
      async (subject) => {
        const folder = subject === 'solution' ? solution : assemble(solution, subject);
        const { checks } = await lab.checkpoint();
        const terms = { checks, seeds: ['1'], untilFirst: false, child };
        const [result] = await gradeSeeds({ lab, subject, folder }, terms);
        expect(result!.checks.filter(({ verdict }) => verdict !== 'pass')).toEqual([]);
      },
    );
  });
});
