/** One program of the TypeScript compiler for all that is checked about the library: its source, and code that uses it. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import ts from '@typescript/typescript6';
import { ROOT } from '#start/built.mjs';
import { examples } from './examples.ts';

const { exports } = JSON.parse(readFileSync(path.join(ROOT, 'package.json'), 'utf8')) as {
  readonly exports: { readonly [path: string]: { readonly types?: string } | string };
};

/** The paths of the library: `clocks` for `murmuration-kit/clocks`. */
export const LIBRARY: readonly string[] = Object.entries(exports)
  .filter(([, target]) => typeof target === 'object' && target.types?.includes('/library/'))
  .map(([name]) => name.slice(2));

/** The absolute path of a file, with forward slashes as the compiler writes it, also on Windows. */
const placeOf = (file: string): string => path.join(ROOT, file).replaceAll('\\', '/');
const sourceOf = (name: string): string => placeOf(`reference/library/${name}.ts`);
const exampleOf = (name: string): string => placeOf(`test/reference/library/example-${name}.mts`);

/** The examples as files in memory, at paths from which their imports are found. */
const exampleFiles = new Map(examples.map(({ name, code }) => [exampleOf(name), code]));

/** What users may have set, in a clone: `murmuration-kit/clocks` is `reference/library/clocks.ts`. */
const options: ts.CompilerOptions = {
  strict: true,
  noUncheckedIndexedAccess: true,
  exactOptionalPropertyTypes: true,
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.NodeNext,
  types: ['node'],
  noEmit: true,
  allowImportingTsExtensions: true,
  skipLibCheck: true,
  // Without this option, a union is printed in the order in which its members were met.
  stableTypeOrdering: true,
  paths: { 'murmuration-kit/*': [sourceOf('*')] },
};

const host = ts.createCompilerHost(options);
const onDisk = { fileExists: host.fileExists, readFile: host.readFile };
host.getCurrentDirectory = () => ROOT;
host.fileExists = (file) => exampleFiles.has(file) || onDisk.fileExists(file);
host.readFile = (file) => exampleFiles.get(file) ?? onDisk.readFile(file);

const program = ts.createProgram([...LIBRARY.map(sourceOf), ...exampleFiles.keys()], options, host);

export const checker: ts.TypeChecker = program.getTypeChecker();

/** What is wrong with an example, as the compiler says it; empty if nothing is. */
export const complaintsAbout = (name: string): readonly string[] => {
  const file = program.getSourceFile(exampleOf(name));
  const found = [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)];
  return found.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'));
};

/** The optional fields of a type that refuse `undefined`, such as a variable of the environment that is not set. */
export const withoutUndefined = (symbol: ts.Symbol): readonly string[] =>
  checker
    .getPropertiesOfType(checker.getDeclaredTypeOfSymbol(symbol))
    .filter(({ flags, valueDeclaration }) => {
      const declared = (valueDeclaration as ts.PropertySignature | undefined)?.type;
      if ((flags & ts.SymbolFlags.Optional) === 0 || !declared) return false;
      const type = checker.getTypeFromTypeNode(declared);
      return !checker.isTypeAssignableTo(checker.getUndefinedType(), type);
    })
    .map(({ name }) => name);

/** What a path exports, by name. Aliases are followed to what they name. */
export const exportsOf = (name: string): ReadonlyMap<string, ts.Symbol> => {
  const file = program.getSourceFile(sourceOf(name));
  const module = file && checker.getSymbolAtLocation(file);
  if (!module) throw new Error(`reference/library/${name}.ts is no module`);
  const isAlias = ({ flags }: ts.Symbol): boolean => (flags & ts.SymbolFlags.Alias) !== 0;
  return new Map(
    checker
      .getExportsOfModule(module)
      .map((each) => [each.name, isAlias(each) ? checker.getAliasedSymbol(each) : each]),
  );
};
