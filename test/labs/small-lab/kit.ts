/**
 * A copy of the kit with one more lab in it: its folder, its solution, its chapter and one row of the
 * catalogue. No other file is touched, so what works there works for any lab.
 */
import { cpSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, temporary } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';

/** What the commands of the labs are made of. */
const FOLDERS = ['labs', 'modules', 'reference', 'solutions'];
const FILES = ['package.json', 'package-lock.json', 'tsconfig.json'];
const WITHOUT = [join(ROOT, 'labs/mine'), join(ROOT, 'labs/workbench/node_modules')];

const ROW = `  {
    number: '90',
    name: 'lab-90-who-lacks',
    title: 'Who lacks what',
    chapter: 'modules/90-who-lacks.md',
    layer: 'reconciliation',
    tier: 'Reader',
    phase: 4,
    minutes: 30,
    files: ['lacking.ts', 'answers.ts'],
    reference: { 'lacking.ts': 'labs/lab-90-who-lacks/reference.ts' },
    checkpoint: async () => (await import('./lab-90-who-lacks/checkpoint.ts')).checkpoint,
    adapter: async () => (await import('./lab-90-who-lacks/adapter.ts')).adapter,
    story: async () => (await import('./lab-90-who-lacks/story.ts')).story,
    swarmStory: async () => (await import('./lab-90-who-lacks/swarm-story.ts')).swarmStory,
  },
`;

/** Makes the copy of the kit, and returns its root. `cleanUp` removes it. */
export const copyKit = (): string => {
  const root = temporary();
  for (const part of [...FOLDERS, ...FILES]) {
    cpSync(join(ROOT, part), join(root, part), {
      recursive: true,
      preserveTimestamps: true,
      filter: (source) => !WITHOUT.includes(source),
    });
  }
  symlinkSync(join(ROOT, 'node_modules'), join(root, 'node_modules'), 'junction');
  for (const part of ['labs', 'modules', 'solutions']) {
    cpSync(join(import.meta.dirname, part), join(root, part), { recursive: true });
  }
  const catalog = join(root, 'labs/catalog.ts');
  // The new row goes into the last list of the catalogue.
  const [lists = '', rest = ''] = textOf('labs/catalog.ts').split(/^\];$(?![^]*^\];$)/m);
  writeFileSync(catalog, `${lists}${ROW}];${rest}`);
  return root;
};
