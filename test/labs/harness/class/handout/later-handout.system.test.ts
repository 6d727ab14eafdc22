/** What a teacher may have done in a handout before she updates it. The kit has only a few files here. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { commitOnto, earlierIn } from '#labs/harness/class/handout/earlier.ts';
import { commitAll } from '#labs/harness/class/handout/git.ts';
import { divergedLines, updateLines } from '#labs/harness/class/handout/lines.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { itOnUnix } from '#test/support/systems.ts';
import { CLASS, commit, type Files, gitAt, writeFiles } from '../classes.ts';

afterAll(cleanUp);

const NOW = '2027-03-09T10:00:00Z';
const KIT = { 'class.json': JSON.stringify(CLASS), 'labs/catalog.ts': '', 'stub.ts': 'todo' };
const SOLVED = { 'labs/mine/frames.ts': 'SECRET', 'stub.ts': 'SECRET' };

let out: string;
const git = (words: string, folder = out) => gitAt(NOW, folder, ...words.split(' '));
const draft = (files: Files, folder = temporary()) => {
  writeFiles(folder, { ...KIT, ...files });
  return folder;
};
/** Makes a handout, and commits it with the message that every release has used. */
const handout = (files: Files, folder = temporary()) => {
  commitAll(draft(files, folder), 'The kit of the class test-2027');
  return folder;
};
const update = (files: Files = { 'README.md': 'second' }) =>
  commitOnto(earlierIn(out, '.', CLASS), draft(files));
const publish = () =>
  [
    'init --bare --initial-branch=trunk ../server',
    'remote add origin ../server',
    'push origin main',
  ].map((words) => git(words));
/** Types the command at the end of the refusal. */
const followAdvice = () => {
  try {
    update();
  } catch (error) {
    return git(/type: git (.*)$/i.exec(error.message)[1]);
  }
  throw new Error('the update was not refused');
};

beforeEach(() => {
  out = handout({ 'README.md': 'first', 'old.md': '' }, join(temporary(), 'out'));
});

it('commits only the fresh tree, and only once', () => {
  const first = git('rev-parse HEAD');
  writeFiles(out, SOLVED);
  git('add labs');
  expect(update()).toEqual({
    changed: ['README.md', 'old.md'],
    undone: [],
    own: Object.keys(SOLVED),
  });
  expect(update().changed).toEqual([]);
  expect(git('rev-parse HEAD~1')).toBe(first);
  expect(git('log --all --patch')).not.toContain('SECRET');
  expect(git('grep -l SECRET').split('\n')).toEqual(Object.keys(SOLVED));
});

it.each([
  ['a commit', ['add .', 'commit -m mine']],
  ['an amended handout', ['commit -a --amend --no-edit']],
  ['a commit that was reverted', ['add .', 'commit -m mine', 'revert --no-edit HEAD']],
  ['a branch', ['switch -c mine', 'add .', 'commit -m mine']],
])('keeps %s out of the bundle that students pull', (_, commands) => {
  git('clone . ../student');
  writeFiles(out, SOLVED);
  for (const words of commands) git(words);
  followAdvice();
  const next = updateLines(earlierIn(out, '.', CLASS), update()).at(-1);
  git(/git (.*)/.exec(next)[1]);
  const student = join(out, '../student');
  git('pull --ff-only ../out.bundle main', student);
  expect(readFileSync(join(student, 'README.md'), 'utf8')).toBe('second');
  expect(git('cat-file --batch-all-objects --batch', student)).not.toContain('SECRET');
});

for (const [earlier, later, digits] of [
  ['sha1', 'sha256', 40],
  ['sha256', 'sha1', 64],
  ['sha256', 'sha256', 64],
] as const) {
  itOnUnix(`updates a handout in ${earlier} when the default of git is ${later}`, () => {
    const real = execFileSync('sh', ['-c', 'command -v git'], { encoding: 'utf8' }).trim();
    const bin = temporary();
    // The kit passes no GIT_ variable on, and git before 2.47 has no setting for the default.
    const setDefault = (format: string) => {
      const script = `#!/bin/sh\nGIT_DEFAULT_HASH=${format} exec '${real}' "$@"\n`;
      writeFileSync(join(bin, 'git'), script, { mode: 0o755 });
    };
    vi.stubEnv('PATH', bin + delimiter + process.env['PATH']);
    onTestFinished(() => void vi.unstubAllEnvs());
    setDefault(earlier);
    out = handout({ 'README.md': 'first' }, join(temporary(), 'out'));
    git('clone . ../student');
    setDefault(later);
    update();
    git('bundle create ../out.bundle HEAD main');
    const student = join(out, '../student');
    git('pull --ff-only ../out.bundle main', student);
    expect(readFileSync(join(student, 'README.md'), 'utf8')).toBe('second');
    expect(git('rev-parse HEAD', student)).toHaveLength(digits);
  });
}

it('builds on a commit that students have, and names what it undoes', () => {
  commit(out, { 'syllabus.md': '' }, NOW);
  publish();
  expect(update().undone).toEqual(['syllabus.md']);
  expect(git('rev-parse HEAD~1')).toBe(git('rev-parse origin/main'));
});

it("does not delete work that is on the server, which may be a student's", () => {
  commit(out, SOLVED, NOW);
  publish();
  expect(update).toThrow('origin/main has work in labs/mine/');
});

it('does not take a clone of her own folder for what students have', () => {
  commit(out, { 'stub.ts': 'SECRET' }, NOW);
  git('clone . ../copy');
  out = join(out, '../copy');
  expect(update).toThrow('students would also get your commit');
});

it('goes on from another computer, and then from the first again', () => {
  publish();
  git('clone ../server ../other');
  out = join(out, '../other');
  followAdvice();
  update({ 'class.json': JSON.stringify({ ...CLASS, weights: { '02': 2 } }) });
  git('push origin main');
  out = join(out, '../out');
  writeFiles(out, SOLVED);
  for (const words of ['add labs', 'fetch']) git(words);
  followAdvice();
  expect(divergedLines(CLASS, earlierIn(out, '.', CLASS)).join()).toMatch(
    /before +lab 02, weight 2/,
  );
  expect(update().own.toSorted()).toEqual(Object.keys(SOLVED));
  expect(git('rev-parse HEAD~1')).toBe(git('rev-parse origin/main'));
});

it('does not overwrite an uncommitted change', () => {
  writeFiles(out, { 'README.md': 'hers' });
  followAdvice();
  expect(update().own).toEqual([]);
  expect(git('show stash:README.md')).toBe('hers');
});

it('reaches a repository that was made from a template', () => {
  const student = temporary();
  commit(student, { ...KIT, 'README.md': 'first', 'labs/mine/a.ts': 'work' }, NOW);
  update();
  gitAt(
    NOW,
    student,
    ...'pull --no-rebase --no-edit --allow-unrelated-histories -X theirs'.split(' '),
    out,
    'main',
  );
  expect(git('show HEAD:README.md HEAD:labs/mine/a.ts', student)).toBe('secondwork');
});

it("gives its class to a new clone, and is neither another class nor a teacher's clone", () => {
  expect(earlierIn(out, '.', undefined).classFile).toEqual(CLASS);
  expect(() => earlierIn(out, '.', { ...CLASS, seed: 'f'.repeat(32) })).toThrow('other questions');
  expect(
    earlierIn(handout({ 'labs/harness/class/handout/git.ts': '' }), '.', CLASS),
  ).toBeUndefined();
});
