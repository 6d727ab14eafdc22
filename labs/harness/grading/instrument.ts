/**
 * Instruments a bundle: inserts the calls of the step counter (`checks/step-counter.ts`) into the code under test.
 *
 *   while (busy) { work(); }
 *
 * becomes, with shorter names,
 *
 *   {let entry = counter.used(), n = 0; while (busy) {counter.iterate(entry, ++n); work(); }}
 *
 * No line break is inserted, so the bundler's source map needs only a corrected column.
 */
import { type AnyNode, type Comment, getLineInfo, parse } from 'acorn';
import { COUNTER_NAME } from './wire.ts';

export interface Instrumented {
  /** It evaluates to a function like that of the bundle, whose third argument is the counter. */
  readonly script: string;
  /** Converts a position in this script to one in the bundle. Lines and columns count from 1. */
  readonly positionInBundle: (line: number, column: number) => readonly [number, number];
}

interface Insertion {
  readonly offset: number;
  readonly text: string;
  /** The offset that a stack trace should name if the inserted text throws. */
  readonly blamedOffset: number;
}

/** A node, with the nodes around it. */
interface Path {
  readonly node: AnyNode;
  readonly parent?: Path;
}

/** The texts that go before and after a node. */
type Wrapper = readonly [before: string, after: string];

const isLoop = ({ type }: AnyNode): boolean => /^(?:For|While|DoWhile)/.test(type);
const isFunction = ({ type }: AnyNode): boolean => type.includes('Function');
const isPause = ({ type }: AnyNode): boolean => /^(?:Yield|Await)/.test(type);
const isSpread = (node: AnyNode | null): boolean => node?.type === 'SpreadElement';

const constructs = (node: AnyNode, names: RegExp): boolean =>
  node.type === 'NewExpression' &&
  node.callee.type === 'Identifier' &&
  names.test(node.callee.name);

const withoutLabels = (node: AnyNode): AnyNode =>
  node.type === 'LabeledStatement' ? withoutLabels(node.body) : node;

/** Returns the loops around a node, within its function. */
const loopsAround = ({ parent }: Path): readonly AnyNode[] =>
  !parent || isFunction(parent.node) ? [] : [...loopsAround(parent), parent.node].filter(isLoop);

/** Returns the name of `rest` in a pattern such as `[first, ...rest]`. */
const restIn = (pattern: AnyNode): string | undefined => {
  const last = pattern.type === 'ArrayPattern' ? pattern.elements.at(-1) : undefined;
  const rest = last?.type === 'RestElement' ? last.argument : undefined;
  return rest?.type === 'Identifier' ? rest.name : undefined;
};

/** Returns the method that charges for this expression, if it is syntax that copies. No wrapper can see such syntax. */
const chargeOf = ({ node, parent }: Path): string | undefined => {
  const above = parent!.node;
  if (node.type === 'ObjectExpression' && node.properties.some(isSpread)) return 'copiedFields';
  const isCopy =
    (node.type === 'ArrayExpression' && node.elements.some(isSpread)) ||
    (node.type === 'AssignmentExpression' && restIn(node.left) !== undefined) ||
    (constructs(node, /^(?:Map|Set)$/) && 'arguments' in node && node.arguments.length > 0) ||
    (isSpread(above) && 'arguments' in parent!.parent!.node);
  if (isCopy) return 'copied';
  const isFirst = 'arguments' in above && above.arguments[0] === node && !isSpread(node);
  return isFirst && constructs(above, /^(?:\w*Array|ArrayBuffer)$/) ? 'allocated' : undefined;
};

const entryOf = (counter: string, loop: AnyNode): string => `${counter}Entry${loop.start}`;
const iterationsOf = (counter: string, loop: AnyNode): string => `${counter}Count${loop.start}`;

/** Returns the call that counts each run of this node, if the node is the body of a loop, function or `catch`. */
const stepOf = (counter: string, node: AnyNode, above: AnyNode): string | undefined => {
  if (!('body' in above) || above.body !== node) return undefined;
  if (isLoop(above))
    return `${counter}.iterate(${entryOf(counter, above)}, ++${iterationsOf(counter, above)})`;
  if (above.type === 'CatchClause') return `${counter}.caught()`;
  // `child/stand-ins.ts` reads the text of the bundler's getters, such as `() => name`.
  const isGetter = node.type === 'Identifier' && 'params' in above && above.params.length === 0;
  return isFunction(above) && !isGetter ? `${counter}.call()` : undefined;
};

/** Returns the wrappers that keep the entry of each loop, and those that charge for copies. The outermost is first. */
const wrappersOf = (counter: string, path: Path): Wrapper[] => {
  const [{ node }, above] = [path, path.parent!.node];
  const wrappers: Wrapper[] = [];
  const loop = withoutLabels(node);
  if (isLoop(loop) && above.type !== 'LabeledStatement') {
    const [entry, iterations] = [entryOf(counter, loop), iterationsOf(counter, loop)];
    wrappers.push([`{let ${entry} = ${counter}.used(), ${iterations} = 0; `, '}']);
  }
  if (isPause(above) && loopsAround(path).length > 0) wrappers.push([` ${counter}.pause(`, ')']);
  const entries = isPause(node) ? loopsAround(path).map((each) => entryOf(counter, each)) : [];
  if (entries.length > 0) {
    const argument = 'argument' in node && node.argument ? '' : ` ${counter}.pause()`;
    const resumed = entries.map((entry) => `${entry} = ${counter}.resume(${entry})`);
    wrappers.push(['[', `${argument}, ${resumed.join()}][0]`]);
  }
  const charge = chargeOf(path);
  if (charge) wrappers.push([`(${counter}.${charge}(`, '))']);
  const rest = node.type === 'VariableDeclarator' && node.init && restIn(node.id);
  if (rest) wrappers.push(['', `, {} = ${counter}.copied(${rest})`]);
  return wrappers;
};

const isNode = (value: unknown): value is AnyNode =>
  typeof (value as AnyNode | null | undefined)?.type === 'string';

/** Adds the insertions for a node and all that is in it. Those at one offset come in the order in which they nest. */
const visit = (counter: string, path: Path, insertions: Insertion[]): void => {
  const [{ node }, above] = [path, path.parent!.node];
  const wrappers = wrappersOf(counter, path);
  const step = stepOf(counter, node, above);
  if (step && node.type === 'BlockStatement')
    insertions.push({ offset: node.start + 1, text: `${step};`, blamedOffset: above.start });
  else if (step) wrappers.unshift(isLoop(above) ? [`{${step}; `, '}'] : [`(${step}, `, ')']);

  const blamedOffset = step ? above.start : node.start;
  for (const [text] of wrappers) insertions.push({ offset: node.start, text, blamedOffset });
  for (const child of Object.values(node).flat())
    if (isNode(child)) visit(counter, { node: child, parent: path }, insertions);
  for (const [, text] of wrappers.reverse())
    insertions.push({ offset: node.end, text, blamedOffset });
};

/** Returns the statements of a bundle's modules. They are the body of the first arrow function in it. */
const modulesIn = (node: AnyNode): readonly AnyNode[] | undefined =>
  node.type === 'ArrowFunctionExpression' && node.body.type === 'BlockStatement'
    ? node.body.body
    : Object.values(node).flat().filter(isNode).map(modulesIn).find(Boolean);

/**
 * Returns the statements of the files under test. The bundler begins each module with a comment that has its path, and
 * keeps no other comment between these statements, so no code can pose as a file of the kit.
 */
const statementsUnderTest = (
  bundle: string,
  isUnderTest: (file: string) => boolean,
): readonly AnyNode[] => {
  const comments: Comment[] = [];
  const options = { ecmaVersion: 'latest', preserveParens: true, onComment: comments } as const;
  let [isOwn, end] = [false, 0];
  return modulesIn(parse(bundle, options))!.filter((statement) => {
    const header = comments.findLast(({ start }) => start >= end && start < statement.start);
    if (header) isOwn = isUnderTest(header.value.trim());
    ({ end } = statement);
    return isOwn;
  });
};

/**
 * @param isUnderTest Tests a path as the bundler writes it: relative to the folder of the code.
 * @throws SyntaxError if the bundle has a mistake that the bundler does not look for, as in a regular expression.
 */
export const instrument = (
  bundle: string,
  isUnderTest: (file: string) => boolean,
): Instrumented => {
  // The code under test cannot refer to a name that its text does not have.
  let counter = COUNTER_NAME;
  while (bundle.includes(counter)) counter += '_';
  const given = `${counter}Require, ${counter}StandIns`;
  const insertions: Insertion[] = [
    { offset: 0, text: `((${given}, ${counter}) => `, blamedOffset: 0 },
    { offset: bundle.length, text: `(${given}))`, blamedOffset: 0 },
  ];
  for (const node of statementsUnderTest(bundle, isUnderTest))
    visit(counter, { node, parent: { node } }, insertions);
  insertions.sort((left, right) => left.offset - right.offset);
  const pieces = insertions.map(
    ({ offset, text }, index) => bundle.slice(insertions[index - 1]?.offset ?? 0, offset) + text,
  );

  return {
    script: pieces.join(''),
    positionInBundle(line, column) {
      const lineStart = bundle
        .split('\n', line - 1)
        .reduce((sum, { length }) => sum + length + 1, 0);
      let position = lineStart + column - 1;
      for (const { offset, text, blamedOffset } of insertions) {
        if (offset < lineStart || offset > position) continue;
        if (position < offset + text.length) {
          const blamed = getLineInfo(bundle, blamedOffset);
          return [blamed.line, blamed.column + 1];
        }
        position -= text.length;
      }
      return [line, position - lineStart + 1];
    },
  };
};
