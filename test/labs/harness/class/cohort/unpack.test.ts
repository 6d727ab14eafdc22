/** A platform's download gives what its folder gives, and an odd entry concerns only its student. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { packTar } from 'modern-tar';
import { afterAll, expect, test, vi } from 'vitest';
import { readWords } from '#reference/terminal/words.ts';
import { findLab } from '#labs/catalog.ts';
import { type Entrants, takeAll } from '#labs/harness/class/cohort/entrants.ts';
import { optionSpec, readRequest } from '#labs/harness/class/cohort/request.ts';
import { unpackDownload } from '#labs/harness/class/cohort/unpack.ts';
import { cleanUp, temporary } from '#test/support/cleanups.ts';
import { itOnLinux } from '#test/support/systems.ts';
import { below, CLASS, type Files, writeFiles, zipped } from '../classes.ts';

// The real folders are removed at `exit`, which a test's worker does not reach.
vi.mock('#labs/harness/class/temporary-folder.ts', () => ({ temporaryFolder: () => temporary() }));
afterAll(cleanUp);

const LAB = findLab('02')!;
const WORK: Files = { 'frames.ts': '// my frames\n', 'answers.ts': '// my answers\n' };
const [ANN, BEN] = ['Анна_1_assignsubmission_file', 'Ben_2_assignsubmission_file'];
const OF_ANN = below(ANN, WORK);
const BOTH = { ...OF_ANN, ...below(BEN, WORK) };
const TEACHER: Files = {
  'students.csv': 'name\nАнна\nBen\n',
  'class.json': JSON.stringify(CLASS),
  'decisions.csv': '',
};
const LONG = 'x'.repeat(300);

const take = async (place: string): Promise<Entrants> => {
  const here = temporary();
  const words = readWords([place, 'out', 'labs', '02'], optionSpec, 3);
  return takeAll(await readRequest(words, { here, course: here }), here);
};

const summaryOf = async (place: string): Promise<unknown> => {
  const { entrants, strays, classFile } = await take(place);
  return [
    entrants.map(({ student, taken }) => [student, taken.submission]),
    strays.length,
    classFile,
  ];
};

const folderWith = (files: Files): string => {
  const folder = join(temporary(), 'class');
  writeFiles(folder, files);
  return folder;
};

const saved = (bytes: Buffer, beside: Files = {}, name = 'all.zip'): string => {
  const file = join(folderWith(beside), name);
  writeFileSync(file, bytes);
  return file;
};

/** Gives an entry a name that the library for writing refuses. */
const renamed = async (files: Files, from: string, to: string): Promise<Buffer> =>
  Buffer.from((await zipped(files)).toString('latin1').replaceAll(from, to), 'latin1');

/** How far before its name the zip file's directory has each field of an entry. */
const FIELDS = { flags: 38, checksum: 30, size: 22 };

const altered = async (
  files: Files,
  field: keyof typeof FIELDS,
  value: number,
  names = Object.keys(files),
): Promise<Buffer> => {
  const bytes = await zipped(files);
  for (const name of names) bytes.writeUInt32LE(value, bytes.lastIndexOf(name) - FIELDS[field]);
  return bytes;
};

test.each<[string, Files]>([
  ['Moodle', { ...BOTH, ...TEACHER }],
  ['Canvas', { 'ann_1_7_frames.ts': '// a', 'ben_LATE_2_8_frames.ts': '// b' }],
  ['Blackboard', { 'Lab_ann_attempt_2027-03-01-11-56-44_frames.ts': '// a' }],
  ['ILIAS', below('Lab/Abgaben', { ...below('A_Ann_a_1', WORK), ...below('B_Ben_b_2', WORK) })],
  [
    'Gradescope',
    below('export', {
      ...below('submission_1', WORK),
      'submission_metadata.yml': 'submission_1:\n  :submitters:\n  - :name: 李明\n',
    }),
  ],
  ['a class with an empty submission', { ...OF_ANN, [`${BEN}/.DS_Store`]: '' }],
  ['a class with a clone', { ...BOTH, [`${BEN}/.git/HEAD`]: '' }],
])('the download of %s is read like its folder', async (_, files) => {
  const expected = await summaryOf(folderWith(files));
  const zip = saved(await zipped(files));
  const tar = await packTar(
    Object.entries(below('all', files)).map(([name, body]) => ({
      header: { name, size: Buffer.byteLength(body) },
      body,
    })),
  );
  for (const place of [zip, join(zip, '..'), saved(gzipSync(tar), {}, 'all.tar.gz')])
    expect(await summaryOf(place)).toEqual(expected);
});

test('a clone keeps its history in every format, and loses its hooks', async () => {
  const history = ['HEAD', 'config', 'objects/ab/cd', 'refs/heads/main', 'reftable/tables.list'];
  const all = [...history, 'hooks/post-checkout'];
  const clone = below(`${BEN}/.git`, Object.fromEntries(all.map((name) => [name, ''])));
  const { path } = await unpackDownload(saved(await zipped({ ...BOTH, ...clone })), 'all.zip');
  expect(all.filter((name) => existsSync(join(path, BEN, '.git', name)))).toEqual(history);
});

test('the teacher’s files are found next to the download', async () => {
  const expected = await summaryOf(folderWith({ ...BOTH, ...TEACHER }));
  const zip = saved(await zipped(BOTH), TEACHER);
  for (const place of [zip, join(zip, '..')]) expect(await summaryOf(place)).toEqual(expected);
});

test('the only archive in a folder may be one student’s, or a class without a platform', async () => {
  const { entrants } = await take(join(saved(await zipped(WORK), {}, 'ben.zip'), '..'));
  expect(entrants.map(({ student }) => student.name)).toEqual(['ben']);
  const zip = saved(await zipped(below('Ben', WORK)), TEACHER);
  await expect(take(join(zip, '..'))).rejects.toThrow('if all.zip holds the whole class');
});

test.each<[string, Promise<Buffer>]>([
  ['too long', zipped({ ...OF_ANN, [`${BEN}_${LONG}.zip`]: '' })],
  [
    'too long',
    zipped({
      ...BOTH,
      ...below(BEN, { 'frames.ts': `import './${LONG}.ts';`, [`${LONG}.ts`]: '' }),
    }),
  ],
  ['a link', zipped(OF_ANN, { [BEN]: [ANN, { mode: 0o120777 }] })],
  ['leads out', renamed({ ...OF_ANN, ...below(`${BEN}/up/up`, WORK) }, 'up/', '../')],
  ['two different', renamed({ ...BOTH, [`${BEN}/second.ts`]: '' }, 'second', 'frames')],
  ['two different', zipped({ [BEN]: '', ...BOTH })],
  ['two different', zipped({ ...BOTH, [BEN]: '' })],
  ['damaged', altered(BOTH, 'checksum', 0, [`${BEN}/frames.ts`])],
  ['damaged', altered(BOTH, 'size', 3, [`${BEN}/frames.ts`])],
  ['password', altered(BOTH, 'flags', 1, [`${BEN}/frames.ts`])],
  ['more than 500000000 bytes', altered(BOTH, 'size', 4.1e9, [`${BEN}/frames.ts`])],
])('an odd entry is a doubt for its student alone: %s', async (cause, zip) => {
  const { entrants } = await take(saved(await zip, TEACHER));
  expect(entrants.map(({ taken }) => taken.doubtsOf(LAB).join())).toEqual([
    expect.stringContaining(cause),
    '',
  ]);
});

test.each<[string, Promise<Buffer>]>([
  ['it is damaged', zipped(BOTH).then((bytes) => bytes.subarray(0, -30))],
  ['it has a password', altered(BOTH, 'flags', 1)],
  ['it is not a zip', Promise.resolve(Buffer.from('<html>'))],
  ['it is an office document', zipped({ mimetype: '' })],
  [
    'more than 4000000000 bytes',
    altered({ ...below('a', BOTH), ...below('b', BOTH), ...TEACHER }, 'size', 4e8),
  ],
  ['download has no submissions', zipped({})],
  ['class.json in the download', altered({ ...BOTH, ...TEACHER }, 'checksum', 0, ['class.json'])],
])('a download is refused: %s', async (cause, zip) => {
  await expect(take(saved(await zip, {}, 'download'))).rejects.toThrow(cause);
});

// The file systems of macOS and Windows have no names that are not Unicode.
itOnLinux('a name that unzip has damaged is explained', async () => {
  const folder = folderWith(TEACHER);
  for (const name of ['Ben \xed_2', '\xf0\xf6_1'])
    mkdirSync(
      Buffer.concat([Buffer.from(folder), Buffer.from(`/${name}_assignsubmission_file`, 'latin1')]),
    );
  const { entrants, strays } = await take(folder);
  const texts = [
    ...entrants.flatMap(({ taken }) => taken.doubtsOf(LAB)),
    ...strays.map(({ remark }) => remark),
  ];
  expect(texts).toEqual(Array(2).fill(expect.stringContaining('unpacking has damaged its name')));
});
