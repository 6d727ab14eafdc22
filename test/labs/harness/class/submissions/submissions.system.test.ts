/** The files that are taken out of a submission, in whatever form it is handed in. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { ROOT } from '#start/built.mjs';
import { findLab, type Lab, LABS } from '#labs/catalog.ts';
import { filesIn } from '#labs/harness/context/folder.ts';
import { isWritten, takeSubmission } from '#labs/harness/class/submissions/submission.ts';
import { stubOf } from '#labs/harness/matrix/subjects.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { below, commit, type Files, writeFiles, zipped } from '../classes.ts';

afterAll(cleanUp);

const LAB = findLab('07')!;
const WORK: Files = {
  'clock.ts': '// my clock\n',
  'log.ts': '// my log\n',
  'gossip.ts': '// my gossip\n',
  'answers.ts': '// my answers\n',
};

/** What becomes of a submission that `make` puts into an empty folder. */
const takenFrom = async (make: (place: string) => unknown, labs: readonly Lab[] = [LAB]) => {
  const place = join(temporary(), 'anna');
  const made = await make(place);
  const taken = await takeSubmission([typeof made === 'string' ? made : place], temporary(), labs);
  const folder = taken.folderOf(LAB);
  const names = folder === undefined ? [] : filesIn(folder);
  const texts = names.map((name) => [name, readFileSync(join(folder!, name), 'utf8')]);
  return { ...taken, ...taken.submission, texts: Object.fromEntries(texts) as Files };
};

const written = (files: Files) => (place: string) => writeFiles(place, files);

const zip = (files: Files) => async (place: string) => {
  writeFileSync(`${place}.zip`, await zipped(files));
  return `${place}.zip`;
};

describe('the same work', () => {
  test.each<[string, (place: string) => unknown]>([
    ['files without a folder', written(WORK)],
    ['the folder of a lab', written(below(LAB.name, WORK))],
    ['the folder in other letters', written(below('Lab-07-Gossip-Sync', WORK))],
    ['a folder in a folder', written(below(`mine/all/${LAB.name}`, WORK))],
    ['a zip file', zip(WORK)],
    ['a zip file of a course', zip(below(`my course/${LAB.name}`, WORK))],
    [
      'a whole kit with its reference',
      written({
        'labs/catalog.ts': '',
        'reference/layers/gossip/gossip.ts': 'the reference',
        'solutions/lab-07-gossip-sync/clock.ts': 'a solution',
        'labs/lab-07-gossip-sync/stub/clock.ts': 'a stub',
        ...below(`labs/mine/${LAB.name}`, WORK),
      }),
    ],
    [
      'a folder with packages and what macOS adds',
      written({
        ...WORK,
        'node_modules/x/lab-07-gossip-sync/clock.ts': 'a package',
        '__MACOSX/lab-07-gossip-sync/clock.ts': 'nothing',
        '._clock.ts': 'nothing',
      }),
    ],
    [
      'other line ends and encodings',
      (place) => {
        mkdirSync(place);
        writeFileSync(join(place, 'clock.ts'), '\uFEFF// my clock\r\n');
        writeFileSync(join(place, 'log.ts'), Buffer.from('\uFEFF// my log\r\n', 'utf16le'));
        writeFileSync(join(place, 'gossip.ts'), '// my gossip\r');
        writeFileSync(join(place, 'answers.ts'), WORK['answers.ts']!);
      },
    ],
    [
      'a zip file in a folder, as Moodle exports it',
      async (place) => {
        mkdirSync(place);
        writeFileSync(join(place, 'upload.ZIP'), await zipped(below(LAB.name, WORK)));
      },
    ],
  ])('is found in %s', async (_, make) => {
    const { texts, notes, files } = await takenFrom(make);
    expect({ texts, notes }).toEqual({ texts: WORK, notes: [] });
    expect(files).toEqual((await takenFrom(written(WORK))).files);
  });

  test('is found in a clone, whose settings are not read', async () => {
    const { kind, handedIn, texts, notes } = await takenFrom((place) => {
      commit(place, below(LAB.name, WORK), '2027-03-01T10:00:00+01:00');
      // Every git that reads this file ends at once.
      writeFileSync(join(place, '.git', 'config'), '[core');
    });
    expect({ kind, handedIn, texts, notes }).toEqual({
      kind: 'git',
      handedIn: '2027-03-01T09:00:00.000Z',
      texts: WORK,
      notes: [],
    });
  });
});

test('a missing file is the stub’s, and named', async () => {
  const { 'gossip.ts': _, ...rest } = WORK;
  const { texts, notes, files } = await takenFrom(written(rest));
  expect(texts['gossip.ts']).toBe(readFileSync(join(stubOf(LAB), 'gossip.ts'), 'utf8'));
  expect(notes).toEqual(["gossip.ts of lab 07 was missing: the stub's file was graded"]);
  expect(files).not.toHaveProperty(`${LAB.name}/gossip.ts`);
});

test('modules that a learner added come along, if they are imported', async () => {
  const added: Files = {
    'log.ts': "import { a } from './lib/heap.js';\nimport '../secret.ts';\n",
    'lib/heap.ts': "export * from './more.ts';\n",
    'lib/more.ts': 'export const a = 1;\n',
  };
  const { texts } = await takenFrom(
    written({
      ...below('lab', { ...WORK, ...added, 'given.ts': 'not from the kit', 'unused.ts': '' }),
      'secret.ts': '',
    }),
  );
  expect(texts).toEqual({ ...WORK, ...added });
});

test('of two folders, the one that is called old is only named', async () => {
  const old = below(`old/copy/${LAB.name}`, { 'clock.ts': 'old' });
  const { texts, notes } = await takenFrom(written({ ...old, ...below(LAB.name, WORK) }));
  expect(texts).toEqual(WORK);
  expect(notes).toEqual([`lab 07 was graded from ${LAB.name}, and not from old/copy/${LAB.name}`]);
});

test('a name in other letters is read, and named', async () => {
  const { 'clock.ts': clock, ...rest } = WORK;
  const { texts, notes } = await takenFrom(written({ ...rest, 'Clock.ts': clock! }));
  expect(texts).toEqual(WORK);
  expect(notes).toEqual(['Clock.ts was graded as clock.ts']);
});

describe('refused, and named:', () => {
  const named = async (make: (place: string) => unknown) => {
    const { texts, notes } = await takenFrom(make);
    return [Object.keys(texts), notes.join('\n')] as const;
  };
  const all = Object.keys(WORK).sort();

  test('a name that leads out of a zip file', async () => {
    const [taken, notes] = await named(async (place) => {
      const bytes = await zipped({ ...WORK, 'up/evil.ts': '' });
      // The library that writes the file refuses such a name.
      const text = bytes.toString('latin1').replaceAll('up/evil.ts', '../evil.ts');
      writeFileSync(`${place}.zip`, Buffer.from(text, 'latin1'));
      return `${place}.zip`;
    });
    expect(taken).toEqual(all);
    expect(notes).toBe('anna.zip/../evil.ts cannot be read: its name leads out of the archive');
  });

  test('links in zip files and folders', async () => {
    const link = { mode: 0o120777 };
    const [inZip, notesOfZip] = await named(async (place) => {
      const bytes = await zipped(WORK, { 'key.ts': ['/etc/passwd', link] });
      writeFileSync(`${place}.zip`, bytes);
      return `${place}.zip`;
    });
    expect([inZip, notesOfZip]).toEqual([all, 'anna.zip/key.ts cannot be read: it is a link']);
    const [, notesOfFolder] = await named((place) => {
      const { 'clock.ts': _, ...rest } = WORK;
      writeFiles(place, rest);
      symlinkSync(join(stubOf(LAB), 'clock.ts'), join(place, 'clock.ts'));
    });
    expect(notesOfFolder).toMatch(
      /clock.ts cannot be read: it is a link[^]*clock.ts of lab 07 was missing/,
    );
  });

  test('a zip bomb', async () => {
    const [, notes] = await named(zip({ ...WORK, 'clock.ts': ' '.repeat(30_000_000) }));
    expect(notes).toMatch(/clock.ts cannot be read: it has more than 1048576 bytes/);
  });

  test.each([
    ['an empty file', Buffer.alloc(0)],
    ['another archive', Buffer.from('Rar!\x1a\x07\x01\x00 and so on')],
  ])('%s', async (_, bytes) => {
    const [taken, notes] = await named((place) => {
      writeFileSync(`${place}.zip`, bytes);
      return `${place}.zip`;
    });
    expect(taken).toEqual([]);
    expect(notes).toMatch(/^anna.zip cannot be read: /);
  });

  test('a damaged file', async () => {
    const [, notes] = await named(async (place) => {
      const bytes = await zipped(WORK, { 'frame.txt': ['x', {}] });
      bytes[bytes.indexOf('clock.ts') + 12]! ^= 0xff;
      writeFileSync(`${place}.zip`, bytes);
      return `${place}.zip`;
    });
    expect(notes).toMatch(/clock.ts cannot be read: /);
  });

  test('a submission without work, and none at all', async () => {
    const [, notes] = await named(written({ 'essay.txt': '' }));
    expect(notes).toBe(
      'no file of a lab was found: expected clock.ts, log.ts, gossip.ts and answers.ts, found essay.txt',
    );
    const { submission } = await takeSubmission([], temporary(), [LAB]);
    expect(submission).toEqual({ kind: 'folder', files: {}, notes: ['nothing was handed in'] });
  });
});

test('untouched stubs are no work', async () => {
  const stub = LAB.files.map((file) => [file, readFileSync(join(stubOf(LAB), file), 'utf8')]);
  const { submission } = await takenFrom(written(Object.fromEntries(stub) as Files), LABS);
  expect(isWritten(submission, LAB)).toBe(false);
  expect(isWritten((await takenFrom(written(WORK))).submission, LAB)).toBe(true);
});

test.each(['gnu', 'pax', 'ustar'])('a tar file in the format %s is read', async (format) => {
  const { texts, notes } = await takenFrom((place) => {
    writeFiles(place, below(`${'long '.repeat(15)}/Dávid/${LAB.name}`, WORK));
    execFileSync('tar', [`--format=${format}`, '-czf', `${place}.tgz`, '-C', place, '.']);
    return `${place}.tgz`;
  });
  expect({ texts, notes }).toEqual({ texts: WORK, notes: [] });
});

test('a tar file without a signature is read', async () => {
  const { texts, notes } = await takenFrom((place) => {
    writeFiles(place, WORK);
    execFileSync('tar', ['--format=v7', '-cf', `${place}.tar`, '-C', place, '.']);
    return `${place}.tar`;
  });
  expect({ texts, notes }).toEqual({ texts: WORK, notes: [] });
});

test.each(['anna.zip', 'anna', 'clock.ts'])('a dangling link %s is a doubt', async (name) => {
  const place = join(temporary(), name);
  symlinkSync('nowhere', place);
  const { doubtsOf } = await takenFrom(() => place);
  expect(doubtsOf(LAB)).toEqual([expect.stringMatching(`^${name} cannot be read: [^/]+$`)]);
});

test('a broken history costs only the time of the commit', async () => {
  const broken = { '.git/HEAD': 'ref: refs/heads/main', '.git/refs': '' };
  const { texts, notes, handedIn } = await takenFrom(written({ ...WORK, ...broken }));
  expect({ texts, notes, handedIn }).toEqual({ texts: WORK, notes: [], handedIn: undefined });
});

test('a whole kit has no work, no doubt and no note beyond labs/mine', async () => {
  const kit = join(temporary(), 'kit.tar');
  const mine = temporary();
  writeFiles(mine, below(`labs/mine/${LAB.name}`, WORK));
  const parts = ['labs', 'modules', 'reference', 'solutions', 'test', 'vitest.config.ts'];
  execFileSync('tar', ['-cf', kit, '-C', ROOT, '--exclude=labs/mine', ...parts]);
  execFileSync('tar', ['-rf', kit, '-C', mine, 'labs']);
  const { files, notes } = await takenFrom(() => kit, LABS);
  expect(notes).toEqual([]);
  expect(files).toEqual((await takenFrom(written(WORK))).files);
});
