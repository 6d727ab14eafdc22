/**
 * Finds, for the teacher's report, answers that are right for every student, because `answers.ts` computes them from
 * the question. The file is run with the questions of other students, in the sandbox of the grader.
 */
import path from 'node:path';
import ts from '@typescript/typescript6';
import type { Check } from '#checkpoint';
import type { Lab } from '#labs/catalog.ts';
import { questionsSeed } from '../../context/class-file.ts';
import { seedFor } from '../../context/seed.ts';
import { judgeReply } from '../../grading/judge.ts';
import { nodeHost } from '../../grading/node/host.ts';
import { findSandbox, type Sandbox } from '../../grading/node/sandbox.ts';
import { readText } from '../../grading/node/source-text.ts';
import { drawFor, type LoadedCode } from '../../grading/target.ts';
import { withLoaded } from '../../grading/with-loaded.ts';
import type { GradedStudent } from '../cohort/graded.ts';

/** The seeds of four other students. They are fixed, so that each run writes the same report. */
const OTHERS = Array.from({ length: 4 }, (_, index) =>
  questionsSeed({ seed: 'another class' }, `student ${index}`),
);

/** Whether code uses a variable or another file. If it does not, it cannot see a question, and need not be run. */
const usesNames = (node: ts.Node): boolean => {
  if (ts.isTypeNode(node) && !ts.isExpressionWithTypeArguments(node)) return false;
  if (ts.isImportDeclaration(node)) return false;
  if (ts.isExportDeclaration(node) || ts.isIdentifier(node)) return true;
  const declared =
    ts.isVariableDeclaration(node) || ts.isPropertyAssignment(node) || ts.isParameter(node)
      ? node.name
      : undefined;
  const isDeclared = (child: ts.Node): boolean => child === declared && ts.isIdentifier(child);
  return node.forEachChild((child) => !isDeclared(child) && usesNames(child)) ?? false;
};

const drawn = new WeakMap<Check, readonly (readonly unknown[])[]>();

/** The questions of each other student. They are generated once for the class. */
const questionsOf = (lab: Lab, check: Check): readonly (readonly unknown[])[] => {
  const questions =
    drawn.get(check) ??
    OTHERS.map((ownSeed) => check.inputs(drawFor(check, { seed: seedFor(ownSeed, lab), ownSeed })));
  drawn.set(check, questions);
  return questions;
};

/**
 * Whether the answers are right for all other students, and are not all the same. If one value is right for all, that
 * is due to the question and shows no computation.
 */
const fitsAll = async ({ code, runner }: LoadedCode, lab: Lab, check: Check): Promise<boolean> => {
  const different = new Set<string>();
  for (const inputs of questionsOf(lab, check)) {
    const answers: string[] = [];
    for await (const reply of runner.observe(check.id, inputs)) {
      const { verdict } = judgeReply(code, check, inputs[answers.length], reply);
      if (verdict !== 'pass' || reply.kind !== 'observed') return false;
      answers.push(JSON.stringify(reply.observation));
    }
    if (answers.length < inputs.length) return false;
    // Students may get the same questions in another order.
    different.add(answers.sort().join('\n'));
  }
  return different.size > 1;
};

let sandbox: Promise<Sandbox> | undefined;

/**
 * The ids of the questions of a lab that this student has passed with computed answers.
 *
 * @throws Error if the code cannot be run again.
 */
export const computedAnswers = async (
  lab: Lab,
  { grade, folderOf }: GradedStudent,
): Promise<readonly string[]> => {
  const folder = folderOf(lab);
  const results = grade.labs.find((result) => result.lab === lab.number)?.checks ?? [];
  const passed = results.filter(({ verdict }) => verdict === 'pass').map(({ id }) => id);
  // A task with the verb `implement` asks for a function, also in answers.ts.
  const checks = (await lab.checkpoint()).checks.filter(
    ({ id, verb, question }) =>
      verb !== 'implement' && question !== undefined && passed.includes(id),
  );
  if (folder === undefined || checks.length === 0) return [];
  const text = await readText(path.join(folder, 'answers.ts'));
  if (!usesNames(ts.createSourceFile('', text, ts.ScriptTarget.Latest))) return [];
  const target = { lab, folder, subject: 'mine', sandbox: await (sandbox ??= findSandbox()) };
  const ran = await withLoaded(nodeHost, target, async (loaded) => {
    const ids: string[] = [];
    for (const check of checks) if (await fitsAll(loaded, lab, check)) ids.push(check.id);
    return ids;
  });
  if (!ran.ok) throw new Error(ran.problem.reason);
  return ran.value;
};
