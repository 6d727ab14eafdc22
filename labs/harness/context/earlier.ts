/**
 * With the first release, learners wrote in the lab's own folder, next to the kit's files. The files that they left
 * there move to the learner's folder.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '../../catalog.ts';
import { copyFiles, filesIn, removeFiles } from './folder.ts';
import { shown, type Places } from './places.ts';

/** The names of the kit in that folder; every other name there is a learner's. */
export const KIT_NAMES: readonly string[] = [
  'README.md',
  'adapter.ts',
  'checkpoint.ts',
  'checks',
  'given.ts',
  'hints.ts',
  'lookup.md',
  'places.ts',
  'stub',
];

/** Helpers that lay in the learner's folder then, and the import that has replaced each. */
const HELPERS = { 'given.ts': '#given', 'questions.ts': '#given/lab-07-gossip-sync' } as const;

/** The lab that there was at that time. */
const EARLIER = 'lab-07-gossip-sync';

const earlierFolder = ({ course }: Places, lab: Lab): string => join(course, 'labs', lab.name);

/** The learner's files in the folder of that time. */
const leftIn = (places: Places, lab: Lab): string[] =>
  lab.name === EARLIER
    ? filesIn(earlierFolder(places, lab)).filter((name) => !KIT_NAMES.includes(name.split('/')[0]!))
    : [];

/** Whether git left a whole lab there, after a merge or a stash. */
export const isWorkLeft = (places: Places, lab: Lab): boolean =>
  leftIn(places, lab).some((name) => lab.files.includes(name));

/** Moves the files that are left there, but none that the learner has already; a line that says so. */
export const moveLeft = (places: Places, lab: Lab): string | undefined => {
  const [from, to] = [earlierFolder(places, lab), places.learners(lab)];
  const moving = leftIn(places, lab).filter((name) => !existsSync(join(to, name)));
  if (moving.length === 0) return undefined;
  copyFiles(from, to, moving);
  removeFiles(from, moving);
  const names = [...new Set(moving.map((name) => name.replace(/\/.*/, '/')))];
  return `moved from ${shown(places, from)} to ${shown(places, to)}: ${names.join(', ')}`;
};

/** The same for a whole lab: what it imports from the folder of that time is there too. */
export const moveWork = (places: Places, lab: Lab): string | undefined => {
  const moved = moveLeft(places, lab);
  for (const [name, replacement] of Object.entries(HELPERS)) {
    const path = join(places.learners(lab), name);
    if (!existsSync(path)) writeFileSync(path, `export * from '${replacement}';\n`);
  }
  return moved;
};
