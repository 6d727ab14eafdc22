/**
 * `npm run lab debug FILE`: finds the lab that a file belongs to. F5 in VS Code runs this command, because the editor
 * knows the open file but not its lab.
 */
import { existsSync, realpathSync } from 'node:fs';
import { basename, isAbsolute } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { allLabs, LABS } from '#labs/catalog.ts';
import { isBelow, shown, type Places } from '../context/places.ts';

/** An editor may reach the file through a symbolic link. */
const realPath = (path: string): string => (existsSync(path) ? realpathSync(path) : path);

/**
 * Turns `debug` and an absolute path into `debug` and the number of a lab. Other words stay as they are.
 *
 * @throws Fault `usage` if the file is in none of the learner's lab folders.
 */
export const withLabOfFile = (typed: readonly string[], places: Places): readonly string[] => {
  const [action, file = ''] = typed;
  if (action !== 'debug' || !isAbsolute(file)) return typed;
  const lab = allLabs().find((each) => isBelow(realPath(places.learners(each)), realPath(file)));
  if (lab) return typed.with(1, lab.number);
  // The path of a stub or of a lab's page tells which lab was meant.
  const meant =
    allLabs().find(({ name }) => file.includes(name)) ??
    allLabs().findLast((each) => existsSync(places.learners(each))) ??
    LABS[0]!;
  const folder = places.learners(meant);
  const open = existsSync(folder) ? 'Open' : `Type "npm run lab ${meant.number}", open`;
  throw new Fault(
    'usage',
    `the open file ${basename(file)} is in none of your lab folders. ${open} a file in ${shown(places, folder)}, and press F5 again`,
  );
};
