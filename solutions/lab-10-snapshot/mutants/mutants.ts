/** Mutants of lab 10: what people write who have misunderstood something, as edits of the solution. */
import type { Edit } from '#labs/harness/grading/subject.ts';
import { inFile, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';
import { byteMutants } from './bytes.ts';

const inStore = inFile('store.ts');
const inAnswers = inFile('answers.ts');

/** An edit of the four steps in which the solution saves. */
const saving = (...lines: readonly string[]): readonly Edit[] =>
  inStore(
    `disk.write('new', seal(text));
  disk.sync('new');
  disk.rename('new', 'state');
  disk.syncFolder();`,
    lines.join('\n  '),
  );

/** A store that writes over these files in turn. Each has a number, and `isNewer` compares it with `found[0]`. */
const inTurn = (isNewer: string, names: readonly string[] = ['even', 'odd']): readonly Edit[] => [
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

const [WRITE, SYNC, RENAME, FOLDER] = [
  "disk.write('new', seal(text));",
  "disk.sync('new');",
  "disk.rename('new', 'state');",
  'disk.syncFolder();',
] as const;

export const covers: readonly string[] = ['labs/lab-10-snapshot'];

export const mutants: readonly Mutant[] = [
  ...byteMutants,

  // Wrong orders of write, sync and rename: 10.3 to 10.6.
  {
    name: 'never-syncs',
    listedAs: ['`rename` is atomic'],
    misconception: 'rename is atomic, so nothing else is needed.',
    edits: saving(WRITE, RENAME),
    killedBy: '10.3',
    diagnosis: 'name-not-synced',
  },
  {
    name: 'syncs-the-file-only',
    listedAs: ['An fsync of a file'],
    misconception: 'I have synced the file, so its name is there too.',
    edits: saving(WRITE, SYNC, RENAME),
    killedBy: '10.3',
    diagnosis: 'name-not-synced',
  },
  {
    name: 'syncs-the-folder-only',
    listedAs: ['An fsync of a directory'],
    misconception: 'The file is in the folder, so a sync of the folder covers it.',
    edits: saving(WRITE, RENAME, FOLDER),
    killedBy: '10.3',
    diagnosis: 'content-not-synced',
  },
  {
    name: 'syncs-the-folder-once',
    misconception: 'The disk knows the name state already.',
    edits: [
      ...saving(WRITE, SYNC, RENAME, `if (isNew) ${FOLDER}`, 'isNew = false;'),
      ...inStore('export const save', 'let isNew = true;\n\nexport const save'),
    ],
    killedBy: '10.3',
    diagnosis: 'name-not-synced',
  },
  {
    name: 'saves-later',
    listedAs: ['`save` and `load` are'],
    misconception: 'Whatever writes to a disk is async.',
    edits: [
      ...saving(WRITE, SYNC, 'await Promise.resolve();', RENAME, FOLDER),
      ...inStore('= (disk: Disk, text: string): void =>', '= async (disk: Disk, text: string) =>'),
    ],
    killedBy: '10.3',
    diagnosis: 'saves-later',
  },
  {
    name: 'compares-numbers-as-texts',
    misconception: 'The larger number is the larger string.',
    edits: [
      ...inTurn('number > found[0]!'),
      ...inStore('disk.write(name,', "disk.write('new',"),
      ...inStore('disk.sync(name);', `${SYNC}\n  ${FOLDER}\n  disk.rename('new', name);`),
    ],
    killedBy: '10.3',
    isSlip: true,
    diagnosis: 'saves-nothing',
    place: { file: 'store.ts', symbol: 'load' },
  },
  {
    name: 'empty-state-is-falsy',
    misconception: 'An empty string is no state.',
    edits: inStore(
      'return bytes && unseal(bytes);',
      'return (bytes && unseal(bytes)) || undefined;',
    ),
    killedBy: '10.3',
    remark: 'unusual-state',
    diagnosis: 'saves-nothing',
  },
  {
    name: 'no-file-is-an-empty-state',
    misconception: 'Without a file, the state is the empty string.',
    edits: inStore('bytes && unseal(bytes)', "bytes ? unseal(bytes) : ''"),
    killedBy: '10.3',
    isSlip: true,
    diagnosis: 'loads-from-nothing',
  },
  {
    name: 'remembers-the-file',
    listedAs: ['A variable outside'],
    misconception: 'A variable tells load which file has the newest state.',
    edits: [
      ...inStore('export const save', "let current = 'even';\n\nexport const save"),
      ...saving(
        "const name = current === 'even' ? 'odd' : 'even';",
        'disk.write(name, seal(text));',
        'disk.sync(name);',
        FOLDER,
        'current = name;',
      ),
      ...inStore("disk.read('state')", 'disk.read(current)'),
    ],
    killedBy: '10.3',
    diagnosis: 'saves-nothing',
  },
  {
    name: 'writes-over-the-state',
    misconception: 'If I sync at once, I can write over the old state.',
    edits: saving("disk.write('state', seal(text));", "disk.sync('state');", FOLDER),
    killedBy: '10.4',
    diagnosis: 'half-written',
  },
  {
    name: 'syncs-after-the-rename',
    listedAs: ['With fsyncs'],
    misconception: 'A sync counts wherever it stands.',
    edits: saving(WRITE, RENAME, "disk.sync('state');", FOLDER),
    killedBy: '10.4',
    diagnosis: 'half-written',
  },
  {
    name: 'moves-the-old-state-away',
    listedAs: ['The old file must'],
    misconception: 'The old state is kept, so nothing can be lost.',
    edits: saving(
      WRITE,
      SYNC,
      "if (disk.read('state')) disk.rename('state', 'old');",
      RENAME,
      FOLDER,
    ),
    killedBy: '10.4',
    diagnosis: 'no-name',
  },
  {
    name: 'hash-in-a-second-file',
    listedAs: ['The checksum can'],
    misconception: 'Two files that are renamed together are there together.',
    edits: [
      ...saving(
        WRITE,
        SYNC,
        "disk.write('new.sum', seal(String(text.length)));",
        "disk.sync('new.sum');",
        RENAME,
        "disk.rename('new.sum', 'sum');",
        FOLDER,
      ),
      ...inStore(
        'return bytes && unseal(bytes);',
        "const text = bytes && unseal(bytes);\n  const sum = disk.read('sum');\n  return sum && unseal(sum) === String(text?.length) ? text : undefined;",
      ),
    ],
    killedBy: '10.4',
    diagnosis: 'no-name',
  },
  {
    name: 'forgets-errors',
    misconception: 'A save that fails must not disturb the node.',
    edits: saving('try {', WRITE, SYNC, RENAME, FOLDER, '} catch {}'),
    killedBy: '10.5',
    isSlip: true,
    diagnosis: 'returns-after-a-refusal',
  },
  {
    name: 'syncs-again',
    listedAs: ['If an fsync fails'],
    misconception: 'If a sync fails, I try it again until it works.',
    edits: saving(WRITE, `try { ${SYNC} } catch { ${SYNC} }`, RENAME, FOLDER),
    killedBy: '10.5',
    isSlip: true,
    diagnosis: 'returns-after-a-refusal',
  },
  {
    name: 'renames-in-any-case',
    misconception: 'No temporary file may be left behind.',
    edits: saving('try {', WRITE, SYNC, '} finally {', RENAME, FOLDER, '}'),
    killedBy: '10.5',
    diagnosis: 'loses-both-states',
  },
  {
    name: 'renames-what-load-finds',
    misconception: 'If load finds a state, the file state is there.',
    edits: [
      ...saving(
        WRITE,
        SYNC,
        "if (load(disk) !== undefined) disk.rename('state', 'old');",
        RENAME,
        FOLDER,
      ),
      ...inStore("disk.read('state')", "disk.read('state') ?? disk.read('old')"),
    ],
    killedBy: '10.5',
    diagnosis: 'next-save-throws',
  },
  {
    name: 'saves-only-changes',
    misconception: 'If load finds this state already, there is nothing to save.',
    edits: saving('if (load(disk) === text) return;', WRITE, SYNC, RENAME, FOLDER),
    killedBy: '10.5',
    diagnosis: 'second-try-saves-nothing',
  },
  {
    name: 'trusts-the-newest-file',
    listedAs: ['The state that load'],
    misconception: 'The state that load finds is on the disk, so I can write over the other one.',
    edits: inTurn('Number(number) > Number(found[0])'),
    killedBy: '10.5',
    diagnosis: 'second-try-loses-both',
  },
  {
    name: 'forgets-kills',
    misconception: 'If no call has failed, everything that load finds is on the disk.',
    edits: [
      ...inTurn('Number(number) > Number(found[0])', ['one', 'two', 'three']),
      ...inStore('disk.write(name,', 'try {\n  disk.write(name,'),
      ...inStore(
        FOLDER,
        `${FOLDER}\n  } catch (error) {\n    disk.write(name, new Uint8Array(1));\n    throw error;\n  }`,
      ),
    ],
    killedBy: '10.6',
    diagnosis: 'next-save-loses-both',
  },
  {
    name: 'three-files-in-turn',
    misconception: 'With a third file, a save that fails can never touch the durable state.',
    edits: inTurn('Number(number) > Number(found[0])', ['one', 'two', 'three']),
    killedBy: '10.5',
    diagnosis: 'second-try-loses-both',
  },
  {
    name: 'number-outside-the-hash',
    misconception: 'Only the state needs a hash. A number is too short to be damaged.',
    edits: [
      ...inTurn('text !== undefined && Number(number) > Number(found[0])'),
      ...inStore(
        "const [number = '0', text = ''] = (bytes && unseal(bytes))?.split(/ (.*)/s) ?? [];",
        'const number = new TextDecoder().decode(bytes?.slice(0, 8));\n    const text = bytes && unseal(bytes.slice(8));',
      ),
      ...inStore(
        'seal(`${number} ${text}`)',
        "Buffer.concat([Buffer.from(String(number).padStart(8, '0')), seal(text)])",
      ),
    ],
    killedBy: '10.4',
    diagnosis: 'wrong-state',
  },
  {
    name: 'copies-the-old-state',
    misconception: 'With a copy of the old state, I can write over the file.',
    edits: [
      ...saving(
        "const old = disk.read('state');",
        "if (old) disk.write('copy', old);",
        "if (old) disk.sync('copy');",
        FOLDER,
        "disk.write('state', seal(text));",
        "disk.sync('state');",
        FOLDER,
      ),
      ...inStore(
        'return bytes && unseal(bytes);',
        "const copy = disk.read('copy');\n  return (bytes && unseal(bytes)) ?? (copy && unseal(copy));",
      ),
    ],
    killedBy: '10.5',
    diagnosis: 'second-try-loses-both',
  },
  {
    name: 'goes-back-one-more',
    misconception:
      'A file new is left, so the last save has failed. I go back to the generation before.',
    edits: [
      ...saving(
        "if (disk.read('new') && disk.read('previous')) disk.rename('previous', 'state');",
        WRITE,
        SYNC,
        "if (disk.read('state')) disk.rename('state', 'previous');",
        RENAME,
        FOLDER,
      ),
      ...inStore(
        "const bytes = disk.read('state');",
        "const bytes = disk.read('state') ?? disk.read('previous');",
      ),
    ],
    killedBy: '10.6',
    diagnosis: 'next-save-loses-both',
  },
  {
    name: 'loads-the-new-file-first',
    misconception: 'If the file new is whole, it is the newest state.',
    edits: inStore(
      'return bytes && unseal(bytes);',
      "const newer = disk.read('new');\n  return (newer && unseal(newer)) ?? (bytes && unseal(bytes));",
    ),
    killedBy: '10.6',
    diagnosis: 'next-save-loses-both',
  },
  {
    name: 'remembers-what-it-loaded',
    misconception: 'What load has found on a disk stays there.',
    edits: inStore(
      "export const load = (disk: Disk): string | undefined => {\n  const bytes = disk.read('state');",
      "const read = new WeakMap();\n\nexport const load = (disk: Disk): string | undefined => {\n  if (!read.has(disk)) read.set(disk, disk.read('state'));\n  const bytes = read.get(disk);",
    ),
    killedBy: '10.3',
    isSlip: true,
    diagnosis: 'loads-another-state',
  },
  {
    name: 'gives-up-silently',
    misconception: 'One of three attempts will work.',
    edits: saving(
      'for (const _ of [1, 2, 3]) try {',
      WRITE,
      SYNC,
      RENAME,
      FOLDER,
      'return; } catch {}',
    ),
    killedBy: '10.5',
    isSlip: true,
    diagnosis: 'returned-save-is-lost',
  },
  {
    name: 'remembers-the-last-save',
    misconception: 'The last state that I have saved is still on this disk.',
    edits: [
      ...inStore('export const save', 'const last = new WeakMap();\n\nexport const save'),
      ...saving(
        'if (text === last.get(disk)) return;',
        WRITE,
        SYNC,
        RENAME,
        FOLDER,
        'last.set(disk, text);',
      ),
    ],
    killedBy: '10.6',
    isSlip: true,
    diagnosis: 'returned-save-is-lost',
  },

  // Wrong answers: 10.7 and 10.8.
  {
    name: 'rename-is-durable',
    misconception: 'rename is atomic, so the new name is on the disk.',
    edits: inAnswers('if (!isRenamed || !isNamed)', 'if (!isRenamed)'),
    killedBy: '10.7',
    diagnosis: 'trace-forgets',
  },
  {
    name: 'old-is-always-possible',
    misconception: 'After a power cut, the old state can always come back.',
    edits: inAnswers('if (!isRenamed || !isNamed) contents', 'contents'),
    killedBy: '10.7',
    diagnosis: 'trace-invents',
  },
  {
    name: 'calls-it-torn',
    misconception: 'Any word for a content will do.',
    edits: inAnswers("'part'", "'torn'"),
    killedBy: '10.7',
    diagnosis: 'trace-no-content',
  },
  {
    name: 'writes-the-state-itself',
    misconception: 'The shortest way to damage state is to write it.',
    edits: inAnswers('`write ${file}`', "'write state'"),
    killedBy: '10.8',
    diagnosis: 'explain-no-program',
  },
  {
    name: 'syncs-the-old-name',
    misconception: 'A file keeps its old name after a rename.',
    edits: inAnswers('`rename ${file} state`,', '`rename ${file} state`, `sync ${file}`,'),
    killedBy: '10.8',
    diagnosis: 'explain-stops',
  },
  {
    name: 'begins-with-another-file',
    misconception: 'Any program that loses the state is an answer.',
    edits: inAnswers('damaged.first ===', 'damaged.first !=='),
    killedBy: '10.8',
    diagnosis: 'explain-other-ends',
  },
  {
    name: 'rename-leaves-a-gap',
    misconception: 'rename removes the old file first.',
    edits: inAnswers(', `rename state ${kept}`', ''),
    killedBy: '10.8',
    diagnosis: 'explain-missing',
  },
  {
    name: 'syncs-in-time',
    misconception: 'A sync of the content is enough, in any program.',
    edits: inAnswers('damaged: [`write ${file}`,', 'damaged: [`write ${file}`, `sync ${file}`,'),
    killedBy: '10.8',
    diagnosis: 'explain-damaged',
  },
  {
    name: 'forgets-the-end',
    misconception: 'A program that loses the state must have no sync.',
    edits: inAnswers('`rename ${file} state`, ...syncs(damaged.last)', '`rename ${file} state`'),
    killedBy: '10.8',
    diagnosis: 'explain-not-durable',
  },
];

export const pairs: readonly MutantPair[] = [
  { names: ['length-in-16-bits', 'hashes-the-beginning'] },
  { names: ['remembers-what-it-loaded', 'remembers-the-last-save'] },
  { names: ['no-file-is-an-empty-state', 'gives-up-silently'] },
];
