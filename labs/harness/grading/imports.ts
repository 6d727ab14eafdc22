/**
 * Provides the bundler plugin that restricts imports. A lab may import the kit's modules for labs, and the files in its
 * own folder. Any other import is an error at the importing line. The plugin is also the only place that loads the
 * files under test, so it applies the edits: changes to their texts, made in memory.
 */
import path from 'node:path';
import type { Loader, Metafile, OnResolveArgs, PartialMessage, Plugin } from 'esbuild';
import { messageOf } from '#contracts/faults.ts';
import { NOT_UTF8 } from '#reference/host/text-encoding.ts';
import type { HostFiles } from './host.ts';
import { candidatesOf, type ImportTarget, labFileOf, targetOf } from './import-paths.ts';
import { findExact, findSpelled } from './spelling.ts';
import { ANSWERS, type Edit, isUnderTest, type Subject } from './subject.ts';

/** The name of the generated entry module, which exports each of the lab's files. */
export const ENTRY = '<parts>';

export const RULE =
  'a lab can import only #checkpoint, #given, #contracts/... and files of its own folder';

/** Returns the error for a rejected import. The bundler adds the file and line. */
const refuse = (text: string) => ({
  errors: [{ text, detail: 'import' } satisfies PartialMessage],
});

const isWithin = (folder: string, file: string) => {
  const inside = path.relative(folder, file);
  return !inside.startsWith('..') && !path.isAbsolute(inside);
};

const nameIn = ({ base }: Subject, file: string): string =>
  path.relative(base, file).replaceAll('\\', '/');

/** Matches the names of the files that are read as text. */
const TEXT_FILES = /\.(?:[cm]?[jt]s|[jt]sx|json|txt)$/;

/** Returns the bundler's loader for a file, or undefined for an unknown file type. */
export const loaderOf = (file: string): Loader | undefined =>
  TEXT_FILES.exec(file)?.[0]
    .replace(/^\.[cm]?/, '')
    .replace('txt', 'text') as Loader | undefined;

/** Suggests the correct spelling for the import of a missing file, if another spelling finds a file. */
const respell = (
  files: HostFiles,
  home: string,
  inside: string,
  { path: name, resolveDir }: OnResolveArgs,
): string | undefined => {
  const [typed] = candidatesOf(inside);
  const found = [typed, `${typed}.ts`, path.join(typed, 'index.ts')]
    .map((each) => findSpelled(files, home, each))
    .find((each) => each !== undefined);
  if (found === undefined) return undefined;
  if (!name.startsWith('#')) {
    const way = path.relative(resolveDir, found).replaceAll('\\', '/');
    return way.startsWith('.') ? way : `./${way}`;
  }
  const last = path.posix.basename(name).toLowerCase();
  const parts = found.split(path.sep);
  const part = parts.findLast((each) => each.toLowerCase().startsWith(last));
  return `${path.posix.dirname(name)}/${part}`;
};

/** Works like `targetOf`, but also accepts a path that leaves the graded folder and re-enters it by its actual name. */
const targetIn = (subject: Subject, request: OnResolveArgs): ImportTarget | undefined => {
  const { path: name, importer, resolveDir } = request;
  const wanted = path.join(resolveDir, name);
  const target = targetOf(subject.labName, nameIn(subject, importer), name);
  if (target || !name.startsWith('../') || !isWithin(subject.base, wanted)) return target;
  return { home: 'lab', file: nameIn(subject, wanted) };
};

/** Resolves an import in a lab's file to a path, or returns an error. */
const resolveImport = (files: HostFiles, subject: Subject, request: OnResolveArgs) => {
  const { path: name, kind, importer } = request;
  if (kind !== 'import-statement' && nameIn(subject, importer) !== ENTRY) {
    return refuse(`loads ${name} at run time: use an import statement at the top of the file`);
  }
  const target = targetIn(subject, request);
  if (!target) return refuse(`imports ${name}: ${RULE}`);

  const { file: inside } = target;
  const isOwn = target.home === 'lab';
  const home = isOwn ? subject.base : files.root;
  const part = isOwn ? labFileOf(Object.values(subject.parts), inside) : undefined;
  const file = [...candidatesOf(inside), ...(part === undefined ? [] : [part])]
    .map((each) => findExact(files, home, each))
    .find((each) => each !== undefined);
  if (file === undefined) {
    const given = isOwn ? subject.given[inside] : undefined;
    if (given !== undefined) return { path: path.join(files.root, given) };
    const right = respell(files, home, inside, request);
    return refuse(`imports ${name}, which is not there${right ? ` (${right} is)` : ''}`);
  }
  // A symbolic link could point outside the folder.
  const isLinkedOut = !isWithin(files.realPath(home), files.realPath(file));
  return isLinkedOut ? refuse(`imports ${name}: ${RULE}`) : { path: file };
};

/** Applies the edits to a text, and calls `complain` for each edit that does not match exactly once. */
const apply = (text: string, edits: readonly Edit[], complain: (words: string) => void): string =>
  edits.reduce((edited, { file, find, replace }) => {
    const pieces = edited.split(find);
    if (pieces.length === 2) return pieces.join(replace);
    complain(
      `an edit of ${file} does not apply: ${pieces.length - 1} times ${JSON.stringify(find)}`,
    );
    return edited;
  }, text);

export interface SourcesRead {
  /** The texts of the files under test after the edits, by their paths relative to the subject's `base`. */
  readonly texts: Map<string, string>;
  /** A message for each edit that did not apply. */
  readonly complaints: string[];
}

/**
 * Returns errors for computed paths, such as `require('./lib/' + name)`, that leave the folder. The bundler calls no
 * plugin to resolve such a path: it includes every file that could match.
 */
const patternErrors = (
  subject: Subject,
  { inputs }: Metafile,
  { texts }: SourcesRead,
): PartialMessage[] =>
  Object.entries(inputs).flatMap(([file, { imports }]) => {
    const text = texts.get(file);
    const leaving = imports.find(
      ({ path: pattern, external }) =>
        external === true &&
        pattern.includes('*') &&
        !isWithin(subject.base, path.join(subject.base, file, '..', pattern.split('*')[0]!)),
    );
    if (text === undefined || !leaving) return [];
    const line = text.split('\n').findIndex((each) => /\b(?:require|import)\s*\(/.test(each)) + 1;
    return [{ text: `imports ${leaving.path}: ${RULE}`, location: { file, line: line || 1 } }];
  });

/** Creates the plugin. It stores the files under test in `reading`, which the caller must empty before each build. */
export const createImports = (
  files: HostFiles,
  subject: Subject,
  reading: SourcesRead,
): Plugin => ({
  name: 'imports',
  setup(build) {
    build.onLoad({ filter: TEXT_FILES }, async ({ path: file }) => {
      if (!isUnderTest(subject, file)) return undefined;
      const name = nameIn(subject, file);
      const unreadable = (text: string) => ({
        errors: [{ text, location: { file: name, line: 1 } }],
      });
      const text = await files.readText(file).catch((error: unknown) => {
        if (name !== ANSWERS) throw error;
        return unreadable(messageOf(error));
      });
      if (typeof text !== 'string') return text;
      // UTF-16 without a byte-order mark would give a puzzling syntax error.
      if (text.slice(0, 2).includes('\0')) return unreadable(NOT_UTF8);
      const edits = subject.edits.filter((edit) => edit.file === name);
      const edited = apply(text, edits, (words) => reading.complaints.push(words));
      reading.texts.set(name, edited);
      return { contents: edited, loader: loaderOf(file)! };
    });
    if (subject.trusted) return;
    build.initialOptions.metafile = true;
    build.onEnd(
      ({ metafile }) => metafile && { errors: patternErrors(subject, metafile, reading) },
    );
    build.onResolve({ filter: /./ }, (request) =>
      isUnderTest(subject, request.importer) ? resolveImport(files, subject, request) : undefined,
    );
  },
});
