/** Finds the imports of a source file in all their forms, and resolves each to a file of the kit or to a module. */
import { createRequire, isBuiltin } from 'node:module';
import { join, posix, relative } from 'node:path';
import ts from '@typescript/typescript6';
import { ROOT } from '#start/built.mjs';
import { CLONE_FILES } from '#test/support/clone-files.ts';

export interface Import {
  readonly file: string;
  readonly line: number;
  /**
   * The kind of `target`. With `kit` it is a path from the root. With `outside` it is a module of Node.js or npm, or
   * `computed`. With `nowhere` it is the name as it was spelled.
   */
  readonly place: 'kit' | 'outside' | 'nowhere';
  readonly target: string;
  /** The imported export: `type` for `import type`, and `*` for the whole module. */
  readonly name: string;
}

type Found = readonly [path: ts.Node | undefined, names: readonly string[]];
const WHOLE = ['*'];

const namesIn = (list: ts.NamedImportBindings | ts.NamedExportBindings | undefined) =>
  list && 'elements' in list && list.elements.length > 0
    ? list.elements.map(({ propertyName, name }) => (propertyName ?? name).text)
    : WHOLE;

/** Whether the callee is `import`, `require`, `createRequire(url)` or `process.getBuiltinModule`. */
const isLoader = (callee: ts.Expression): boolean =>
  callee.kind === ts.SyntaxKind.ImportKeyword ||
  (ts.isIdentifier(callee) && callee.text === 'require') ||
  (ts.isCallExpression(callee) && (callee.expression as ts.Identifier).text === 'createRequire') ||
  (ts.isPropertyAccessExpression(callee) && callee.name.text === 'getBuiltinModule');

/** What a node of the syntax tree imports, if it imports anything. */
const importAt = (node: ts.Node): Found | undefined => {
  if (ts.isImportDeclaration(node)) {
    const clause = node.importClause;
    if (clause?.phaseModifier === ts.SyntaxKind.TypeKeyword)
      return [node.moduleSpecifier, ['type']];
    // The default export of a module of Node.js is the whole module.
    return [node.moduleSpecifier, clause?.name ? WHOLE : namesIn(clause?.namedBindings)];
  }
  if (ts.isExportDeclaration(node) && node.moduleSpecifier)
    return [node.moduleSpecifier, node.isTypeOnly ? ['type'] : namesIn(node.exportClause)];
  if (ts.isImportTypeNode(node)) return [(node.argument as ts.LiteralTypeNode).literal, ['type']];
  if (ts.isJSDocImportTag(node)) return [node.moduleSpecifier, ['type']];
  if (ts.isExternalModuleReference(node)) return [node.expression, WHOLE];
  if (ts.isCallExpression(node) && isLoader(node.expression)) return [node.arguments[0], WHOLE];
  return undefined;
};

const FILES = new Set(CLONE_FILES);
const { resolve } = createRequire(join(ROOT, 'package.json'));
const paths = new Map<string, string>();

/** Where a name of `imports` or `exports` in package.json leads. Thousands of files ask for the same names. */
const pathNamed = (name: string): string | undefined => {
  try {
    if (!paths.has(name)) paths.set(name, relative(ROOT, resolve(name)).replaceAll('\\', '/'));
    return paths.get(name);
  } catch {
    return undefined;
  }
};

/** Where a relative path or a name leads. */
const pathOf = (file: string, spelled: string): string | undefined => {
  // The library's names lead to `dist/`, which exists only in the package.
  if (!spelled.startsWith('.'))
    return pathNamed(spelled.replace(/^murmuration-kit\/(\w+)$/, '#reference/library/$1.ts'));
  const path = posix.join(file, '..', spelled);
  return [path, path.replace(/\.js$/, '.ts')].find((each) => FILES.has(each));
};

/** What is not the name of a package: a path, a name of the kit, a URL, or a way out of a package. */
const NO_PACKAGE = /^[#./]|^murmuration-kit\/|:|\.\./;

const resolved = (file: string, spelled: string): Pick<Import, 'place' | 'target'> => {
  if (isBuiltin(spelled))
    return { place: 'outside', target: spelled.replace(/^(node:)?/, 'node:') };
  if (!NO_PACKAGE.test(spelled)) return { place: 'outside', target: spelled };
  const target = pathOf(file, spelled);
  return target !== undefined && FILES.has(target)
    ? { place: 'kit', target }
    : { place: 'nowhere', target: spelled };
};

/** One import for each imported name. `file` begins at the root, and need not exist. */
export const importsIn = (file: string, text: string): readonly Import[] => {
  // Only JavaScript has its types in comments.
  const { ParseAll, ParseNone } = ts.JSDocParsingMode;
  const source = ts.createSourceFile(file, text, {
    languageVersion: ts.ScriptTarget.Latest,
    jsDocParsingMode: file.endsWith('js') ? ParseAll : ParseNone,
  });
  const imports: Import[] = [];
  const visit = (node: ts.Node & { readonly jsDoc?: readonly ts.Node[] }): void => {
    const [path, names] = importAt(node) ?? [];
    if (path && names) {
      const line = source.getLineAndCharacterOfPosition(path.end).line + 1;
      const to = resolved(file, ts.isStringLiteralLike(path) ? path.text : 'computed');
      imports.push(...names.map((name) => ({ file, line, ...to, name })));
    }
    node.jsDoc?.forEach(visit);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return imports;
};
