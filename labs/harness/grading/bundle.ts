/**
 * Bundles the code under test into one script that returns the "parts": each file's exports under the file's name. The
 * bundle's source map leads from a stack trace back to a source line.
 */
import path from 'node:path';
import type * as esbuild from 'esbuild';
import type { GraderHost, HostBundler, SourceLookup } from './host.ts';
import { createImports, ENTRY, loaderOf, type SourcesRead, RULE } from './imports.ts';
import { instrument, type Instrumented } from './instrument.ts';
import { type FirstError, lacksParentheses, PARENTHESES } from '../checks/parentheses.ts';
import type { LoadProblem, SourceLine } from './result.ts';
import { ANSWERS, EditMismatch, hashOf, isUnderTest, type Subject } from './subject.ts';
import { COUNTED_SUFFIX, SCRIPT, type Script } from './wire.ts';

export interface Bundle {
  readonly ok: true;
  /** The bundled code. It evaluates to a function that takes `require` and returns the parts. */
  readonly script: string;
  /** The script's name in stack traces. */
  readonly filename: string;
  /** Returns the script with an inline source map, for a debugger. */
  readonly mapped: () => string;
  /** Returns the script with the calls of the step counter. */
  readonly counted: () => Script;
  /** The source texts of the files under test, by file name. */
  readonly texts: ReadonlyMap<string, string>;
  /** The SHA-256 hash of the files under test. */
  readonly code: string;
  /** Returns the source line of the topmost stack frame that belongs to the code under test, in either script. */
  readonly locate: (stack: string) => SourceLine | undefined;
}

/** The reason why the code cannot be loaded, with the hash of the files that could be read. */
export interface LoadFailure {
  readonly ok: false;
  readonly problem: LoadProblem;
  readonly code: string;
}

export interface Bundler {
  /**
   * Reads and bundles the current files. Later calls are much faster than the first.
   *
   * @throws EditMismatch if an edit (a change to a source text, made in memory) does not apply.
   * @throws Error if the kit's own files cannot be bundled.
   */
  readonly rebuild: () => Promise<Bundle | LoadFailure>;
  readonly dispose: () => Promise<void>;
}

/** These patterns match relative imports in the bundler's output. `COMPUTED` captures the fixed prefix of a path. */
const IMPORTED = /\b(?:from|import)\s*(["'])(\.{1,2}\/.*?)\1/g;
const COMPUTED = /\b(?:require|import)\((["'`])(\.{1,2}\/[^"'`$]*)(?:\1\+|\$\{)/g;

export interface RelativeImport {
  readonly specifier: string;
  /** Whether the rest of the path is computed. The bundler then includes every file with this prefix. */
  readonly isPrefix: boolean;
}

/** Returns a module's relative imports, including type imports. The bundler parses the text, and opens no file. */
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
    // Grading reports the syntax error. The files that this file imports still belong to the learner's work.
    .catch(() => ({ code: text }));
  return [IMPORTED, COMPUTED].flatMap((pattern) =>
    [...code.matchAll(pattern)].map(([, , specifier = '']) => ({
      specifier,
      isPrefix: pattern === COMPUTED,
    })),
  );
};

const wordsOf = (kind: LoadProblem['kind'], { text, pluginName }: esbuild.Message): string => {
  const missing = /^No matching export in "(?<file>.*)" for import "(?<name>.*)"$/.exec(text);
  if (missing?.groups) {
    const { file, name } = missing.groups;
    return `imports ${name}, which ${path.basename(file!)} does not export`;
  }
  if (text.startsWith('Top-level await'))
    return 'uses top-level await: your code must be synchronous';
  if (kind !== 'syntax') return text;
  // The kit's plugin reads the files, and esbuild parses them.
  return `${pluginName ? 'cannot be read' : 'has a syntax error'}: ${text}`;
};

const kindOf = ({ detail, text }: esbuild.Message): LoadProblem['kind'] => {
  if (text.startsWith('No matching export')) return 'export';
  if (text.endsWith(RULE)) return 'import';
  return detail === 'import' || text.startsWith('Could not resolve') ? 'import' : 'syntax';
};

/** Converts the bundler's first error to a load problem. Throws if the error is outside the code under test. */
const problemOf = (subject: Subject, messages: readonly esbuild.Message[]): LoadProblem => {
  const message = messages[0]!;
  const kind = kindOf(message);
  const { location } = message;
  const absolute = location && path.resolve(subject.base, location.file);
  if (!absolute || !isUnderTest(subject, absolute)) {
    throw new Error(`the kit cannot bundle its own files: ${message.text}`);
  }
  const file = path.relative(subject.base, absolute).replaceAll('\\', '/');
  const reason = `${file}:${location.line} ${wordsOf(kind, message)}`;
  return { kind, reason, where: { file, line: location.line } };
};

const firstErrorBy =
  (bundler: HostBundler): FirstError =>
  (text) =>
    bundler.transform(text, { loader: 'ts', logLevel: 'silent' }).then(
      () => undefined,
      ({ errors }: Partial<esbuild.TransformFailure>) => errors?.[0]?.location ?? undefined,
    );

/** Adds the fix to a syntax error in `answers.ts`, if the fix is a pair of parentheses. */
const withRepair = async (
  bundler: HostBundler,
  problem: LoadProblem,
  { texts }: SourcesRead,
): Promise<LoadProblem> => {
  const { kind, where } = problem;
  if (kind !== 'syntax' || where?.file !== ANSWERS) return problem;
  if (!(await lacksParentheses(texts.get(ANSWERS) ?? '', firstErrorBy(bundler)))) return problem;
  return { ...problem, reason: `${ANSWERS}:${where.line} has a syntax error: ${PARENTHESES}` };
};

/** Returns the function name in a stack frame, if that name also occurs in the source text. */
const symbolIn = (line: string, text: string): { symbol?: string } => {
  const symbol = /^\s*at (?:async )?(?:new )?(?:[\w$]+\.)*(?<name>[\w$]+) /.exec(line)?.groups?.[
    'name'
  ];
  if (symbol === undefined) return {};
  // If two files have functions with the same name, the bundler appends a number to the second name.
  const names = [symbol, symbol.replace(/\d+$/, '')];
  const found = names.find((name) => new RegExp(`\\b${name.replaceAll('$', '\\$')}\\b`).test(text));
  return found === undefined ? {} : { symbol: found };
};

const FRAME = new RegExp(
  `${RegExp.escape(SCRIPT)}(?<counted>${RegExp.escape(COUNTED_SUFFIX)})?:(?<line>\\d+):(?<column>\\d+)`,
);

const createLocate = (
  bundler: HostBundler,
  subject: Subject,
  json: string,
  texts: ReadonlyMap<string, string>,
  instrumented: () => Instrumented,
) => {
  let lookUp: SourceLookup | undefined;
  return (stack: string): SourceLine | undefined => {
    lookUp ??= bundler.readSourceMap(json);
    for (const line of stack.split('\n')) {
      const found = FRAME.exec(line)?.groups;
      if (!found) continue;
      const at = [Number(found['line']), Number(found['column'])] as const;
      const source = lookUp(...(found['counted'] ? instrumented().positionInBundle(...at) : at));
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
  // The answers are loaded lazily, so that a long computation in them takes no time from the checks of the code.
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
    // The wrapper turns on strict mode, and lets the child decide whether the code gets a `require`.
    banner: { js: '(function (require) { "use strict";' },
    footer: { js: `return ${parts}; })` },
    platform: 'node',
    target: 'node26',
    // The workbench runs the same script in a browser, which may lack this syntax.
    supported: { using: false },
    charset: 'utf8',
    treeShaking: false,
    legalComments: 'none',
    logLevel: 'silent',
    tsconfigRaw: { compilerOptions: { target: 'esnext', alwaysStrict: true } },
    plugins: [createImports(files, subject, reading)],
  } as const satisfies esbuild.BuildOptions;
};

export const createBundler = async (host: GraderHost, subject: Subject): Promise<Bundler> => {
  const reading: SourcesRead = { texts: new Map(), complaints: [] };
  const context = await host.bundler.context(optionsOf(host, subject, reading));

  /** Returns a message for each edit that did not apply, including edits of files that nothing imports. */
  const complaints = () => {
    const unread = subject.edits.filter(({ file }) => !reading.texts.has(file));
    return [...reading.complaints, ...unread.map(({ file }) => `an edit of ${file}: no such file`)];
  };

  const bundle = (files: readonly esbuild.OutputFile[]): Bundle => {
    const texts = new Map(reading.texts);
    const map = files.find((file) => file.path.endsWith('.map'))!.text;
    const script = files.find((file) => file.path.endsWith(SCRIPT))!.text;
    const inline = (): string => Buffer.from(map).toString('base64');
    const filename = host.files.urlOf(path.join(subject.base, SCRIPT));
    // The reference's file for a lab may only wrap a layer, whose work must count too.
    const isOwn = (file: string): boolean =>
      subject.trusted
        ? !file.includes('node_modules/')
        : isUnderTest(subject, path.resolve(subject.base, file));
    let made: Instrumented | undefined;
    const instrumented = (): Instrumented => (made ??= instrument(script, isOwn));
    return {
      ok: true,
      script,
      filename,
      counted: () => ({
        script: instrumented().script,
        filename: filename + COUNTED_SUFFIX,
        isCounted: true,
      }),
      mapped: () => `${script}\n//# sourceMappingURL=data:application/json;base64,${inline()}`,
      texts,
      code: hashOf(texts),
      locate: createLocate(host.bundler, subject, map, texts, instrumented),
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
