/**
 * Helpers for the TypeScript compiler's syntax tree and types, shared by the searches for common mistakes in this
 * folder.
 */
import ts from '@typescript/typescript6';

export interface Mistake {
  /** The offset in the file's text. */
  readonly position: number;
  readonly text: string;
}

export const NO_VALUE = ts.TypeFlags.Void | ts.TypeFlags.Undefined | ts.TypeFlags.Never;
export const NO_DEMAND = ts.TypeFlags.Void | ts.TypeFlags.Any | ts.TypeFlags.Unknown;

export const membersOf = (type: ts.Type): readonly ts.Type[] =>
  type.isUnion() ? type.types : [type];

export const mayBe = (type: ts.Type, flags: number): boolean =>
  membersOf(type).some((member) => (member.flags & flags) !== 0);

/** Returns `map` for the call `list.map(...)`. */
export const methodOf = (node: ts.Node): string =>
  ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression)
    ? node.expression.name.text
    : '';

/** Returns all nodes, each after its children, so that the innermost mistake is found first. */
export const nodesOf = (source: ts.SourceFile): readonly ts.Node[] => {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    node.forEachChild(visit);
    nodes.push(node);
  };
  source.forEachChild(visit);
  return nodes;
};
