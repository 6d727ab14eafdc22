/** Work is found however it is uploaded. What is not found is a doubt, and an honest 0 is none. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { packTar } from 'modern-tar';
import { afterAll, expect, test } from 'vitest';
import { ZipFile } from 'yazl';
import { findLab } from '#labs/catalog.ts';
import { stubText } from '#labs/harness/class/submissions/sources.ts';
import {
  isWritten,
  type Taken,
  takeSubmission,
} from '#labs/harness/class/submissions/submission.ts';
import { cleanUp, temporary } from '#test/support/cleanups.ts';
import { below } from '../classes.ts';

afterAll(cleanUp);

type Content = string | Buffer | Promise<Buffer>;
/** The contents of uploads, by name. Spaces before a name are dropped, so that two uploads can have the same name. */
type Uploads = { readonly [name: string]: Content };

const [FIRST, LAB, TENTH] = [findLab('01')!, findLab('02')!, findLab('10')!];
const CODE = '// my frames\n';
const ANSWERS = '// my answers\n';
const WORK = { 'frames.ts': CODE, 'answers.ts': ANSWERS };
const OTHER = { ...WORK, 'frames.ts': '// another attempt\n' };
const STUB = Object.fromEntries(LAB.files.map((name) => [name, stubText(LAB, name)]));
const OF_FIRST = { 'content.ts': '// my content\n', 'answers.ts': '// npm run lab 01 case\n' };
const MINE = `labs/mine/${LAB.name}`;
const KIT = { 'labs/catalog.ts': '', 'test/released/homes.tgz': 'not opened' };
const POINTER = 'version https://git-lfs.github.com/spec/v1\n';

const zip = async (files: Uploads): Promise<Buffer> => {
  const archive = new ZipFile();
  for (const [name, content] of Object.entries(files))
    archive.addBuffer(Buffer.from(await content), name);
  archive.end();
  return buffer(archive.outputStream);
};

const tar = async (files: Uploads): Promise<Buffer> => {
  const entries = Object.entries(files).map(async ([name, content]) => {
    const body = Buffer.from(await content);
    return { header: { name, size: body.length }, body };
  });
  return Buffer.from(await packTar(await Promise.all(entries)));
};

const tgz = async (files: Uploads): Promise<Buffer> => gzipSync(await tar(files));
const inZip = (files: Uploads): Uploads => ({ 'a.zip': zip(files) });
const cut = async (bytes: Promise<Buffer>): Promise<Buffer> => (await bytes).subarray(0, -30);

/** Sets the lowest bit of a field in the zip file's directory: the flag for a password, or method 9 for 8. */
const marked = async (
  files: Uploads,
  mark: 'password' | 'deflate64',
  names = Object.keys(files),
): Promise<Buffer> => {
  const bytes = await zip(files);
  for (const name of names) bytes[bytes.lastIndexOf(name) - (mark === 'password' ? 38 : 36)]! |= 1;
  return bytes;
};

/** A zip file whose directory promises a tar file of a gigabyte. */
const bomb = async (): Promise<Buffer> => {
  const bytes = await zip({ 'b.tar': tar({ a: ' '.repeat(2e6) }) });
  bytes.writeUInt32LE(1e9, bytes.lastIndexOf('b.tar') - 22);
  return bytes;
};

const take = async (files: Uploads, labs = [FIRST, LAB, TENTH]): Promise<Taken> => {
  const folder = temporary();
  const uploads = Object.entries(files).map(async ([name, content], index) => {
    const path = join(folder, String(index));
    writeFileSync(path, await content);
    return { path, name: name.trimStart() };
  });
  return takeSubmission(await Promise.all(uploads), join(folder, 'clean'), labs);
};

test.each<[string, Uploads]>([
  ['numbered files', { 'frames-1.ts': CODE, 'answers (2).ts': ANSWERS }],
  ['text files', { 'Frames.TS.txt': CODE, 'answers.ts-1.txt': ANSWERS }],
  ...['solutions', 'stub', 'test', 'lab 1', 'old', 'frames.ts'].map((name): [string, Uploads] => [
    `a folder ${name}`,
    inZip(below(name, WORK)),
  ]),
  ['nested archives', inZip({ 'x/y/b.tgz': tgz({ 'c.tar': tar(inZip(WORK)) }) })],
  ['a zip file with another ending', { 'lab.docx': zip(WORK) }],
  [
    'names with dots and backslashes',
    { a: tar({ './x/frames.ts': CODE, 'x\\answers.ts': ANSWERS }) },
  ],
  ['two archives of one name', { 'a.zip': zip(OF_FIRST), ' a.zip': zip(WORK) }],
  ['equal copies', { ...WORK, 'frames-1.ts': '// my frames\r\n', ...inZip(WORK) }],
  ['a copy beside the stub', { ...STUB, 'frames (1).ts': CODE, 'answers (1).ts': ANSWERS }],
  ['a folder beside the stub', inZip({ ...below(MINE, STUB), ...below('work', WORK) })],
  ['labs/mine beside another attempt', inZip({ ...below(MINE, WORK), ...below('a', OTHER) })],
  ['the lab folder with a copy', inZip(below(LAB.name, { ...WORK, 'frames 2.ts': '// no' }))],
  ['an archive in the kit', inZip({ ...KIT, 'labs/mine.zip': zip(WORK) })],
  [
    'files beside unopened ones',
    { ...WORK, 'a.7z': '7z', 'frames.js': '', 'b.zip': marked(OTHER, 'password') },
  ],
  [
    'a zip file whose seed and report cannot be read',
    {
      'a.zip': marked({ ...WORK, 'seed.txt': 'a', 'reports/grade.json': '{}' }, 'deflate64', [
        'seed.txt',
        'reports/grade.json',
      ]),
    },
  ],
])('the work is found without a doubt in %s', async (_, files) => {
  const { folderOf, doubtsOf } = await take(files);
  expect(doubtsOf(LAB)).toEqual([]);
  const texts = LAB.files.map((name) => readFileSync(join(folderOf(LAB)!, name), 'utf8'));
  expect(texts).toEqual([CODE, ANSWERS]);
});

test('loose files of two labs are told apart, with a seed and a helper that is named as in lab 10', async () => {
  const { submission, seedOf, doubtsOf } = await take({
    ...OF_FIRST,
    'frames-1.ts': "import './bytes.ts';",
    'bytes-1.ts': '// my helper',
    'answers-1.ts': `${STUB['answers.ts']}// mine`,
    'seed-1.txt': 'abc123',
  });
  expect(Object.keys(submission.files)).toEqual(
    Object.keys({
      ...below(FIRST.name, OF_FIRST),
      ...below(LAB.name, { ...WORK, 'bytes.ts': '' }),
    }),
  );
  expect([FIRST, LAB, TENTH].flatMap(doubtsOf)).toEqual([]);
  expect(seedOf(LAB)).toBe('abc123');
});

const importing = (name: string): Uploads => ({ ...WORK, 'frames.ts': `import './${name}';` });

/** A zip file with a helper whose name has these bytes, and no flag for UTF-8. */
const unflagged = async (imported: string, name: Buffer): Promise<Buffer> => {
  const standIn = 'x'.repeat(name.length);
  const bytes = await zip({ ...importing(imported), [standIn]: CODE });
  const at = bytes.lastIndexOf(standIn);
  bytes.writeUInt16LE(0, at - 38);
  name.copy(bytes, at);
  return bytes;
};

/** A tar file of these files, followed by a hard link. */
const linked = async (files: Uploads, name: string, linkname: string): Promise<Buffer> =>
  Buffer.concat([
    (await tar(files)).subarray(0, -1024),
    await packTar([{ header: { name, linkname, type: 'link', size: 0 } }]),
  ]);

test.each<[string, Promise<Buffer>]>([
  ['UTF-8', unflagged('ö.ts', Buffer.from('ö.ts'))],
  ['decomposed UTF-8', unflagged('ö.ts', Buffer.from('ö.ts'.normalize('NFD')))],
  ['CP437', unflagged('ö.ts', Buffer.from('\x94.ts', 'latin1'))],
  ['a hard link to itself', linked({ ...importing('ö.ts'), 'ö.ts': CODE }, 'ö.ts', './ö.ts')],
  [
    'a hard link to an ignored file',
    linked({ ...importing('ö.ts'), '.history/a': CODE }, 'ö.ts', '.history/a'),
  ],
  ['an appended version', tar({ ...importing('ö.ts'), 'ö.ts': '// old', './ö.ts': CODE })],
])('an archive with %s gives the same as its files', async (_, archive) => {
  const { submission } = await take({ ...importing('ö.ts'), 'ö.ts': CODE });
  expect((await take({ archive })).submission).toEqual(submission);
});

const LONG = `${'x'.repeat(300)}.ts`;

test.each<[string, Uploads]>([
  ['lab02.7z cannot be read: only zip', { 'lab02.7z': '7z' }],
  ['lab 1-2.rar cannot be read', { ...STUB, 'lab 1-2.rar': 'Rar!' }],
  ['a.zip cannot be read: it has a password', { 'a.zip': marked(WORK, 'password') }],
  ['a.zip cannot be read: it is damaged', { 'a.zip': cut(zip(WORK)) }],
  ['a.tgz cannot be read: it is damaged', { 'a.tgz': cut(tgz(WORK)) }],
  ['a.tar cannot be read', { 'a.tar': cut(tar(WORK)) }],
  ['a.zip cannot be read: it is empty', inZip({})],
  ['inside 4 other archives', inZip(inZip(inZip(inZip(inZip(WORK)))))],
  [
    'more than 100 archives',
    inZip(Object.fromEntries(Array.from({ length: 100 }, (_, at) => [at, tar({ a: '' })]))),
  ],
  ['a.zip cannot be read: it is a Git LFS', { 'a.zip': POINTER }],
  ['frames.ts cannot be read: it is a Git LFS', { ...WORK, 'frames.ts': POINTER }],
  ['another encoding', { 'a.zip': unflagged('я.ts', Buffer.from('\xef.ts', 'latin1')) }],
  ['frames.ts cannot be read: it is a link', { 'a.tar': linked(WORK, 'frames.ts', '../0') }],
  ['frames.ts is empty', { ...WORK, 'frames.ts': '' }],
  ['heap.ts cannot be read: it has more', { ...importing('heap.ts'), 'heap.ts': ' '.repeat(2e6) }],
  ['heap.ts was not graded', { ...importing('lib/heap.ts'), 'heap.ts': CODE }],
  ['x.ts cannot be copied', inZip({ ...importing(LONG), [LONG]: CODE })],
  [
    'answers.ts/a.ts cannot be copied',
    inZip({ ...importing('answers.ts/a.ts'), 'answers.ts/a.ts': CODE }),
  ],
  ['frames.js was not graded', { 'frames.js': CODE }],
  ['my_frames.ts was not graded', { ...STUB, 'my_frames.ts': CODE }],
  ['main.ts was not graded', { 'main.ts': CODE }],
  ['answers.pdf was not graded', { 'frames.ts': CODE, 'answers.pdf': '%PDF' }],
  ['code.txt was not graded', { 'code.txt': CODE, 'answers.ts': STUB['answers.ts']! }],
  ['more than 500000000 bytes', { 'a.zip': bomb() }],
  ['lab2.jpg was not graded', { 'lab2.jpg': 'a photo' }],
  ['answers.ts was not graded', { ...WORK, 'mailbox.ts': CODE }],
  ['stub/frames.ts was not graded', inZip({ ...KIT, ...below(`labs/${LAB.name}/stub`, WORK) })],
  ['frames.ts and frames-1.ts differ', { ...WORK, 'frames-1.ts': '// later' }],
  ['frames.ts is there twice', { ...WORK, ' frames.ts': '// later' }],
  ['in a.zip/v1 and in a.zip/v2', inZip({ ...below('v1', WORK), ...below('v2', OTHER) })],
  ['in the top folder, and frames.ts differs', { ...inZip(below(MINE, WORK)), ...OTHER }],
])('a doubt, but not for the complete lab beside it: %s', async (sentence, files) => {
  const { doubtsOf, submission } = await take({ '1.zip': zip(OF_FIRST), ...files });
  expect(doubtsOf(LAB).join('\n')).toContain(sentence);
  expect(submission.notes).toEqual(expect.arrayContaining([...doubtsOf(LAB)]));
  expect(doubtsOf(FIRST)).toEqual([]);
});

test.each<[string, Uploads]>([
  ['found a.docx', { 'a.docx': zip({ '[Content_Types].xml': '' }) }],
  ['a.zip has no file of the student', inZip({ ...KIT, ...below(`solutions/${LAB.name}`, WORK) })],
])('a submission without a lab is a doubt: %s', async (sentence, files) => {
  const { doubtsOf, submission } = await take(files);
  expect(doubtsOf(LAB)[0]).toMatch(new RegExp(`${sentence}$`));
  expect(submission.files).toEqual({});
});

test.each<[string, Uploads]>([
  ['the stub', { ...STUB, 'frames.test.ts': CODE, 'report.pdf': '%PDF' }],
  ['another lab', { ...OF_FIRST, 'content.js': '', 'lab01.7z': '7z', 'report.pdf': '%PDF' }],
  [
    'a course folder',
    inZip({
      ...below(FIRST.name, OF_FIRST),
      'murmuration-kit-1.0.0.tgz': tgz(WORK),
      'modules/run/03-errors.ts': CODE,
    }),
  ],
])('%s is an honest 0', async (_, files) => {
  const { doubtsOf, submission } = await take(files);
  expect([doubtsOf(LAB), isWritten(submission, LAB)]).toEqual([[], false]);
});

test('a missing answers.ts is no doubt', async () => {
  const { doubtsOf, submission } = await take({ 'frames.ts': CODE, 'report.pdf': '%PDF' });
  expect([doubtsOf(LAB), isWritten(submission, LAB)]).toEqual([[], true]);
});

const ELECTIVE = findLab('lab-15-replicated-log')!;
const RAFT = { 'raft.ts': '// my log\n', 'service.ts': '// mine\n', 'answers.ts': '// terms\n' };

test.each<[string, Uploads]>([
  ['its folder', inZip(below(ELECTIVE.name, RAFT))],
  ['a folder with its number', inZip(below('lab 15', RAFT))],
])('an elective in %s is taken if it is named, and otherwise changes nothing', async (_, files) => {
  const handedIn = { 'frames.ts': CODE, ...files };
  const named = await take(handedIn, [ELECTIVE]);
  expect(Object.keys(named.submission.files)).toHaveLength(3);
  expect(named.submission.notes).toEqual([]);
  const alone = await take({ 'frames.ts': CODE });
  expect((await take(handedIn)).submission).toEqual(alone.submission);
});

test('a helper may have the name of a file of an elective', async () => {
  const { submission } = await take({
    ...WORK,
    'frames.ts': "import './service.ts';\n",
    'service.ts': CODE,
  });
  expect(Object.keys(submission.files).sort()).toEqual(
    ['answers.ts', 'frames.ts', 'service.ts'].map((name) => `${LAB.name}/${name}`),
  );
  expect(submission.notes).toEqual([]);
});

test('loose answers of an elective do not go to the lab beside them', async () => {
  const answers = `${stubText(ELECTIVE, 'answers.ts')}// mine\n`;
  const handedIn = { 'frames.ts': CODE, ...RAFT, 'answers.ts': answers };
  expect(Object.keys((await take(handedIn)).submission.files)).toEqual([`${LAB.name}/frames.ts`]);
  expect(Object.keys((await take(handedIn, [ELECTIVE])).submission.files)).toHaveLength(3);
});
