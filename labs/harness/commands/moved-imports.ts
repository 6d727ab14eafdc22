/**
 * Migrates a learner's copies of the chapters' programs. A copy imports the kit's files by the paths that they had when
 * it was made, so the imports of files that have moved since are rewritten. Every other byte of the copy stays.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '#contracts/faults.ts';
import { writeOutput, type OutputKind } from '#reference/host/output-file.ts';
import { fitted } from '#reference/terminal/fitted.ts';
import { filesIn } from '../context/folder.ts';
import { shown, type Places } from '../context/places.ts';

/** The beginning of an old path, and what may have replaced it. The first row that leads to a file counts. */
const MOVES: readonly (readonly [old: string, current: string])[] = [
  ['labs/commands/desk/', 'labs/harness/context/'],
  ['labs/world/', 'labs/harness/gossip-world/'],
  ['labs/world/', 'labs/harness/checks/'],
  ['labs/', 'labs/harness/'],
  ['reference/commands/actor.ts', 'reference/commands/node-process.ts'],
  ['reference/commands/stage.ts', 'reference/commands/local-cluster.ts'],
  ['reference/operations/home/papers.ts', 'reference/daemon/home/key-and-genesis.ts'],
  ['reference/operations/', 'reference/daemon/'],
  ['reference/discovery/', 'reference/host/mdns/'],
  ['reference/', 'reference/layers/'],
  ['reference/', 'reference/layers/shared/'],
  ['reference/', 'reference/host/'],
  ['reference/', 'reference/operations/'],
];

/** The path in an import of the kit: what follows `from '#`, or the package's name. */
const IMPORTED_PATH =
  /(?<=\b(?:from|import)[\s(]{0,80}['"](?:#|murmuration-kit\/lab\/))(?:labs|reference)\/[\w./-]+/g;

const PROGRAM: OutputKind = { name: 'a program', matches: () => true };

/** The text of a program, with each import leading to where its file is in the kit at `root`. */
export const withCurrentImports = (root: string, text: string): string => {
  const isInKit = (path: string): boolean => existsSync(join(root, path));
  return text.replaceAll(IMPORTED_PATH, (path) => {
    if (isInKit(path)) return path;
    const moves = MOVES.filter(([old]) => path.startsWith(old));
    return moves.map(([old, current]) => path.replace(old, current)).find(isInKit) ?? path;
  });
};

/** Rewrites the old imports of the programs in `folder`. `note` is told which files have changed, or could not. */
export const updateImports = (
  places: Places,
  folder: string,
  note: (line: string) => void,
): void => {
  const updated: string[] = [];
  for (const name of filesIn(folder).filter((each) => /\.m?[jt]s$/.test(each))) {
    const file = join(folder, name);
    try {
      // Latin-1 keeps every byte, whatever the encoding of the file is.
      const text = readFileSync(file, 'latin1');
      const current = withCurrentImports(places.root, text);
      if (current === text) continue;
      writeOutput(file, PROGRAM, Buffer.from(current, 'latin1'));
      updated.push(name);
    } catch (error) {
      note(`the imports of ${name} were not updated: ${messageOf(error)}`);
    }
  }
  if (updated.length === 0) return;
  const where = shown(places, folder);
  const news = `files of the kit have moved, so their imports were updated in ${where}`;
  for (const line of fitted([`${news}: ${updated.join(', ')}`])) note(line);
};
