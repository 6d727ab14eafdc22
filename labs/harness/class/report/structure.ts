/**
 * Extracts the structure of a program for the teacher's report on copying: its pieces (functions and statements)
 * without names, comments, layout and types.
 *
 * Two pieces with the same structure have the same fingerprint, also in another order or in another file. Any edit
 * changes that fingerprint, but it changes only a few of the piece's n-grams: its short sequences of syntax.
 */
import { createHash } from 'node:crypto';
import ts from '@typescript/typescript6';

/** A function or a statement. */
export interface Piece {
  /** How many parts of the syntax were compared: about ten a line. */
  readonly size: number;
  readonly fingerprint: string;
  /** The n-gram that ends at each part, except for the parts of inner pieces. */
  readonly grams: readonly string[];
  /** The pieces inside this one. */
  readonly inner: readonly Piece[];
}

/** The length of an n-gram in parts. An edit changes about this many n-grams. */
export const GRAM_LENGTH = 5;

/** Whether a node is ignored: types, which a compiler removes, and imports, which an editor writes. */
const isLeftOut = (node: ts.Node): boolean =>
  ts.isTypeNode(node) ||
  ts.isTypeParameterDeclaration(node) ||
  ts.isInterfaceDeclaration(node) ||
  ts.isTypeAliasDeclaration(node) ||
  ts.isModifier(node) ||
  ts.isImportDeclaration(node);

type Wrapper = ts.Node & { readonly expression: ts.Expression };

/** Only the content of these nodes counts. */
const isWrapper = (node: ts.Node): node is Wrapper =>
  ts.isParenthesizedExpression(node) ||
  ts.isAsExpression(node) ||
  ts.isSatisfiesExpression(node) ||
  ts.isNonNullExpression(node);

/** Whether an identifier names a property. Such a name stays when a variable is renamed. */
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

/** Whether a node is a shorthand such as `{ clock }`, which names both a property and a variable. */
const isShort = (node: ts.Node): node is Short =>
  ts.isShorthandPropertyAssignment(node) ||
  (ts.isBindingElement(node) &&
    ts.isObjectBindingPattern(node.parent) &&
    !node.propertyName &&
    !node.dotDotDotToken);

/** Kinds of nodes that count as another kind. */
const SAME_KIND: ReadonlyMap<ts.SyntaxKind, ts.SyntaxKind> = new Map([
  [ts.SyntaxKind.ShorthandPropertyAssignment, ts.SyntaxKind.PropertyAssignment],
  [ts.SyntaxKind.GreaterThanToken, ts.SyntaxKind.LessThanToken],
  [ts.SyntaxKind.GreaterThanEqualsToken, ts.SyntaxKind.LessThanEqualsToken],
]);

const kindOf = ({ kind }: ts.Node): ts.SyntaxKind => SAME_KIND.get(kind) ?? kind;

const contentOf = (node: ts.Node): ts.Node => (isWrapper(node) ? contentOf(node.expression) : node);

/** Whether a comparison is read from right to left, so that `b > a` equals `a < b`, and `a === 0` equals `0 === a`. */
const isMirrored = ({ left, operatorToken, right }: ts.BinaryExpression): boolean => {
  const operator = operatorToken.getText();
  if (operator === '>' || operator === '>=') return true;
  return (
    ['===', '!==', '==', '!='].includes(operator) && contentOf(left).kind > contentOf(right).kind
  );
};

const isPiece = (node: ts.Node): boolean =>
  ts.isFunctionLike(node) || (ts.isStatement(node) && !ts.isBlock(node));

const childrenOf = (node: ts.Node): readonly ts.Node[] => {
  const children: ts.Node[] = [];
  node.forEachChild((child) => {
    children.push(child);
  });
  return ts.isBinaryExpression(node) && isMirrored(node) ? children.toReversed() : children;
};

/** A name, or the kind of a node with the text of a literal. */
type Part = string | { readonly name: string };

/** The parts of these nodes and of all nodes inside them. */
const partsOf = (
  nodes: readonly ts.Node[],
  skips?: (node: ts.Node) => boolean,
): readonly Part[] => {
  const parts: Part[] = [];
  const visit = (node: ts.Node): void => {
    if (isLeftOut(node) || skips?.(node)) return;
    if (ts.isIdentifier(node) || ts.isPrivateIdentifier(node)) {
      parts.push({ name: isProperty(node) ? `.${node.text}` : node.text });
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
    if (isShort(node)) parts.push({ name: `.${node.name.text}` });
    childrenOf(node).forEach(visit);
  };
  nodes.forEach(visit);
  return parts;
};

/** The parts as a text in which each name is replaced by a number, in the order of first use. */
const textOf = (parts: readonly Part[]): string => {
  const numbers = new Map<string, number>();
  const numberOf = (name: string): number => numbers.getOrInsert(name, numbers.size);
  return JSON.stringify(
    parts.map((part) => (typeof part === 'string' ? part : numberOf(part.name))),
  );
};

/** No n-gram crosses the border of a statement, so braces and the order of statements change none. */
const gramsOf = (piece: ts.Node): readonly string[] => {
  // The body of `() => x` stands alone, like that of `() => { return x; }`.
  const sections = ts.isArrowFunction(piece)
    ? [piece.parameters, [piece.body]]
    : [childrenOf(piece)];
  return sections.flatMap((nodes) => {
    const parts = partsOf(nodes, (node) => isPiece(node) || ts.isBlock(node));
    return parts.map((_, last) =>
      textOf(parts.slice(Math.max(0, last + 1 - GRAM_LENGTH), last + 1)),
    );
  });
};

const piecesIn = (node: ts.Node): readonly Piece[] => {
  const pieces: Piece[] = [];
  node.forEachChild((child) => {
    if (isLeftOut(child)) return;
    const inner = piecesIn(child);
    if (!isPiece(child)) {
      pieces.push(...inner);
      return;
    }
    const parts = partsOf(childrenOf(child));
    const fingerprint = createHash('sha256').update(textOf(parts)).digest('hex');
    pieces.push({ size: parts.length, fingerprint, grams: gramsOf(child), inner });
  });
  return pieces;
};

/** The outermost pieces of a text. If the text has errors, the parser leaves out the parts that it cannot read. */
export const piecesOf = (text: string): readonly Piece[] =>
  piecesIn(ts.createSourceFile('', text, ts.ScriptTarget.Latest, true));
