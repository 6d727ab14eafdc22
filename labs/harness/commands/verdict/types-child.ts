/**
 * The compiler beside the run, started with a learner's folder and its files of code. Each line of its input names some
 * files as JSON. It answers with one line of JSON: the type error that says most about them, or null. See types.ts.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import ts from 'typescript';
import { unmarked } from '#reference/host/plain-text.ts';
import { ROOT } from '#start/built.mjs';
import { packageFolders } from '../../context/tools.ts';
import { mistakeIn } from './mistakes/mistakes.ts';
import type { TypeProblem } from './types.ts';

/**
 * The project's own strictness, with two differences: what is unused is no error while somebody is still
 * writing, and a folder that lies elsewhere finds the project's modules as one inside does.
 */
const readOptions = (): ts.CompilerOptions => {
  const read = (name: string): unknown => {
    const { config } = ts.readConfigFile(join(ROOT, name), (path) => ts.sys.readFile(path)) as {
      readonly config: unknown;
    };
    return config;
  };
  const { options } = ts.parseJsonConfigFileContent(
    { ...(read('tsconfig.json') as object), files: [], include: [] },
    ts.sys,
    ROOT,
  );
  const { imports } = read('package.json') as { readonly imports: { [name: string]: string } };
  return {
    ...options,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    noUnusedLocals: false,
    noUnusedParameters: false,
    typeRoots: packageFolders().map((folder) => join(folder, '@types')),
    paths: Object.fromEntries(
      Object.entries(imports).map(([name, path]) => [name, [join(ROOT, path)]]),
    ),
  };
};

const linesOf = ({ messageText }: ts.Diagnostic): readonly string[] =>
  ts.flattenDiagnosticMessageText(messageText, '\n').split('\n');

/**
 * The innermost line of a message says what does not fit; the lines above it only say where. An id or a DID has a
 * type of its own by a brand, and the line about the brand explains nothing.
 */
const reasonOf = (diagnostic: ts.Diagnostic): string =>
  (linesOf(diagnostic).findLast((line) => !line.includes('[brand]')) ?? '').trim();

const [folder = '', ...codeFiles] = process.argv.slice(2);
const options = readOptions();

/** Parses each file once, also if a second question needs it. */
const createHost = (): ts.CompilerHost => {
  const host = ts.createCompilerHost(options);
  const { getSourceFile } = host;
  const parsed = new Map<string, ts.SourceFile | undefined>();
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseForTypeErrors;
  // The compiler takes UTF-16 without a mark for UTF-8.
  host.readFile = (path) =>
    existsSync(path) ? unmarked(readFileSync(path)).toString() : undefined;
  host.getSourceFile = (path, ...rest) => {
    if (!parsed.has(path)) parsed.set(path, getSourceFile(path, ...rest));
    return parsed.get(path);
  };
  return host;
};
const host = createHost();

/** The other files are searched for common mistakes alone, because these often make a different file fail. */
const firstProblem = (
  shown: readonly string[],
  changes: ts.CompilerOptions = {},
): TypeProblem | undefined => {
  const files = [...new Set([...shown, ...codeFiles])];
  const roots = files.map((file) => join(folder, file));
  const program = ts.createProgram(roots, { ...options, ...changes }, host);
  for (const [index, file] of files.entries()) {
    const source = program.getSourceFile(roots[index]!);
    if (!source) continue;
    const found = [
      ...program.getSyntacticDiagnostics(source),
      ...program.getSemanticDiagnostics(source),
    ];
    // The shortest message stands closest to the cause: a long one is about a whole function around it.
    const [error] = found.sort((left, right) => linesOf(left).length - linesOf(right).length);
    const general = error &&
      shown.includes(file) && { position: error.start ?? 0, text: reasonOf(error) };
    const first = mistakeIn(source, program.getTypeChecker(), error) ?? general;
    if (!first) continue;
    const { line } = source.getLineAndCharacterOfPosition(first.position);
    return { file, line: line + 1, text: first.text };
  }
  return undefined;
};

for await (const line of createInterface(process.stdin)) {
  const files = JSON.parse(line) as string[];
  // The types of Node.js take half of the time to read, and a file that is right without them does not need them.
  const problem = firstProblem(files, { types: [] }) && firstProblem(files);
  console.log(JSON.stringify(problem ?? null));
}
