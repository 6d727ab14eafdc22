/** The programs of the chapters in a course folder, and what another project is told. */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { placesFor } from '#labs/harness/context/places.ts';
import { filesOf } from '#labs/harness/course/folder.ts';
import { addPrograms } from '#labs/harness/commands/chapter-programs.ts';
import { withCurrentImports } from '#labs/harness/commands/moved-imports.ts';
import { cleanUp, ROOT, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

/** What a command says that is typed in that folder. */
const notesIn = (course: string): readonly string[] => {
  const notes: string[] = [];
  const places = { ...placesFor({}), course, here: course, state: join(course, '.state') };
  addPrograms(places, (line) => notes.push(line));
  return notes;
};

it('a course folder gets the programs that it lacks, and keeps those that it has', () => {
  const course = temporary();
  writeFileSync(join(course, 'package.json'), filesOf('^1.2.3')['package.json']!);
  const folder = join(course, 'modules/run');
  const all = readdirSync(join(ROOT, 'modules/run'));
  expect(notesIn(course)).toEqual([
    'modules/run created with the example programs of the chapters, for you to run and change',
  ]);
  expect(readdirSync(folder)).toEqual(all);
  expect(notesIn(course)).toEqual([]);

  writeFileSync(join(folder, '02-names.ts'), 'mine');
  rmSync(join(folder, '03-errors.ts'));
  expect(notesIn(course)).toEqual(['added to modules/run: 03-errors.ts']);
  expect(readdirSync(folder)).toEqual(all);
  expect(readFileSync(join(folder, '02-names.ts'), 'utf8')).toBe('mine');
});

it('old imports in a copy are rewritten once, and every other byte stays', () => {
  const course = temporary();
  writeFileSync(join(course, 'package.json'), filesOf('^1.2.3')['package.json']!);
  notesIn(course);
  const file = join(course, 'modules/run/mine.ts');
  const programWith = (path) =>
    Buffer.from(`// Zoë's #reference/layers.ts\r\nimport { a } from '#${path}';\r\n`, 'latin1');
  writeFileSync(file, programWith('reference/layers.ts'));
  expect(notesIn(course)).toEqual([expect.stringMatching(/updated in modules\/run: mine\.ts$/)]);
  expect(readFileSync(file)).toEqual(programWith('reference/layers/layers.ts'));
  expect(notesIn(course)).toEqual([]);
});

it.each([
  ["from '#labs/gates/stage.ts'", "from '#labs/harness/gates/stage.ts'"],
  ["from '#labs/world/steps.ts'", "from '#labs/harness/checks/steps.ts'"],
  ["from '#labs/world/world.ts'", "from '#labs/harness/gossip-world/world.ts'"],
  ['import("#reference/discovery/service.ts")', 'import("#reference/host/mdns/service.ts")'],
  ["import '#reference/discovery/table.ts'", "import '#reference/layers/discovery/table.ts'"],
  [
    "from\n  'murmuration-kit/lab/reference/swarm/swarm.ts'",
    "from\n  'murmuration-kit/lab/reference/layers/swarm/swarm.ts'",
  ],
])('%s is an old import', (old, current) => {
  expect(withCurrentImports(ROOT, old)).toBe(current);
});

it.each([
  "from '#reference/swarm/certificate.ts'",
  "from '#reference/gossip/mistyped.ts'",
  "from './reference/layers.ts'",
  "console.log('#reference/layers.ts')",
])('%s stays', (text) => {
  expect(withCurrentImports(ROOT, text)).toBe(text);
});

it('a clone has them', () => {
  expect(notesIn(ROOT)).toEqual([]);
});

it('another project gets none; before a lab is begun there, a course folder is proposed', () => {
  const project = temporary();
  writeFileSync(join(project, 'package.json'), '{}');
  expect(notesIn(project).at(-1)).toBe('npx murmuration-kit new my-course');
  mkdirSync(join(project, '.state'));
  expect(notesIn(project)).toEqual([]);
  expect(readdirSync(project).sort()).toEqual(['.state', 'package.json']);
});
