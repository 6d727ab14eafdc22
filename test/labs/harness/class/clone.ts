/** A teacher's clone, and the command that makes a handout of it. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { handout } from '#labs/harness/class/handout/command.ts';
import { plain } from '#labs/harness/context/layout.ts';
import { placesFor } from '#labs/harness/context/places.ts';
import { readWords } from '#reference/terminal/words.ts';
import { ROOT } from '#test/support/command.ts';

/** A clone with the files that git knows here, as they are now, and what a teacher may have added. */
export const cloneOf = (root: string, without: RegExp): void => {
  const files = execFileSync('git', ['ls-files', '-z', ':!labs/mine'], {
    cwd: ROOT,
    encoding: 'utf8',
  })
    .split('\0')
    .filter((file) => file !== '' && !without.test(file))
    .filter((file) => existsSync(join(ROOT, file)));
  for (const file of files) write(root, file, readFileSync(join(ROOT, file)));
  write(root, 'students.csv', 'name\nann\n');
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  // Git only has to know the names, so it does not compress the contents.
  execFileSync('git', ['add', '--all', '--force', '--intent-to-add'], { cwd: root });
  write(root, 'labs/lab-14-mine/scratch.md', 'not for students\n');
};

export const write = (root: string, file: string, content: string | Buffer): void => {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), content);
};

/** Runs the command in a clone, and returns its output. */
export const make = async (root: string, ...typed: string[]): Promise<string> => {
  const lines: string[] = [];
  const context = {
    places: { ...placesFor({}), root, course: root, here: dirname(root) },
    paint: plain,
    say: (...said: string[]) => void lines.push(...said),
    note: (line: string) => void lines.push(line),
  };
  const { words, restMax } = handout;
  await handout.run(readWords(typed, words, restMax), context as never);
  return lines.join('\n');
};
