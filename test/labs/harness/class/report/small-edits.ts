/** The small edits with which somebody might disguise a copy. The edited program need not be correct. */
import ts from '@typescript/typescript6';

/** Returns a whole number from 0 to `count - 1`. */
export type Draw = (count: number) => number;

/** Returns the new text of a node, or undefined if the edit does not apply to it. */
type Edit = (node: ts.Node) => string | undefined;

const FLIPPED: Readonly<Record<string, string>> = {
  '<': '>',
  '>': '<',
  '<=': '>=',
  '>=': '<=',
  '===': '===',
  '!==': '!==',
};

const textsOf = (nodes: readonly ts.Node[]): readonly string[] =>
  nodes.map((node) => node.getText());

export const EDITS: Readonly<Record<string, Edit>> = {
  argument: (node) =>
    ts.isCallExpression(node)
      ? `${node.expression.getText()}(${[...textsOf(node.arguments), 'false'].join(', ')})`
      : undefined,
  statement: (node) =>
    ts.isStatement(node) && ts.isBlock(node.parent)
      ? `console.log('here'); ${node.getText()}`
      : undefined,
  variable: (node) =>
    ts.isReturnStatement(node) && node.expression
      ? `{ const outcome = ${node.expression.getText()}; return outcome; }`
      : undefined,
  comparison: (node) => {
    if (!ts.isBinaryExpression(node)) return undefined;
    const operator = FLIPPED[node.operatorToken.getText()];
    return operator && `${node.right.getText()} ${operator} ${node.left.getText()}`;
  },
  let: (node) =>
    ts.isVariableDeclarationList(node) ? node.getText().replace(/^const/, 'let') : undefined,
  braces: (node) => {
    if (ts.isSourceFile(node) || ts.isBlock(node)) return undefined;
    const { parent } = node;
    if (ts.isArrowFunction(parent) && parent.body === node) return `{ return ${node.getText()}; }`;
    return ts.isStatement(node) && ts.isIfStatement(parent) ? `{ ${node.getText()} }` : undefined;
  },
  literal: (node) => {
    if (ts.isNumericLiteral(node)) return String(Number(node.text) + 1);
    return ts.isStringLiteral(node) ? JSON.stringify(`${node.text}!`) : undefined;
  },
  order: (node) => {
    if (!(ts.isBlock(node) || ts.isSourceFile(node)) || node.statements.length < 2)
      return undefined;
    const text = textsOf(node.statements).toReversed().join('\n');
    return ts.isBlock(node) ? `{ ${text} }` : text;
  },
};

const parse = (text: string): ts.SourceFile =>
  ts.createSourceFile('', text, ts.ScriptTarget.Latest, true);

const nodesOf = (text: string): readonly ts.Node[] => {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) || ts.isTypeNode(node)) return;
    nodes.push(node);
    node.forEachChild(visit);
  };
  visit(parse(text));
  return nodes;
};

const replaced = (text: string, node: ts.Node, by: string): string =>
  text.slice(0, node.getStart()) + by + text.slice(node.end);

/** The files of a program after one edit at a random place. They stay the same if the edit applies nowhere. */
export const edited = (files: readonly string[], edit: Edit, draw: Draw): readonly string[] => {
  const places = files.flatMap((text, file) =>
    nodesOf(text)
      .filter((node) => edit(node) !== undefined)
      .map((node) => ({ text, file, node })),
  );
  if (places.length === 0) return files;
  const { text, file, node } = places[draw(places.length)]!;
  return files.with(file, replaced(text, node, edit(node)!));
};

/** The text with other names, another layout and no comments. */
export const renamed = (text: string): string => {
  const changed = nodesOf(text)
    .filter(ts.isIdentifier)
    .reduceRight((rest, node) => replaced(rest, node, `my_${node.text}`), text);
  return ts.createPrinter({ removeComments: true }).printFile(parse(changed));
};
