/** What a course folder has from the place in which the kit was installed. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { shown } from '#labs/harness/context/places.ts';
import { missingTools } from '#labs/harness/context/tools.ts';
import { addressOf } from '#labs/harness/course/address.ts';
import { cleanUp, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

/** Makes a project with the kit in it, and returns the folder of the kit. */
const installed = (project: string, manifest?: object): string => {
  const kit = join(project, 'node_modules/murmuration-kit');
  mkdirSync(kit, { recursive: true });
  writeFileSync(join(kit, 'package.json'), '{"name":"murmuration-kit","version":"1.2.3"}');
  if (manifest) writeFileSync(join(project, 'package.json'), JSON.stringify(manifest));
  return kit;
};

describe('the address of the kit', () => {
  const repository = 'git+https://example.org/kit.git#semver:^1';
  it.each([
    ['1.2.3', '^1.2.3'],
    ['latest', '^1.2.3'],
    ['^1.0.0', '^1.2.3'],
    [repository, repository],
    ['https://example.org/kit.tgz', 'https://example.org/kit.tgz'],
  ])('installed as %s is %s', (typed, text) => {
    const kit = installed(temporary(), { dependencies: { 'murmuration-kit': typed } });
    expect(addressOf(kit)).toEqual({ text, isGuess: false });
  });

  it('of a file is that of its copy in the course folder', () => {
    const project = temporary();
    const kit = installed(project, { devDependencies: { 'murmuration-kit': 'file:kit.tgz' } });
    const file = join(project, 'kit.tgz');
    writeFileSync(file, '');
    const text = 'file:murmuration-kit-1.2.3.tgz';
    expect(addressOf(kit)).toEqual({ text, file, isGuess: false });
    rmSync(file);
    expect(addressOf(kit)).toEqual({ text: '^1.2.3', isGuess: true });
  });

  it('of a global installation is a guess', () => {
    expect(addressOf(installed(temporary()))).toEqual({ text: '^1.2.3', isGuess: true });
  });

  it('of a linked kit is its folder', () => {
    const kit = temporary();
    expect(addressOf(kit).text).toBe(`file:${kit.replaceAll('\\', '/')}`);
  });
});

it('tools that a project lacks come with the command that installs them', () => {
  const project = temporary();
  const kit = installed(project);
  expect(missingTools(['prettier', 'typescript'], kit)).toMatch(
    /^npm install --save-dev prettier@\d+ typescript@\d+$/,
  );
  const typescript = join(project, 'node_modules/typescript');
  mkdirSync(typescript);
  writeFileSync(join(typescript, 'package.json'), '{}');
  expect(missingTools(['typescript'], kit)).toBeUndefined();
});

it('a chapter is named from where the person is', () => {
  const course = join(temporary(), 'my-course');
  const chapter = join(course, 'node_modules/murmuration-kit/modules/01-environment.md');
  expect(shown({ course, here: course }, chapter)).toBe(
    'node_modules/murmuration-kit/modules/01-environment.md',
  );
  expect(shown({ course, here: join(course, 'lab-01') }, join(course, '.state'))).toBe('../.state');
});
