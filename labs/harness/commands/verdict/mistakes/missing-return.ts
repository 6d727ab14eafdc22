/** Finds a function in a learner's code that computes its result and does not return it. */
import ts from '@typescript/typescript6';
import { mayBe, methodOf, NO_DEMAND, NO_VALUE, type Mistake } from './syntax.ts';

type WithBlock = ts.FunctionLikeDeclaration & { readonly body: ts.Block };

/** These methods of a list use what their callback returns, though their types accept a callback that returns nothing. */
const USES_CALLBACK = /^(?:map|flatMap|filter|some|every|find\w*|reduce|sort|toSorted|from)$/;

/** Returns the type of the value that a statement computes and does not use. */
const droppedTypeOf = (node: ts.Node | undefined, checker: ts.TypeChecker): ts.Type | undefined =>
  node && ts.isExpressionStatement(node) ? checker.getTypeAtLocation(node.expression) : undefined;

/** Returns whether this is an ordinary function that can reach its closing brace. */
const canReachItsEnd = (node: ts.Node, checker: ts.TypeChecker): node is WithBlock => {
  if (!ts.isFunctionLike(node) || (node.flags & ts.NodeFlags.HasImplicitReturn) === 0) return false;
  const { body, asteriskToken } = node as WithBlock;
  const isAsync = (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Async) !== 0;
  if (asteriskToken || isAsync || ts.isConstructorDeclaration(node) || !ts.isBlock(body))
    return false;
  // The flag does not know whether a switch has all cases, or that `todo` throws.
  const last = body.statements.at(-1);
  if (last && ts.isSwitchStatement(last)) return false;
  const dropped = droppedTypeOf(last, checker);
  return !dropped || !mayBe(dropped, ts.TypeFlags.Never);
};

/** Returns the result type that a function declares, or that the surrounding code expects, or else that it has. */
const resultTypeOf = (node: WithBlock, checker: ts.TypeChecker): ts.Type | undefined => {
  if (node.type) return checker.getTypeFromTypeNode(node.type);
  let expected = ts.isExpression(node) ? checker.getContextualType(node) : undefined;
  if (node.name && ts.isObjectLiteralExpression(node.parent)) {
    const method = checker.getContextualType(node.parent)?.getProperty(node.name.getText());
    expected = method && checker.getTypeOfSymbol(method);
  }
  return (
    expected?.getCallSignatures()[0] ?? checker.getSignatureFromDeclaration(node)
  )?.getReturnType();
};

const lacksReturn = (node: WithBlock, checker: ts.TypeChecker): boolean => {
  const neverReturns = (node.flags & ts.NodeFlags.HasExplicitReturn) === 0;
  if (USES_CALLBACK.test(methodOf(node.parent))) {
    const isForEffect = ts.isExpressionStatement(node.parent.parent);
    return neverReturns && (!isForEffect || methodOf(node.parent) === 'sort');
  }
  const result = resultTypeOf(node, checker);
  if (!result || mayBe(result, NO_DEMAND) || (result.flags & NO_VALUE) !== 0) return false;
  if (neverReturns || !mayBe(result, ts.TypeFlags.Undefined)) return true;
  // `undefined` is a valid result here, so the end is wrong only if it drops a value of the result type.
  const dropped = droppedTypeOf(node.body.statements.at(-1), checker);
  if (!dropped || (dropped.flags & NO_VALUE) !== 0) return false;
  return checker.isTypeAssignableTo(dropped, checker.getBaseTypeOfLiteralType(result));
};

/** If this call uses the result of a function that returns nothing, returns that function. */
const voidFunctionUsedBy = (call: ts.Node, checker: ts.TypeChecker): ts.Node | undefined => {
  const isUsed = [
    ts.isVariableDeclaration,
    ts.isPropertyAccessExpression,
    ts.isPropertyAssignment,
    ts.isCallExpression,
    ts.isArrayLiteralExpression,
    ts.isSpreadElement,
    ts.isForOfStatement,
    ts.isIfStatement,
    ts.isPrefixUnaryExpression,
    ts.isTemplateSpan,
  ].some((is) => is(call.parent));
  if (!ts.isCallExpression(call) || !isUsed) return undefined;
  if (!mayBe(checker.getTypeAtLocation(call), ts.TypeFlags.Void)) return undefined;
  const called = checker.getResolvedSignature(call)?.declaration;
  return called?.getSourceFile() === call.getSourceFile() && !called.type ? called : undefined;
};

export const missingReturnAt = (node: ts.Node, checker: ts.TypeChecker): Mistake | undefined => {
  const used = voidFunctionUsedBy(node, checker);
  const found = used ?? node;
  if (!canReachItsEnd(found, checker) || !(used || lacksReturn(found, checker))) return undefined;
  const method = methodOf(found.parent);
  const name = ts.getNameOfDeclaration(found)?.getText() ?? 'the function';
  const last = found.body.statements.at(-1);
  return {
    position: last && ts.isExpressionStatement(last) ? last.getStart() : found.body.end,
    text: `missing return: ${method ? `the callback of ${method}` : name} ends here without one`,
  };
};

/** Finds a statement such as `if (isWrong) 'refused';`, which does nothing. */
export const unusedValueAt = (node: ts.Node): Mistake | undefined => {
  if (!ts.isExpressionStatement(node) || !ts.findAncestor(node, ts.isFunctionLike))
    return undefined;
  const isValue = [
    ts.isLiteralExpression,
    ts.isTemplateExpression,
    ts.isArrayLiteralExpression,
    ts.isIdentifier,
    ts.isPropertyAccessExpression,
    (value: ts.Node) => ['true', 'false'].includes(value.getText()),
  ].some((is) => is(node.expression));
  if (!isValue || node.getText().includes('use strict')) return undefined;
  return { position: node.getStart(), text: 'missing return: the value on this line is not used' };
};
