/**
 * Every check of every lab, in this process and without the grader: the solution passes it, and the stub does not.
 * The matrix does the same in the sandbox, with every wheat and mutant.
 */
import { runInThisContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { allLabs, findLab, type Lab } from '#labs/catalog.ts';
import type { Check, Parts } from '#labs/checkpoint.ts';
import { createBundler } from '#labs/harness/grading/bundle.ts';
import { diskFiles } from '#labs/harness/grading/node/files.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { folderSubject, type Edit, type Subject } from '#labs/harness/grading/subject.ts';
import { drawFor } from '#labs/harness/grading/target.ts';
import { NO_RESULT } from '#labs/harness/matrix/mutant.ts';
import { mutantsOf, solutionOf } from '#labs/harness/matrix/subjects.ts';

/** These measure costs on large inputs, and would take more than half of the time. */
const LEFT_TO_MATRIX = ['02.8', '04.7', '05.8'];

const partsIn = async (folder: string, { files }: Lab): Promise<Parts> => {
  const load = async (file: string) => [
    file.replace(/\.ts$/, ''),
    { ...(await import(`../../${folder}/${file}`)) },
  ];
  return Object.fromEntries(await Promise.all(files.map(load)));
};

/** The solution with these edits. */
const editedParts = async (lab: Lab, edits: readonly Edit[]): Promise<Parts> => {
  const bundler = await createBundler(
    nodeHost,
    folderSubject(diskFiles, lab, solutionOf(lab), edits) as Subject,
  );
  const bundle = await bundler.rebuild();
  await bundler.dispose();
  if (!bundle.ok) throw new Error(bundle.problem.reason);
  return runInThisContext(bundle.script)();
};

/** Inputs and observations are JSON, as between the grader and its child. */
const viaJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value) ?? 'null');

const findingOf = async (check: Check, parts: Parts) => {
  const inputs = check.inputs(drawFor(check, { seed: '1', ownSeed: 'own1' }));
  expect(inputs).not.toHaveLength(0);
  for (const input of inputs) {
    const finding = check.judge(input, viaJson(await check.observe(parts, viaJson(input))));
    if (finding) return finding;
  }
  return undefined;
};

describe.each(allLabs())('$name', async (lab) => {
  const { checks } = await lab.checkpoint();
  const solution = await partsIn(`solutions/${lab.name}`, lab);
  const stub = await partsIn(`labs/${lab.name}/stub`, lab);

  it('has three hints for each check', () => {
    expect(checks.filter(({ hints }) => hints.includes('')).map(({ id }) => id)).toEqual([]);
  });

  it.each(checks.filter(({ id }) => !LEFT_TO_MATRIX.includes(id)))(
    '$id passes the solution, and not the stub',
    async (check) => {
      expect(await findingOf(check, solution)).toBeUndefined();
      // The warm-up begins with a program that runs, and fails.
      if (lab.isWarmUp) expect(await findingOf(check, stub)).toBeDefined();
      else await expect(findingOf(check, stub)).rejects.toMatchObject({ name: 'Unfinished' });
    },
  );
});

// A judge that accepts everything would pass the tests above.
describe('the judges of lab 07', async () => {
  const lab = findLab('07')!;
  const { checks } = await lab.checkpoint();
  const judged = (await mutantsOf(lab)).filter(
    ({ diagnosis, remark }) => diagnosis !== NO_RESULT && !remark,
  );

  it.each(checks)('$id fails its first mutant', async (check) => {
    const { edits } = judged.find(({ killedBy }) => killedBy === check.id)!;
    expect(await findingOf(check, await editedParts(lab, edits))).toBeDefined();
  });
});
