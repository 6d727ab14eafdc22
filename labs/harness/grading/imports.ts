/**
 * What a lab may import: what the kit has for it, and the files of its own folder. Anything else is refused
 * with the line that asks for it. And the one place that reads the files under test, where edits are made.
 */
import { realpathSync } from 'node:fs';
import path from 'node:path';
import type { Loader, OnResolveArgs, PartialMessage, Plugin } from 'esbuild';
import { ROOT } from '#start/built.mjs';
import { readText } from './source-text.ts';
import { findExact, findSpelled } from './spelling.ts';
import { type Edit, isUnderTest, type Subject } from './subject.ts';

/** What a lab imports from the kit: the names, and the folders and files behind them. */
const KIT: readonly (readonly [name: RegExp, file: (rest: string) => string])[] = [
  [/^#checkpoint$/, () => 'labs/checkpoint.ts'],
  [/^#given$/, () => 'labs/given.ts'],
  [/^#given\/([\w-]+)$/, (lab) => `labs/${lab}/given.ts`],
  [/^#contracts\/([\w-]+(?:\.\w+)?)$/, (file) => `reference/contracts/${file}`],
];

/** The same files, as an editor names them that writes imports by itself. */
const KIT_FILES =
  /^(?:labs\/(?:checkpoint|given|lab-[\w-]+\/given)|reference\/contracts\/[\w-]+)\.ts$/;

/** The file behind an import from the kit, from the project's root; undefined for any other import. */
const kitFileOf = (name: string): string | undefined => {
  for (const [pattern, fileOf] of KIT) {
    const found = pattern.exec(name);
    if (found) return fileOf(found[1] ?? '');
  }
  return undefined;
};

const RULE = 'a lab imports #checkpoint, #given, #contracts/... and files of its own folder';

/** The words of an import that is refused; the place comes with the message. */
const refuse = (text: string) => ({
  errors: [{ text, detail: 'import' } satisfies PartialMessage],
});

const isWithin = (folder: string, file: string) => {
  const inside = path.relative(folder, file);
  return !inside.startsWith('..') && !path.isAbsolute(inside);
};

/** A file that an import means: TypeScript finds `log.ts` for `./log.js`, also where both are there. */
const findImported = (home: string, inside: string): string | undefined =>
  findExact(home, inside.replace(/(?<=\.[cm]?)js$/, 'ts')) ?? findExact(home, inside);

/** How an import is spelled whose file is not there, if another spelling leads to one. */
const respell = (
  home: string,
  inside: string,
  { path: name, resolveDir }: OnResolveArgs,
): string | undefined => {
  const typed = inside.replace(/(?<=\.[cm]?)js$/, 'ts');
  const found = [typed, `${typed}.ts`, path.join(typed, 'index.ts')]
    .map((each) => findSpelled(home, each))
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

/** Where the import of a lab's file leads. */
const resolveImport = (subject: Subject, request: OnResolveArgs) => {
  const { path: name, kind, resolveDir } = request;
  if (kind !== 'import-statement') {
    return refuse(`loads ${name} while it runs: imports stand at the top of a file`);
  }
  const ofKit = kitFileOf(name);
  if (ofKit === undefined && !/^\.{1,2}\//.test(name)) return refuse(`imports ${name}: ${RULE}`);

  const wanted = ofKit === undefined ? path.join(resolveDir, name) : path.join(ROOT, ofKit);
  const isOwn = ofKit === undefined && isWithin(subject.base, wanted);
  const home = isOwn ? subject.base : ROOT;
  const inside = path.relative(home, wanted);
  const isAllowed = isOwn || ofKit !== undefined || KIT_FILES.test(inside.replaceAll('\\', '/'));
  if (!isAllowed) return refuse(`imports ${name}: ${RULE}`);

  const file = findImported(home, inside);
  if (file === undefined) {
    const given = isOwn ? subject.given[inside] : undefined;
    if (given !== undefined) return { path: path.join(ROOT, given) };
    const right = respell(home, inside, request);
    return refuse(`imports ${name}, which is not there${right ? ` (${right} is)` : ''}`);
  }
  // A link could lead out of the folder.
  const isLinkedOut = !isWithin(realpathSync(home), realpathSync(file));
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

export interface Reading {
  /** Texts of the files under test, edited, by their names from the base. */
  readonly texts: Map<string, string>;
  /** Edits that do not apply. */
  readonly complaints: string[];
}

/** Reads the files under test into `reading`, which the caller empties before a build. */
export const createImports = (subject: Subject, reading: Reading): Plugin => ({
  name: 'imports',
  setup(build) {
    build.onLoad({ filter: /\.(?:[cm]?[jt]s|json)$/ }, async ({ path: file }) => {
      if (!isUnderTest(subject, file)) return undefined;
      const name = path.relative(subject.base, file).replaceAll('\\', '/');
      const text = await readText(file);
      const edits = subject.edits.filter((edit) => edit.file === name);
      const edited = apply(text, edits, (words) => reading.complaints.push(words));
      reading.texts.set(name, edited);
      return { contents: edited, loader: path.extname(file).replace(/^\.[cm]?/, '') as Loader };
    });
    if (subject.trusted) return;
    build.onResolve({ filter: /./ }, (request) =>
      isUnderTest(subject, request.importer) ? resolveImport(subject, request) : undefined,
    );
  },
});
