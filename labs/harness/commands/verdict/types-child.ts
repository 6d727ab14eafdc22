/**
 * The child process that type-checks a learner's code while it is graded. Its arguments are the learner's folder and
 * the code files in it. Each line of its input is a JSON list of files. It answers with one line of JSON: the most
 * helpful type error for these files, or null. See types.ts.
 */
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import ts from '@typescript/typescript6';
import { readOptions } from './compiler-options.ts';
import { clearestOf, reasonOf } from './mistakes/diagnostics.ts';
import { mistakeIn } from './mistakes/mistakes.ts';
import type { TypeProblem } from './types.ts';

const [folder = '', ...codeFiles] = process.argv.slice(2);
const options = readOptions();

/** Makes a compiler host that parses each file once, even if a second request needs it. */
const createHost = (): ts.CompilerHost => {
  const host = ts.createCompilerHost(options);
  const { getSourceFile } = host;
  const parsed = new Map<string, ts.SourceFile | undefined>();
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseForTypeErrors;
  host.getSourceFile = (path, ...rest) => {
    if (!parsed.has(path)) parsed.set(path, getSourceFile(path, ...rest));
    return parsed.get(path);
  };
  return host;
};
const host = createHost();

/**
 * Finds the first problem, beginning with the `shown` files. The other files are searched only for common mistakes,
 * because these often make a different file fail.
 */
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
    const error = clearestOf(found);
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
