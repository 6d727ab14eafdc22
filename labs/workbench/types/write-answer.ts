/**
 * Writes a schedule that the learner has played in the workbench into the text of `answers.ts`, and leaves everything
 * else in it as it is.
 */
import ts from '@typescript/typescript6';
import type { WrittenAnswer } from './protocol.ts';

const quoted = (text: string): string =>
  /^[\w .-]*$/.test(text) ? `'${text}'` : JSON.stringify(text);

const unwrapped = (node: ts.Expression): ts.Expression =>
  ts.isParenthesizedExpression(node) || ts.isAsExpression(node) || ts.isSatisfiesExpression(node)
    ? unwrapped(node.expression)
    : node;

/** Returns the value of an export, or what it returns if it is a function that does nothing else. */
const valueOf = (source: ts.SourceFile, symbol: string): ts.Expression | undefined => {
  const { initializer } =
    source.statements
      .filter(ts.isVariableStatement)
      .flatMap(({ declarationList }) => declarationList.declarations)
      .find(({ name }) => name.getText() === symbol) ?? {};
  const value = initializer && unwrapped(initializer);
  if (!value || !ts.isArrowFunction(value)) return value;
  if (!ts.isBlock(value.body)) return unwrapped(value.body);
  const [first] = value.body.statements;
  return first && ts.isReturnStatement(first) && first.expression
    ? unwrapped(first.expression)
    : undefined;
};

const isTodo = (node: ts.Expression): boolean =>
  ts.isCallExpression(node) && node.expression.getText() === 'todo';

/** A spread or a computed name could stand for any answer. */
const isPlain = (property: ts.ObjectLiteralElementLike): property is ts.PropertyAssignment =>
  ts.isPropertyAssignment(property) && !ts.isComputedPropertyName(property.name);

/**
 * Returns the text with this answer, or undefined if the text has a syntax error or the learner's own code computes the
 * answer.
 */
export const withAnswer = ({ text, place, steps }: WrittenAnswer): string | undefined => {
  const { file, symbol, task, name, names } = place;
  const value = valueOf(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true), symbol);
  const { diagnostics = [] } = ts.transpileModule(text, { reportDiagnostics: true });
  if (!value || diagnostics.length > 0) return undefined;
  const indentOf = (node: ts.Node): string =>
    /^[ \t]*/.exec(text.slice(text.lastIndexOf('\n', node.getStart()) + 1))![0];
  const replaced = (from: number, to: number, next: string): string =>
    text.slice(0, from) + next + text.slice(to);
  const listAt = (indent: string): string =>
    `[\n${steps.map((step) => `${indent}  ${quoted(step)},\n`).join('')}${indent}]`;
  const outer = indentOf(value);
  const rowOf = (key: string): string =>
    `\n${outer}  ${quoted(key)}: ${key === name ? listAt(`${outer}  `) : `todo('${task}')`},`;

  if (isTodo(value)) {
    const object = `{${names.map(rowOf).join('')}\n${outer}}`;
    const isBody = ts.isArrowFunction(value.parent);
    return replaced(value.getStart(), value.end, isBody ? `(${object})` : object);
  }
  if (!ts.isObjectLiteralExpression(value) || !value.properties.every(isPlain)) return undefined;
  const old = value.properties
    .filter(isPlain)
    .findLast((each) => (each.name as ts.StringLiteral).text === name)?.initializer;
  if (!old) return replaced(value.getStart() + 1, value.getStart() + 1, rowOf(name));
  const isWritten = ts.isArrayLiteralExpression(old) && old.elements.every(ts.isStringLiteralLike);
  return isTodo(old) || isWritten
    ? replaced(old.getStart(), old.end, listAt(indentOf(old)))
    : undefined;
};
