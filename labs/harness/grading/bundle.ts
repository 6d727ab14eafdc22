/**
 * The parts under test as one script: each file's exports by the file's name, and the way back from a
 * stack to the line that somebody wrote.
 */
import path from 'node:path';
import type * as esbuild from 'esbuild';
import type { GraderHost, HostBundler, SourceLookup } from './host.ts';
import { createImports, ENTRY, loaderOf, type SourcesRead, RULE } from './imports.ts';
import { type FirstError, lacksParentheses, PARENTHESES } from '../checks/parentheses.ts';
import type { LoadProblem, SourceLine } from './result.ts';
import { ANSWERS, EditMismatch, hashOf, isUnderTest, type Subject } from './subject.ts';
import { SCRIPT } from './wire.ts';

export interface Bundle {
  readonly ok: true;
  /** Evaluates to a function of `require` that gives the parts. */
  readonly script: string;
  /** The name under which it appears in stacks. */
  readonly filename: string;
  /** The script with its source map, for a debugger. */
  readonly mapped: () => string;
  /** Texts of the files under test, by name. */
  readonly texts: ReadonlyMap<string, string>;
  /** SHA-256 over them. */
  readonly code: string;
  /** The topmost line of a stack that belongs to the code under test. */
  readonly locate: (stack: string) => SourceLine | undefined;
}

/** What stands in the way, about the files as far as they could be read. */
export interface LoadFailure {
  readonly ok: false;
  readonly problem: LoadProblem;
  readonly code: string;
}

export interface Bundler {
  /**
   * Reads and bundles the files as they are now; far cheaper the second time.
   *
   * @throws EditMismatch if an edit does not apply.
   * @throws Error if the kit's own files are at fault.
   */
  readonly rebuild: () => Promise<Bundle | LoadFailure>;
  readonly dispose: () => Promise<void>;
}

/** An import by a relative path, as the bundler prints it. A computed path has its fixed beginning there. */
const IMPORTED = /\b(?:from|import)\s*(["'])(\.{1,2}\/.*?)\1/g;
const COMPUTED = /\b(?:require|import)\((["'`])(\.{1,2}\/[^"'`$]*)(?:\1\+|\$\{)/g;

export interface RelativeImport {
  readonly specifier: string;
  /** The rest of the path is computed, and the bundler takes every file that begins like this. */
  readonly isPrefix: boolean;
}

/** What a module imports by relative paths, types too. The bundler's parser reads it, and opens no file. */
export const importsIn = async (
  bundler: HostBundler,
  file: string,
  text: string,
): Promise<readonly RelativeImport[]> => {
  const loader = loaderOf(file);
  if (loader === undefined || !/\.\\?\//.test(text)) return [];
  const { code } = await bundler
    .transform(text.replaceAll(/^import type (?=[{*])/gm, 'import '), {
      loader,
      charset: 'utf8',
      minifyWhitespace: true,
      legalComments: 'none',
      logLevel: 'silent',
      tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    })
    // Grading reports the syntax error. The helpers of such a file still belong to the work.
    .catch(() => ({ code: text }));
  return [IMPORTED, COMPUTED].flatMap((pattern) =>
    [...code.matchAll(pattern)].map(([, , specifier = '']) => ({
      specifier,
      isPrefix: pattern === COMPUTED,
    })),
  );
};

const wordsOf = (kind: LoadProblem['kind'], text: string): string => {
  const missing = /^No matching export in "(?<file>.*)" for import "(?<name>.*)"$/.exec(text);
  if (missing?.groups) {
    const { file, name } = missing.groups;
    return `imports ${name}, which ${path.basename(file!)} does not export`;
  }
  if (text.startsWith('Top-level await')) return 'waits while it loads: a core answers at once';
  return kind === 'syntax' ? `cannot be read: ${text}` : text;
};

const kindOf = ({ detail, text }: esbuild.Message): LoadProblem['kind'] => {
  if (text.startsWith('No matching export')) return 'export';
  if (text.endsWith(RULE)) return 'import';
  return detail === 'import' || text.startsWith('Could not resolve') ? 'import' : 'syntax';
};

/** The first message, in words, at its line. */
const problemOf = (subject: Subject, messages: readonly esbuild.Message[]): LoadProblem => {
  const message = messages[0]!;
  const kind = kindOf(message);
  const { location } = message;
  const absolute = location && path.resolve(subject.base, location.file);
  if (!absolute || !isUnderTest(subject, absolute)) {
    throw new Error(`the kit cannot bundle its own files: ${message.text}`);
  }
  const file = path.relative(subject.base, absolute).replaceAll('\\', '/');
  const reason = `${file}:${location.line} ${wordsOf(kind, message.text)}`;
  return { kind, reason, where: { file, line: location.line } };
};

const firstErrorBy =
  (bundler: HostBundler): FirstError =>
  (text) =>
    bundler.transform(text, { loader: 'ts', logLevel: 'silent' }).then(
      () => undefined,
      ({ errors }: Partial<esbuild.TransformFailure>) => errors?.[0]?.location ?? undefined,
    );

/** A syntax error in the answers names its repair, if that is a pair of parentheses. */
const withRepair = async (
  bundler: HostBundler,
  problem: LoadProblem,
  { texts }: SourcesRead,
): Promise<LoadProblem> => {
  const { kind, where } = problem;
  if (kind !== 'syntax' || where?.file !== ANSWERS) return problem;
  if (!(await lacksParentheses(texts.get(ANSWERS) ?? '', firstErrorBy(bundler)))) return problem;
  return { ...problem, reason: `${ANSWERS}:${where.line} cannot be read: ${PARENTHESES}` };
};

/** The function that a line of a stack names, if the file names it too. */
const symbolIn = (line: string, text: string): { symbol?: string } => {
  const symbol = /^\s*at (?:async )?(?:new )?(?:[\w$]+\.)*(?<name>[\w$]+) /.exec(line)?.groups?.[
    'name'
  ];
  if (symbol === undefined) return {};
  // Where two files have a function of one name, the bundler numbers the second.
  const names = [symbol, symbol.replace(/\d+$/, '')];
  const found = names.find((name) => new RegExp(`\\b${name.replaceAll('$', '\\$')}\\b`).test(text));
  return found === undefined ? {} : { symbol: found };
};

const createLocate = (
  bundler: HostBundler,
  subject: Subject,
  json: string,
  texts: ReadonlyMap<string, string>,
) => {
  let lookUp: SourceLookup | undefined;
  return (stack: string): SourceLine | undefined => {
    lookUp ??= bundler.readSourceMap(json);
    for (const line of stack.split('\n')) {
      const found = /parts-under-test\.js:(?<line>\d+):(?<column>\d+)/.exec(line)?.groups;
      if (!found) continue;
      const source = lookUp(Number(found['line']), Number(found['column']));
      if (!source) continue;
      const file = path.normalize(source.file).replaceAll('\\', '/');
      const text = texts.get(file);
      if (text === undefined || Object.hasOwn(subject.given, file)) continue;
      return { file, line: source.line, ...symbolIn(line, text) };
    }
    return undefined;
  };
};

const optionsOf = ({ files }: GraderHost, subject: Subject, reading: SourcesRead) => {
  // The answers run when they are first read, so a long search in them takes no time from the checks of the code.
  const exports = Object.entries(subject.parts).map(([name, file]) =>
    file === ANSWERS
      ? `export const answers = () => require('./${ANSWERS}');`
      : `export * as ${JSON.stringify(name)} from ${JSON.stringify(`./${file}`)};`,
  );
  const hasAnswers = subject.parts['answers'] === ANSWERS;
  const parts = hasAnswers ? '{ ...parts, get answers() { return parts.answers(); } }' : 'parts';
  return {
    stdin: {
      contents: [...exports, 'export {};'].join('\n'),
      resolveDir: subject.base,
      sourcefile: ENTRY,
      loader: 'ts',
    },
    absWorkingDir: subject.base,
    bundle: true,
    write: false,
    outfile: path.join(subject.base, SCRIPT),
    sourcemap: 'external',
    format: 'iife',
    globalName: 'parts',
    // Strict throughout, and a `require` that the child gives or keeps.
    banner: { js: '(function (require) { "use strict";' },
    footer: { js: `return ${parts}; })` },
    platform: 'node',
    target: 'node20',
    charset: 'utf8',
    treeShaking: false,
    legalComments: 'none',
    logLevel: 'silent',
    tsconfigRaw: { compilerOptions: { target: 'es2023', alwaysStrict: true } },
    plugins: [createImports(files, subject, reading)],
  } as const satisfies esbuild.BuildOptions;
};

export const createBundler = async (host: GraderHost, subject: Subject): Promise<Bundler> => {
  const reading: SourcesRead = { texts: new Map(), complaints: [] };
  const context = await host.bundler.context(optionsOf(host, subject, reading), subject.trusted);

  /** Edits of files that nobody imports apply nowhere. */
  const complaints = () => {
    const unread = subject.edits.filter(({ file }) => !reading.texts.has(file));
    return [...reading.complaints, ...unread.map(({ file }) => `an edit of ${file}: no such file`)];
  };

  const bundle = (files: readonly esbuild.OutputFile[]): Bundle => {
    const texts = new Map(reading.texts);
    const map = files.find((file) => file.path.endsWith('.map'))!.text;
    const script = files.find((file) => file.path.endsWith(SCRIPT))!.text;
    const inline = (): string => Buffer.from(map).toString('base64');
    return {
      ok: true,
      script,
      filename: host.files.urlOf(path.join(subject.base, SCRIPT)),
      mapped: () => `${script}\n//# sourceMappingURL=data:application/json;base64,${inline()}`,
      texts,
      code: hashOf(texts),
      locate: createLocate(host.bundler, subject, map, texts),
    };
  };

  return {
    async rebuild() {
      reading.texts.clear();
      reading.complaints.length = 0;
      try {
        const { outputFiles } = await context.rebuild();
        const [complaint] = complaints();
        if (complaint !== undefined) throw new EditMismatch(complaint);
        return bundle(outputFiles!);
      } catch (error) {
        const { errors } = error as { readonly errors?: readonly esbuild.Message[] };
        if (!errors?.[0]) throw error;
        const [complaint] = reading.complaints;
        if (complaint !== undefined) throw new EditMismatch(complaint, { cause: error });
        const code = hashOf(reading.texts);
        const problem = await withRepair(host.bundler, problemOf(subject, errors), reading);
        return { ok: false, problem, code };
      }
    },
    dispose: () => context.dispose(),
  };
};

/** Bundles the files once. Throws as `rebuild` does. */
export const bundleOnce = async (
  host: GraderHost,
  subject: Subject,
): Promise<Bundle | LoadFailure> => {
  const bundler = await createBundler(host, subject);
  try {
    return await bundler.rebuild();
  } finally {
    await bundler.dispose();
  }
};
