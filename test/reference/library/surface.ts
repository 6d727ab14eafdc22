/**
 * The public surface of a library path as text: each export, and below it each member with its type, as TypeScript prints
 * them. Equal surfaces have equal texts, however the source is written.
 */
import ts from '@typescript/typescript6';
import { checker, exportsOf, LIBRARY } from './compiler.ts';

const { NoTruncation, UseSingleQuotesForStringLiteralType, InTypeAlias } = ts.TypeFormatFlags;
const FLAGS = (NoTruncation | UseSingleQuotesForStringLiteralType) as ts.TypeFormatFlags;
const EXPANDED = (FLAGS | InTypeAlias) as ts.TypeFormatFlags;

const exported = new Set(LIBRARY.flatMap((path) => [...exportsOf(path).keys()]));

const isType = ({ flags }: ts.Symbol): boolean => (flags & ts.SymbolFlags.Type) !== 0;

/** Lists of words that a path exports, such as statuses. The compiler prints what they expand to, not their name. */
const listsOf = (path: string): readonly (readonly [string, string])[] =>
  [...exportsOf(path)]
    .filter(([, symbol]) => isType(symbol))
    .map(([name, symbol]) => ({ name, type: checker.getDeclaredTypeOfSymbol(symbol) }))
    .filter(({ type }) => type.isUnion() && type.types.every((each) => each.isStringLiteral()))
    .map(({ name, type }) => [checker.typeToString(type, undefined, EXPANDED), name] as const)
    .toSorted(([left], [right]) => right.length - left.length);

const print = (type: ts.Type, flags = FLAGS): string =>
  // Names that a function gives to parts of its options are its own affair.
  checker.typeToString(type, undefined, flags).replaceAll(/\(\{[^{}]*\}: /g, '(options: ');

const membersOf = (type: ts.Type): readonly string[] =>
  checker.getPropertiesOfType(type).map((each) => {
    const isOptional = (each.flags & ts.SymbolFlags.Optional) !== 0;
    return `${each.name}${isOptional ? '?' : ''}: ${print(checker.getTypeOfSymbol(each))}`;
  });

/** Whether the members say more than the type: not for functions, texts and what JavaScript has, such as Maps. */
const hasMembers = (type: ts.Type): boolean => {
  if ((type.flags & ts.TypeFlags.Object) === 0 || type.getCallSignatures().length > 0) return false;
  const isMapped = ((type as ts.ObjectType).objectFlags & ts.ObjectFlags.Mapped) !== 0;
  const files = type.symbol.declarations?.map((each) => each.getSourceFile().fileName) ?? [];
  return isMapped || !files.some((file) => file.includes('/node_modules/'));
};

const linesOfType = (name: string, symbol: ts.Symbol): readonly string[] => {
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  const parameters = symbol.declarations?.flatMap(
    (each) => (each as ts.InterfaceDeclaration).typeParameters?.map((one) => one.getText()) ?? [],
  );
  const head = `type ${name}${parameters?.length ? `<${parameters.join(', ')}>` : ''}`;
  const indented = (lines: readonly string[]) => lines.map((line) => `  ${line}`).toSorted();
  if (hasMembers(type)) return [head, ...indented(membersOf(type))];
  if (!type.isUnion()) return [`${head} = ${print(type, EXPANDED)}`];
  return [head, ...indented(type.types.map((each) => `| ${print(each, EXPANDED)}`))];
};

const linesOf = ([name, symbol]: readonly [string, ts.Symbol]): readonly string[] => [
  ...((symbol.flags & ts.SymbolFlags.Value) === 0
    ? []
    : [`const ${name}: ${print(checker.getTypeOfSymbol(symbol))}`]),
  ...(isType(symbol) ? linesOfType(name, symbol) : []),
];

/** The surface of one path: a paragraph for each export. */
export const surfaceOf = (path: string): string => {
  const text = [...exportsOf(path)]
    .toSorted(([left], [right]) => (left < right ? -1 : 1))
    .map((each) => `${linesOf(each).join('\n')}\n`)
    .join('\n');
  return listsOf(path).reduce((named, [list, name]) => named.replaceAll(list, name), text);
};

/** Types that a surface uses and that no path exports: nobody could write their names. */
export const unnamedIn = (surface: string): readonly string[] => {
  const text = surface.replaceAll(/'[^']*'/g, '');
  const parameters = text.matchAll(
    /[<,[] ?([A-Z]\w+)(?: extends| = | in |(?=(?:, \w+)*>\())|^type \w+<([A-Z]\w+)/gm,
  );
  const declared = new Set(Array.from(parameters, ([, first, second]) => first ?? second));
  const used = new Set(text.match(/(?<![.\w])[A-Z]\w+\b(?!\??:)/g));
  const isGlobal = (name: string): boolean =>
    checker.resolveName(name, undefined, ts.SymbolFlags.Type, false) !== undefined;
  return [...used].filter((name) => !exported.has(name) && !declared.has(name) && !isGlobal(name));
};
