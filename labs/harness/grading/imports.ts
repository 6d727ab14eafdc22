/**
 * What a lab may import: what the kit has for it, and the files of its own folder. Anything else is refused
 * with the line that asks for it. And the one place that reads the files under test, where edits are made.
 */
import path from 'node:path';
import type { Loader, Metafile, OnResolveArgs, PartialMessage, Plugin } from 'esbuild';
import { messageOf } from '#contracts/faults.ts';
import type { HostFiles } from './host.ts';
import { candidatesOf, type ImportTarget, labFileOf, targetOf } from './import-paths.ts';
import { findExact, findSpelled } from './spelling.ts';
import { ANSWERS, type Edit, isUnderTest, type Subject } from './subject.ts';

/** The name of the module that the bundler writes: it exports the parts. */
export const ENTRY = '<parts>';

export const RULE = 'a lab imports #checkpoint, #given, #contracts/... and files of its own folder';

/** The words of an import that is refused; the place comes with the message. */
const refuse = (text: string) => ({
  errors: [{ text, detail: 'import' } satisfies PartialMessage],
});

const isWithin = (folder: string, file: string) => {
  const inside = path.relative(folder, file);
  return !inside.startsWith('..') && !path.isAbsolute(inside);
};

const nameIn = ({ base }: Subject, file: string): string =>
  path.relative(base, file).replaceAll('\\', '/');

/** The files that are read as text. */
const TEXT_FILES = /\.(?:[cm]?[jt]s|[jt]sx|json|txt)$/;

/** How the bundler reads a file; undefined for a kind that it does not know. */
export const loaderOf = (file: string): Loader | undefined =>
  TEXT_FILES.exec(file)?.[0]
    .replace(/^\.[cm]?/, '')
    .replace('txt', 'text') as Loader | undefined;

/** How an import is spelled whose file is not there, if another spelling leads to one. */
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

/** A folder of any name may also be left and entered again by that name. */
const targetIn = (subject: Subject, request: OnResolveArgs): ImportTarget | undefined => {
  const { path: name, importer, resolveDir } = request;
  const wanted = path.join(resolveDir, name);
  const target = targetOf(subject.labName, nameIn(subject, importer), name);
  if (target || !name.startsWith('../') || !isWithin(subject.base, wanted)) return target;
  return { home: 'lab', file: nameIn(subject, wanted) };
};

/** Where the import of a lab's file leads. */
const resolveImport = (files: HostFiles, subject: Subject, request: OnResolveArgs) => {
  const { path: name, kind, importer } = request;
  if (kind !== 'import-statement' && nameIn(subject, importer) !== ENTRY) {
    return refuse(`loads ${name} while it runs: imports stand at the top of a file`);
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
  // A link could lead out of the folder.
  const isLinkedOut = !isWithin(files.realPath(home), files.realPath(file));
  return isLinkedOut ? refuse(`imports ${name}: ${RULE}`) : { path: file };
};

/** The text with its edits; each says where it does not apply. */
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
  /** Texts of the files under test, edited, by their names from the base. */
  readonly texts: Map<string, string>;
  /** Edits that do not apply. */
  readonly complaints: string[];
}

/**
 * The bundler asks no plugin about a computed path, such as `require('./lib/' + name)`: it takes every file that could
 * match. Refuses the paths of this kind that leave the folder.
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

/** Reads the files under test into `reading`, which the caller empties before a build. */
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
      const text = await files.readText(file).catch((error: unknown) => {
        if (name !== ANSWERS) throw error;
        return { errors: [{ text: messageOf(error), location: { file: name, line: 1 } }] };
      });
      if (typeof text !== 'string') return text;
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
