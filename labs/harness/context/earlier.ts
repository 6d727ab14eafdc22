/**
 * Migrates work from the first release, in which learners wrote in the lab's own folder, next to the kit's files. The
 * files that they left there move to the learner's folder.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '../../catalog.ts';
import { copyFiles, filesIn, removeFiles } from './folder.ts';
import { shown, type Places } from './places.ts';

/** The names of the kit's files in that folder. Every other file there is a learner's. */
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

/** Helper files that the first release put beside the learner's files, and the import that replaces each. */
const HELPERS = { 'given.ts': '#given', 'questions.ts': '#given/lab-07-gossip-sync' } as const;

/** The only lab of the first release. */
const EARLIER = 'lab-07-gossip-sync';

const earlierFolder = ({ course }: Places, lab: Lab): string => join(course, 'labs', lab.name);

/** The learner's files in the folder that the first release used. */
const leftIn = (places: Places, lab: Lab): string[] =>
  lab.name === EARLIER
    ? filesIn(earlierFolder(places, lab)).filter((name) => !KIT_NAMES.includes(name.split('/')[0]!))
    : [];

/** Whether git left a whole lab there, after a merge or a stash. */
export const isWorkLeft = (places: Places, lab: Lab): boolean =>
  leftIn(places, lab).some((name) => lab.files.includes(name));

/**
 * Moves the files that are left there, except those that the learner's folder already has. Returns a line that reports
 * the move.
 */
export const moveLeft = (places: Places, lab: Lab): string | undefined => {
  const [from, to] = [earlierFolder(places, lab), places.learners(lab)];
  const moving = leftIn(places, lab).filter((name) => !existsSync(join(to, name)));
  if (moving.length === 0) return undefined;
  copyFiles(from, to, moving);
  removeFiles(from, moving);
  const names = [...new Set(moving.map((name) => name.replace(/\/.*/, '/')))];
  return `moved from ${shown(places, from)} to ${shown(places, to)}: ${names.join(', ')}`;
};

/** Like `moveLeft`, for a whole lab. It also adds the helper files that the old code imports, if they are missing. */
export const moveWork = (places: Places, lab: Lab): string | undefined => {
  const moved = moveLeft(places, lab);
  for (const [name, replacement] of Object.entries(HELPERS)) {
    const path = join(places.learners(lab), name);
    if (!existsSync(path)) writeFileSync(path, `export * from '${replacement}';\n`);
  }
  return moved;
};
