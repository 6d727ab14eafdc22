/**
 * The structure of a program: its functions and statements without names, comments, layout and types.
 *
 * Two pieces with the same structure have the same fingerprint, also in another order or in another file.
 */
import { createHash } from 'node:crypto';
import ts from 'typescript';

/** A function or a statement. */
export interface Piece {
  /** How many parts of the syntax were compared: about ten a line. */
  readonly size: number;
  readonly fingerprint: string;
  /** The pieces inside this one. */
  readonly inner: readonly Piece[];
}

/** Types, which a compiler removes, and imports, which an editor writes. */
const isLeftOut = (node: ts.Node): boolean =>
  ts.isTypeNode(node) ||
  ts.isTypeParameterDeclaration(node) ||
  ts.isInterfaceDeclaration(node) ||
  ts.isTypeAliasDeclaration(node) ||
  ts.isModifier(node) ||
  ts.isImportDeclaration(node);

/** Only the content of these nodes counts. */
const isWrapper = (node: ts.Node): boolean =>
  ts.isParenthesizedExpression(node) ||
  ts.isAsExpression(node) ||
  ts.isSatisfiesExpression(node) ||
  ts.isNonNullExpression(node);

/** A name of something inside an object, which stays when a variable is renamed. */
const isProperty = (node: ts.Node): boolean => {
  const { parent } = node;
  return (
    ((ts.isPropertyAccessExpression(parent) || ts.isObjectLiteralElementLike(parent)) &&
      !ts.isShorthandPropertyAssignment(parent) &&
      parent.name === node) ||
    (ts.isBindingElement(parent) && parent.propertyName === node)
  );
};

type Short = ts.Node & { readonly name: ts.Identifier };

/** `{ clock }`: the name of a property and of a variable in one. */
const isShort = (node: ts.Node): node is Short =>
  ts.isShorthandPropertyAssignment(node) ||
  (ts.isBindingElement(node) &&
    ts.isObjectBindingPattern(node.parent) &&
    !node.propertyName &&
    !node.dotDotDotToken);

const kindOf = (node: ts.Node): ts.SyntaxKind =>
  ts.isShorthandPropertyAssignment(node) ? ts.SyntaxKind.PropertyAssignment : node.kind;

/** Kinds of nodes, texts of literals, and a number for each name, by its first use. */
const partsOf = (whole: ts.Node): readonly string[] => {
  const parts: string[] = [];
  const numbers = new Map<string, number>();
  const name = (text: string): void => {
    if (!numbers.has(text)) numbers.set(text, numbers.size);
    parts.push(`name ${numbers.get(text)}`);
  };
  const visit = (node: ts.Node): void => {
    if (isLeftOut(node)) return;
    if (ts.isIdentifier(node) || ts.isPrivateIdentifier(node)) {
      name(isProperty(node) ? `.${node.text}` : node.text);
      return;
    }
    if (!isWrapper(node)) {
      const hasText =
        ts.isLiteralExpression(node) ||
        ts.isTemplateHead(node) ||
        ts.isTemplateMiddleOrTemplateTail(node);
      parts.push(hasText ? `${node.kind} ${node.text}` : `${kindOf(node)}`);
    }
    // `{ clock }` means `{ clock: clock }`, which an editor makes of it when it renames the variable.
    if (isShort(node)) name(`.${node.name.text}`);
    node.forEachChild(visit);
  };
  whole.forEachChild(visit);
  return parts;
};

const isPiece = (node: ts.Node): boolean =>
  ts.isFunctionLike(node) || (ts.isStatement(node) && !ts.isBlock(node));

const piecesIn = (node: ts.Node): readonly Piece[] => {
  const pieces: Piece[] = [];
  node.forEachChild((child) => {
    if (isLeftOut(child)) return;
    const inner = piecesIn(child);
    if (!isPiece(child)) {
      pieces.push(...inner);
      return;
    }
    const parts = partsOf(child);
    const fingerprint = createHash('sha256').update(JSON.stringify(parts)).digest('hex');
    pieces.push({ size: parts.length, fingerprint, inner });
  });
  return pieces;
};

/** The outermost pieces of a text. If the text has errors, the parser leaves out the parts that it cannot read. */
export const piecesOf = (text: string): readonly Piece[] =>
  piecesIn(ts.createSourceFile('', text, ts.ScriptTarget.Latest, true));
