/** Edits of the solution, by file. */
import type { Edit } from '#labs/harness/grading/subject.ts';

const inFile =
  (file: string) =>
  (find: string, replace: string): readonly Edit[] => [{ file, find, replace }];

export const [inBytes, inStore, inAnswers] = [
  inFile('bytes.ts'),
  inFile('store.ts'),
  inFile('answers.ts'),
] as const;

/** An edit of the four steps in which the solution saves. */
export const saving = (...lines: readonly string[]): readonly Edit[] =>
  inStore(
    `disk.write('new', seal(text));
  disk.sync('new');
  disk.rename('new', 'state');
  disk.syncFolder();`,
    lines.join('\n  '),
  );

/** A store that writes over these files in turn. Each has a number, and `isNewer` compares it with `found[0]`. */
export const inTurn = (
  isNewer: string,
  names: readonly string[] = ['even', 'odd'],
): readonly Edit[] => [
  ...inStore(
    'export const save',
    `const NAMES = ${JSON.stringify(names)};

const newest = (disk: Disk): readonly string[] => {
  let found = ['0'];
  for (const name of NAMES) {
    const bytes = disk.read(name);
    const [number = '0', text = ''] = (bytes && unseal(bytes))?.split(/ (.*)/s) ?? [];
    if (${isNewer}) found = [number, text];
  }
  return found;
};

export const save`,
  ),
  ...saving(
    'const number = Number(newest(disk)[0]) + 1;',
    'const name = NAMES[number % NAMES.length]!;',
    'disk.write(name, seal(`${number} ${text}`));',
    'disk.sync(name);',
    'disk.syncFolder();',
  ),
  ...inStore(
    "const bytes = disk.read('state');\n  return bytes && unseal(bytes);",
    'return newest(disk)[1];',
  ),
];
