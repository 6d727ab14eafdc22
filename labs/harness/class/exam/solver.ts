/**
 * Computes the answers to exam questions with a lab's solution, and confirms each answer with the `judge` of the lab's
 * check.
 */
import { join } from 'node:path';
import { build } from 'esbuild';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Parts } from '#checkpoint';
import type { Solver } from './questions/template.ts';

const load = async (file: string): Promise<Parts> => {
  const { outputFiles } = await build({
    entryPoints: [file],
    bundle: true,
    write: false,
    format: 'esm',
    logLevel: 'silent',
  });
  const script = Buffer.from(outputFiles[0]!.contents).toString('base64');
  return { answers: await import(`data:text/javascript;base64,${script}`) };
};

/** This function and the solver throw Fault `usage` if `answers.ts` in the folder is missing or wrong. */
export const solverIn = async (folder: string): Promise<Solver> => {
  const file = join(folder, 'answers.ts');
  const unusable = (reason: string): Fault =>
    new Fault('usage', `the key needs ${file}, which ${reason}. Restore that file with git`);
  const parts = await load(file).catch((error: unknown) => {
    throw unusable(`cannot be loaded: ${messageOf(error)}`);
  });
  return (template, input) => {
    const { check } = template;
    let answer: unknown;
    try {
      answer = check.observe(parts, input);
    } catch (error) {
      throw unusable(`fails check ${check.id}: ${messageOf(error)}`);
    }
    if (check.judge(input, answer)) throw unusable(`fails check ${check.id}`);
    return template.pose(input, answer);
  };
};
