/** A teacher who solves the labs commits that work too. Nobody else gets it. */
import { execFileSync } from 'node:child_process';
import { expect } from 'vitest';
import { graderFiles, kitFiles } from '#labs/harness/class/handout/kit-files.ts';
import { temporary } from '#test/support/cleanups.ts';
import { itWithGit } from '#test/support/systems.ts';
import { write } from '../clone.ts';

itWithGit('neither a handout nor an autograder takes in labs/mine', () => {
  const root = temporary();
  const files = ['labs/cli.ts', 'package.json'];
  for (const file of [...files, 'labs/mine/lab-01/content.ts']) write(root, file, '');
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  execFileSync('git', ['add', '.'], { cwd: root });
  write(root, 'labs/mine/lab-02/frames.ts', '');
  expect(kitFiles(root)).toEqual({ files, unknown: [], exams: [], protocols: [], withheld: [] });
  expect(graderFiles(root)).toEqual(files);

  // Students can build the workbench, and an autograder has no use for it.
  write(root, 'labs/workbench/workbench.ts', '');
  execFileSync('git', ['add', 'labs/workbench'], { cwd: root });
  expect(kitFiles(root).files).toContain('labs/workbench/workbench.ts');
  expect(graderFiles(root)).toEqual(files);
});

itWithGit('neither takes in decisions, or what a folder of marks remembers', () => {
  const root = temporary();
  const ofMarks = [
    'history.json',
    'marks.csv',
    'mistakes.html',
    'moodle-feedback.zip',
    'punctual/ann/frames.ts',
  ];
  const withheld = ['labs/decisions.csv', ...ofMarks.map((file) => `labs/out/${file}`)];
  for (const file of ['package.json', 'decisions.csv', ...withheld]) write(root, file, '');
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  execFileSync('git', ['add', '.'], { cwd: root });
  expect(kitFiles(root)).toEqual({
    files: ['package.json'],
    unknown: [],
    exams: [],
    protocols: [],
    withheld,
  });
  expect(graderFiles(root)).toEqual(['package.json']);
});
