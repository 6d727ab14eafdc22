/** Finds a list in a learner's code that was put into another list as a whole, where its items were meant. */
import ts from '@typescript/typescript6';
import {
  mayBe,
  membersOf,
  methodOf,
  NO_DEMAND,
  NO_VALUE,
  nodesOf,
  type Mistake,
} from './syntax.ts';

/** Returns the types of a list's items, and none for any other value. */
const itemsOf = (type: ts.Type, checker: ts.TypeChecker): readonly ts.Type[] =>
  membersOf(type)
    .filter((each) => checker.isArrayLikeType(each))
    .flatMap((list) => list.getNumberIndexType() ?? [])
    .flatMap(membersOf)
    .filter((item) => !mayBe(item, NO_VALUE | NO_DEMAND));

/** Returns whether the value becomes one item of a list, as in `[value]` or `push(value)`. */
const isItem = (node: ts.Node): boolean =>
  !ts.isSpreadElement(node) &&
  (ts.isArrayLiteralExpression(node.parent) || methodOf(node.parent) === 'push');

const mistakeAt = (node: ts.Node, inner = 'a list'): Mistake => {
  const name = /^(?:new )?\w{1,24}\b/.exec(node.getText())?.[0] ?? 'it';
  const fix = isItem(node) ? `write ... before ${name}` : 'use flatMap or flat';
  return { position: node.getStart(), text: `${inner} inside a list: ${fix}` };
};

/**
 * A nested list can pass through variables and functions without declared types before the compiler objects. This
 * returns the place that nests such a list, if only one list in the file is built in that way.
 */
const originOf = (use: ts.Node, flat: ts.Type, checker: ts.TypeChecker): ts.Node | undefined => {
  const isFlat = (type: ts.Type): boolean =>
    itemsOf(type, checker).length > 0 && checker.isTypeAssignableTo(type, flat);
  const origins = nodesOf(use.getSourceFile()).filter((node) =>
    isItem(node)
      ? isFlat(checker.getTypeAtLocation(node))
      : methodOf(node) === 'map' && itemsOf(checker.getTypeAtLocation(node), checker).some(isFlat),
  );
  return new Set(origins.map(({ parent }) => parent)).size === 1 ? origins[0] : undefined;
};

/** Finds a list that does not fit its place, although one of its items would. */
export const nestedListAt = (node: ts.Node, checker: ts.TypeChecker): Mistake | undefined => {
  const expected = ts.isExpression(node) ? checker.getContextualType(node) : undefined;
  if (!expected) return undefined;
  const fits = (type: ts.Type): boolean => checker.isTypeAssignableTo(type, expected);
  const type = checker.getTypeAtLocation(node);
  if (fits(type) || !itemsOf(type, checker).some(fits)) return undefined;
  if (isItem(node) || ts.isSpreadElement(node)) return mistakeAt(node);
  if (!checker.isArrayLikeType(expected.getNonNullableType())) return undefined;
  return mistakeAt(originOf(node, expected, checker) ?? node);
};

/** Finds `[set]`, `[map]` or `[map.values()]` in a statement of which the compiler complains at `errorPosition`. */
export const nestedCollectionAt = (
  node: ts.Node,
  checker: ts.TypeChecker,
  errorPosition: number,
): Mistake | undefined => {
  if (!isItem(node) || !ts.isArrayLiteralExpression(node.parent)) return undefined;
  const { pos, end } = ts.findAncestor(node, ts.isStatement)!;
  if (node.parent.elements.length > 1 || errorPosition < pos || errorPosition > end)
    return undefined;
  const kind = /(?:Set|Map|Iterator)$/.exec(
    checker.getTypeAtLocation(node).getSymbol()?.name ?? '',
  );
  return kind ? mistakeAt(node, `a whole ${kind[0]}`) : undefined;
};
