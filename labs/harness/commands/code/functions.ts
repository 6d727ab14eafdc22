/**
 * Splits a TypeScript file into its functions, without types and comments and in one layout, so that
 * `npm run lab 07 diff` can compare the learner's functions with the solution's.
 */
import { transform } from 'esbuild';
import { format } from 'prettier';
import ts from '@typescript/typescript6';

/** A file by its name and its text. */
export interface SourceFile {
  readonly name: string;
  readonly text: string;
}

export interface Part {
  readonly file: string;
  /** The function's name, or '' for the statements outside of functions. */
  readonly name: string;
  readonly code: string;
  /** The minified code. It is meant to be equal for code with the same steps, however each step is written. */
  readonly essence: string;
}

type FunctionNode = ts.FunctionLikeDeclaration & { readonly body: ts.ConciseBody };

const isFunction = (node: ts.Node | undefined): node is FunctionNode =>
  node !== undefined && ts.isFunctionLike(node) && 'body' in node && node.body !== undefined;

interface Named {
  readonly name: string;
  readonly value: FunctionNode;
}

/** The function that a node declares: a statement, a variable, or a member of a class or an object. */
const declaredBy = (node: ts.Node): Named | undefined => {
  const isHolder =
    ts.isVariableDeclaration(node) ||
    ts.isPropertyAssignment(node) ||
    ts.isPropertyDeclaration(node);
  const value = isHolder ? node.initializer : node;
  if (!isFunction(value) || ts.isConstructorDeclaration(value)) return undefined;
  const name = isHolder ? node.name : value.name;
  return name && { name: name.getText().replace(/^#/, ''), value };
};

/** The functions that are declared in a node but not in one of its functions, and the node without them. */
const split = <Node extends ts.Node>(node: Node): readonly [readonly Named[], Node] => {
  const found: Named[] = [];
  const { transformed } = ts.transform(node, [
    (context) => (root) => {
      const visit = (child: ts.Node): ts.Node | undefined => {
        const named = declaredBy(child);
        if (named) found.push(named);
        // `return { add }` only names a function.
        const isName =
          ts.isShorthandPropertyAssignment(child) &&
          found.some(({ name }) => name === child.name.text);
        const isModule = ts.isImportDeclaration(child) || ts.isExportDeclaration(child);
        if (named || isName || isModule) return undefined;
        if (isFunction(child)) return child;
        const rest = ts.visitEachChild(child, visit, context);
        const isEmpty =
          ts.isVariableStatement(rest) && rest.declarationList.declarations.length === 0;
        return isEmpty ? undefined : rest;
      };
      return ts.visitEachChild(root, visit, context);
    },
  ]);
  return [found, transformed[0]!];
};

const isSimple = (node: ts.Statement): boolean =>
  ts.isExpressionStatement(node) ||
  ts.isReturnStatement(node) ||
  ts.isThrowStatement(node) ||
  ts.isBreakOrContinueStatement(node);

/** Turns `if (a) { b; }` into `if (a) b;`. */
const withoutBraces: ts.TransformerFactory<ts.SourceFile> = (context) => (file) => {
  const visit = (node: ts.Node): ts.Node => {
    if (ts.isBlock(node) && node.statements.length === 1 && isSimple(node.statements[0]!)) {
      const isOfStep = ts.isIfStatement(node.parent) || ts.isIterationStatement(node.parent, false);
      if (isOfStep) return visit(node.statements[0]!);
    }
    return ts.visitEachChild(node, visit, context);
  };
  return ts.visitEachChild(file, visit, context);
};

const printer = ts.createPrinter({ removeComments: true });

/** Prints a function as its parameters and its body, so that arrows, methods and declarations look alike. */
const asArrow = (value: FunctionNode, source: ts.SourceFile): string => {
  const print = (node: ts.Node): string => printer.printNode(ts.EmitHint.Unspecified, node, source);
  const { body } = value;
  const [only] = ts.isBlock(body) && body.statements.length === 1 ? body.statements : [];
  const result = only && ts.isReturnStatement(only) ? only.expression : undefined;
  const steps = result ? `(${print(result)})` : print(body);
  const isAsync = value.modifiers?.some(({ kind }) => kind === ts.SyntaxKind.AsyncKeyword);
  const parameters = `(${value.parameters.map(print).join(', ')})`;
  const lead = isAsync === true ? 'async ' : '';
  return 'asteriskToken' in value && value.asteriskToken
    ? `(${lead}function* ${parameters} ${print(body)})`
    : `${lead}${parameters} => ${steps}`;
};

/** Removes the `#` of private fields, because a method that uses them does not parse outside of its class. */
const withoutPrivate = (code: string): string => code.replaceAll('this.#', 'this.');

const partOf = async (file: string, name: string, code: string): Promise<Part> => {
  const isWhole = name === '';
  const { code: essence } = await transform(isWhole ? code : `x = ${withoutPrivate(code)}`, {
    minifySyntax: true,
    minifyWhitespace: true,
  }).catch(() => ({ code }));
  return { file, name, code, essence };
};

/** Splits one file into its functions and the remaining statements. */
export const partsOf = async ({ name: file, text }: SourceFile): Promise<readonly Part[]> => {
  const { ESNext: target } = ts.ScriptTarget;
  const { outputText } = ts.transpileModule(text, {
    compilerOptions: { target, module: ts.ModuleKind.ESNext, removeComments: true },
    transformers: { before: [withoutBraces] },
  });
  const source = ts.createSourceFile('code.js', outputText, target, true);
  const [functions, rest] = split(source);
  const codes = functions.flatMap(({ name, value }) => {
    // A factory such as `create` contains functions of its own.
    const [inner, outer] = split(value);
    return [...inner, { name, value: outer }].map(
      (each) => [each.name, asArrow(each.value, source)] as const,
    );
  });
  return Promise.all(
    [...codes, ['', printer.printFile(rest)] as const].map(([name, code]) =>
      partOf(file, name, code),
    ),
  );
};

/** The lines of a part, formatted for that width. */
export const linesOf = async ({ code }: Part, widthMax: number): Promise<readonly string[]> => {
  const options = { parser: 'babel', singleQuote: true, objectWrap: 'collapse' } as const;
  const text = await format(code, { ...options, printWidth: widthMax }).catch(() => code);
  return text.trimEnd().replace(/;$/, '').split('\n');
};
