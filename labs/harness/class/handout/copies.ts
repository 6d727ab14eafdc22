/**
 * Refuses to make a handout, the students' copy of the kit, if it would contain a solution that the teacher has copied
 * to another folder of the clone.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { listed, typedPaths } from './git.ts';

/** A shorter file, such as `export * from './helper.ts';`, gives no solution away. */
const CHARACTERS_MIN = 80;

/**
 * Throws Fault `usage` if one of these files has the text of a program in `solutions/`, apart from white space.
 *
 * @param files paths from the root of the kit
 */
export const refuseCopies = (root: string, files: readonly string[]): void => {
  const textOf = (file: string): string =>
    readFileSync(join(root, file), 'utf8').replaceAll(/\s+/g, '');
  const solutions = listed(root, '--cached', '--others', '--', 'solutions').filter(
    (file) => /(?<!\.test)\.[cm]?[jt]s$/.test(file) && existsSync(join(root, file)),
  );
  const byText = new Map(solutions.map((file) => [textOf(file), file]));
  const copies = files.filter((file) => {
    const text = textOf(file);
    return text.length >= CHARACTERS_MIN && byText.has(text);
  });
  const [first] = copies;
  if (first === undefined) return;
  throw new Fault(
    'usage',
    `no handout was made, because ${first} is a copy of ${byText.get(textOf(first))}. To leave it out, type: git rm --cached ${typedPaths(copies)}`,
  );
};
