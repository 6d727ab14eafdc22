/** Writes the files of a handout, the students' copy of the kit, into a new folder. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { format, getFileInfo, resolveConfig } from 'prettier';
import { readText } from '../../book/contents.ts';
import { penaltyText, scheduleTexts } from '../../context/schedule-text.ts';
import { scheduleOf } from '../../context/schedule.ts';
import { CLASS_FILE, type ClassFile } from '#labs/harness/context/class-file.ts';
import { writtenClassFile } from './class-of.ts';
import { manifestFor } from './manifest.ts';
import { pageFor, replaceSection } from './pages.ts';

/** The list of the commands for teachers. */
const TEACHERS = 'labs/harness/class/teachers.ts';

/** Reads a text that belongs only in a handout, and not in the kit itself. */
const own = (root: string, name: string): string =>
  readFileSync(join(root, 'labs/harness/class/handout/files', name), 'utf8');

/** Puts the name and the schedule of the class into the text of `README.md`. */
const firstPage = (root: string, page: string, classFile: ClassFile): string => {
  const { class: name, penalty } = classFile;
  const items = scheduleTexts(scheduleOf(classFile), 'UTC').map((text) => `- ${text}`);
  const section = own(root, 'get-it.md')
    .replace('SCHEDULE', [...items, ...(penalty ? ['', penaltyText(penalty)] : [])].join('\n'))
    .replace('CLASS', () => name.replaceAll(/[\\`*_<[\]]/g, '\\$&'));
  return replaceSection(page, 'Get it', `${section}\n`);
};

/** The pages among these files as students read them, by their paths. */
export const studentPages = (
  root: string,
  files: readonly string[],
  classFile: ClassFile,
): ReadonlyMap<string, string> => {
  const paths = new Set([...files, ...files.flatMap(foldersOf)]);
  const textOf = (path: string): string => {
    const page = pageFor(path, readText(root, path), (to) => paths.has(to));
    return path === 'README.md' ? firstPage(root, page, classFile) : page;
  };
  return new Map(files.filter((path) => path.endsWith('.md')).map((path) => [path, textOf(path)]));
};

/**
 * @param root the root of the teacher's kit
 * @param files the files to write, as `kitFiles` gives them
 * @param folder an empty folder to write into
 */
export const writeKit = async (
  root: string,
  files: readonly string[],
  folder: string,
  classFile: ClassFile,
): Promise<void> => {
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  const pages = studentPages(root, files, classFile);
  for (const path of files) {
    const from = join(root, path);
    const page = pages.get(path);
    if (page !== undefined) {
      const isCopy = page === readFileSync(from, 'utf8');
      // A changed page is formatted again, because a table that has lost a row may need other column widths.
      const style = { ...(await resolveConfig(from)), filepath: from };
      const { ignored } = await getFileInfo(from, { ignorePath: join(root, '.prettierignore') });
      write(path, ignored || isCopy ? page : await format(page, style));
    } else {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      copyFileSync(from, join(folder, path));
    }
  }
  write('package.json', manifestFor(readFileSync(join(root, 'package.json'), 'utf8')));
  const teachers = readFileSync(join(root, TEACHERS), 'utf8');
  write(TEACHERS, teachers.replace(/= \{[^]*\};/, '= {};'));
  write('.github/workflows/grade.yml', own(root, 'grade.yml'));
  write(CLASS_FILE, writtenClassFile(classFile));
};

/** `a/b/c.md` is in `a` and in `a/b`. */
const foldersOf = (path: string): string[] => {
  const folder = dirname(path);
  return folder === '.' ? [] : [folder, ...foldersOf(folder)];
};
