/**
 * Lists the small changes that mutation testing makes to a correct program. The rules for them are also called mutation
 * operators.
 *
 *   drop       leaves out a statement of one line
 *   swap       exchanges two such statements, if one of them stores, because a crash can come between them
 *   compare    replaces a comparison with a similar one, or with its opposite
 *   half       keeps only one side of `&&` or `||`
 */
import ts from '@typescript/typescript6';

/** One change of a source text. */
export interface Change {
  readonly kind: 'drop' | 'swap' | 'compare' | 'half';
  /** The line on which the change begins, counted from 1. */
  readonly line: number;
  /** The code that is replaced. */
  readonly from: string;
  /** The code in its place, which is empty for `drop`. */
  readonly to: string;
  /** The whole text after the change. */
  readonly text: string;
}

const OTHER_COMPARISONS: { readonly [operator: string]: readonly string[] } = {
  '<': ['<=', '>'],
  '<=': ['<', '>='],
  '>': ['>=', '<'],
  '>=': ['>', '<='],
  '===': ['!=='],
  '!==': ['==='],
  '==': ['!='],
  '!=': ['=='],
};

/** Matches a call of `host.store`, and the usual names of a helper that makes this call. */
const STORES = /store|save|persist/i;

const isOneLine = (node: ts.Node): boolean => !node.getText().includes('\n');

/** Whether a statement may be dropped or moved. A declaration may not, because later code needs its name. */
const isMovable = (statement: ts.Statement): boolean =>
  isOneLine(statement) &&
  (ts.isExpressionStatement(statement) ||
    (ts.isIfStatement(statement) && !statement.elseStatement) ||
    ts.isIterationStatement(statement, false));

/** Lists all changes of a TypeScript text, in the order of their lines. Each one leaves the syntax valid. */
export const changesOf = (text: string): readonly Change[] => {
  const source = ts.createSourceFile('', text, ts.ScriptTarget.Latest, true);
  const changes: Change[] = [];
  const add = (kind: Change['kind'], node: ts.Node, to: string, end = node.end): void => {
    const start = node.getStart();
    changes.push({
      kind,
      line: source.getLineAndCharacterOfPosition(start).line + 1,
      from: text.slice(start, end),
      to,
      text: text.slice(0, start) + to + text.slice(end),
    });
  };

  const changeStatements = (statements: readonly ts.Statement[]): void => {
    for (const [index, statement] of statements.entries()) {
      if (!isMovable(statement)) continue;
      add('drop', statement, '');
      const next = statements[index + 1];
      if (!next || !isMovable(next)) continue;
      const [first, second] = [statement.getText(), next.getText()];
      if (!STORES.test(first) && !STORES.test(second)) continue;
      add('swap', statement, second + text.slice(statement.end, next.getStart()) + first, next.end);
    }
  };

  const changeOperation = (node: ts.BinaryExpression): void => {
    const operator = node.operatorToken.getText();
    const [left, right] = [node.left.getText(), node.right.getText()];
    for (const other of OTHER_COMPARISONS[operator] ?? []) {
      add('compare', node, `${left} ${other} ${right}`);
    }
    if ((operator === '&&' || operator === '||') && isOneLine(node)) {
      for (const side of [left, right]) add('half', node, side);
    }
  };

  const visit = (node: ts.Node): void => {
    if (ts.isBlock(node) || ts.isCaseOrDefaultClause(node)) changeStatements(node.statements);
    if (ts.isBinaryExpression(node)) changeOperation(node);
    node.forEachChild(visit);
  };
  visit(source);
  return changes.toSorted((left, right) => left.line - right.line);
};
