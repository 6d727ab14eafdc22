/** The play of lab 15 on a learner's folder: code that is half written, broken, or wrong. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { grade, replay } from '#labs/harness/grading/grade.ts';
import { checkOf } from '#labs/harness/grading/known.ts';
import { diskFiles } from '#labs/harness/grading/node/files.ts';
import { inputOf } from '#labs/harness/grading/replay.ts';
import { readToken } from '#labs/harness/grading/token.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { raftRules } from '#labs/harness/play/raft-rules.ts';
import { afterStep, editsOf } from '#test/labs/lab-15-replicated-log/unwritten.ts';
import { cleanUp, ROOT } from '#test/support/command.ts';
import { folderWith, lab, worldOn } from './raft-folder.ts';

afterAll(cleanUp);

const open = (folder, rules?) => {
  const world = worldOn(folder, rules);
  onTestFinished(() => world.close());
  return {
    ...world,
    play: (steps, whose = 'mine') => world.play(steps.split(', ').filter(Boolean), whose),
  };
};
const foundIn = ({ recording, outlook }) => (recording.finding ?? outlook)?.headline;
const stepCount = ({ recording }) => recording.events.filter(({ on }) => on === 'step').length;
const termsOf = (folder) => ({ lab, subject: 'mine', folder, seed: 'x', ownSeed: 'x' });
const gradeOne = async (folder, id) =>
  (await grade({ ...termsOf(folder), checks: [id] })).checks[0];

const ELECTION = 'timeout s1, stop s1';
const COMMAND = 'timeout s1, cut s1 s3, propose s1, timeout s3';
const PAYMENT = `${COMMAND}, pay ann ben 5 at s2, heartbeat`;

describe('half-written code', () => {
  it.each([
    [
      'the stub',
      () => folderWith([], join(ROOT, 'labs', lab.name, 'stub')),
      ['15.1', '15.1', '15.1'],
    ],
    ['step 1', () => folderWith(afterStep(0)), [undefined, '15.5', '15.5']],
    ['step 2', () => folderWith(afterStep(1)), [undefined, undefined, '15.10']],
    ['step 3', () => folderWith(afterStep(2)), [undefined, undefined, '15.10']],
  ])('breaks no law, and plays every step: %s', async (_, folder, tasks) => {
    const { play } = open(folder());
    for (const [place, steps] of [ELECTION, COMMAND, PAYMENT].entries()) {
      const played = await play(steps);
      expect(foundIn(played)).toBeUndefined();
      expect(played.problem?.reason).toBe(
        tasks[place] && `task ${tasks[place]} is not written yet`,
      );
      expect(stepCount(played)).toBe(steps.split(',').length);
    }
  });

  it('is judged in the part that is written', async () => {
    const { play } = open(folderWith([...editsOf('votes-for-all'), ...afterStep(0).slice(0, 3)]));
    const steps = 'hold, timeout s1, timeout s2, pass s1 s3, pass s2 s3';
    expect(foundIn(await play(steps))).toBe('s3 votes twice in term 1');
    expect(Object.keys(await play(steps, 'reference'))).toEqual(['recording']);
  });
});

it.each([
  ["throw new Error('oops');", /raft\.ts:\d+ .*oops/, 3],
  ['for (;;);', /raft\.ts:\d+ is a loop that has not ended/, 2],
  ['const = ;', /raft\.ts/, 0],
])('shows the run up to %s', async (code, reason, count) => {
  const { play } = open(folderWith(inFile('raft.ts')('log.push(', `${code} log.push(`)));
  const played = await play(COMMAND);
  expect(played.problem.reason).toMatch(reason);
  expect([foundIn(played), stepCount(played)]).toEqual([undefined, count]);
});

it('refuses what is no step, and a turn that is too long', async () => {
  const { play } = open(folderWith([]));
  await expect(play('timeout s4')).rejects.toThrow('no step of a schedule');
  await expect(play('wait 31')).rejects.toThrow('This turn is too long');
});

it.each([
  ['figure-8', '15.9'],
  ['success-without-reply', '15.8'],
  ['no-sessions', '15.10'],
  ['role-outside-create', '15.11'],
])('has the finding of %s in the play, its token and its test', async (mutant, check) => {
  const folder = folderWith(editsOf(mutant));
  const { token, finding } = await gradeOne(folder, check);
  const { input } = inputOf(
    diskFiles,
    checkOf(await lab.checkpoint(), check),
    readToken(token),
    termsOf(folder),
  );
  const { play, keep } = open(folder, raftRules({ ...input, check }));
  const played = await play(input.steps.join(', '));
  expect(foundIn(played)).toBe(finding.headline);
  const failure = { verdict: 'fail', finding: { diagnosis: finding.diagnosis } };
  expect(await replay(played.token, termsOf(folder))).toMatchObject(failure);

  // The file is written as PowerShell saves it.
  writeFileSync(join(folder, 'schedules.txt'), '\uFEFF# mine\r\nheal', 'utf16le');
  const { line } = await keep(input.steps, 'mine');
  expect(await gradeOne(folder, '15.15')).toMatchObject({ ...failure, pointsMax: 0 });
  const fixed = folderWith([]);
  writeFileSync(join(fixed, 'schedules.txt'), line);
  expect(await gradeOne(fixed, '15.15')).toMatchObject({ verdict: 'pass' });
});
