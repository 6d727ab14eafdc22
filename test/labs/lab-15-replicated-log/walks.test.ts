/** The random walks of lab 15 find mistakes without any scene, and none in a correct Raft. */
import { readdirSync, readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';
import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { play } from '#labs/harness/raft-world/play.ts';
import { judgeRun } from '#labs/lab-15-replicated-log/checks/judge.ts';
import { lineOf, readLine } from '#labs/lab-15-replicated-log/checks/own-line.ts';
import { TASKS } from '#labs/lab-15-replicated-log/checks/tasks.ts';
import { drawWalks } from '#labs/lab-15-replicated-log/checks/walks.ts';
import { createRandom } from '#reference/sim/random.ts';
import { editsOf } from './unwritten.ts';

const SOLUTION = 'solutions/lab-15-replicated-log';
const LAWS = TASKS.flatMap(({ laws }) => laws);
const WALKS = TASKS.flatMap(({ walks }) => (walks ? drawWalks(createRandom('walks'), walks) : []));

/** The diagnosis of the first walk that fails. */
const diagnosisOf = (folder, edits = []) => {
  const [raft, service] = ['raft.ts', 'service.ts'].map((name) => {
    let text = readFileSync(`${folder}/${name}`, 'utf8');
    for (const { file, find, replace } of edits)
      if (file === name) text = text.replace(find, replace);
    const { code } = transformSync(text, { loader: 'ts', format: 'iife', globalName: 'part' });
    return runInThisContext(`(() => { ${code}; return part.create; })()`);
  });
  for (const walk of WALKS) {
    const finding = judgeRun(
      play(walk, () => ({ raft, service })),
      LAWS,
    );
    if (finding) return finding.diagnosis;
  }
  return undefined;
};

it.each([
  ['figure-8-by-last-term', 'commits-older-term'],
  ['match-from-length', 'commits-without-majority'],
  ['counts-acknowledgements', 'commits-without-majority'],
  ['late-request-cuts-uncommitted', 'deletes-without-conflict'],
  ['reads-before-own-commit', 'stale-answer'],
  ['one-reply-confirms-read', 'stale-answer'],
  ['old-reply-confirms-read', 'stale-answer'],
])('find %s', (mutant, diagnosis) => {
  expect(diagnosisOf(SOLUTION, editsOf(mutant))).toBe(diagnosis);
});

it.each(readdirSync(`${SOLUTION}/wheats`))('find nothing in %s', (wheat) => {
  expect(diagnosisOf(`${SOLUTION}/wheats/${wheat}`)).toBeUndefined();
});

it('are lines of schedules.txt, which takes only logs that Raft can produce', () => {
  for (const { goal: _, ...walk } of WALKS) expect(readLine(lineOf(walk))).toMatchObject(walk);
});
