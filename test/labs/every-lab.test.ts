/**
 * Every check of every lab, in this process and without the grader: the solution passes it, and the stub does not.
 * The matrix does the same in the sandbox, with every wheat and mutant.
 */
import { describe, expect, it } from 'vitest';
import { allLabs, type Lab } from '#labs/catalog.ts';
import type { Check, Parts } from '#labs/checkpoint.ts';
import { drawFor } from '#labs/harness/grading/target.ts';

/** These measure costs on large inputs, and would take more than half of the time. */
const LEFT_TO_MATRIX = ['02.8', '04.7', '05.8'];

const partsIn = async (folder: string, { files }: Lab): Promise<Parts> => {
  const load = async (file: string) => [
    file.replace(/\.ts$/, ''),
    { ...(await import(`../../${folder}/${file}`)) },
  ];
  return Object.fromEntries(await Promise.all(files.map(load)));
};

/** Inputs and observations are JSON, as between the grader and its child. */
const viaJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value) ?? 'null');

const findingOf = async (check: Check, parts: Parts) => {
  const inputs = check.inputs(drawFor(check, { seed: '1', ownSeed: '1' }));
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
    '$id passes the solution, and finds the stub unfinished',
    async (check) => {
      expect(await findingOf(check, solution)).toBeUndefined();
      await expect(findingOf(check, stub)).rejects.toMatchObject({ name: 'Unfinished' });
    },
  );
});
