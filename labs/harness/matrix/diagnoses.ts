/**
 * Finds feedback of a lab's checks that no mutant (a deliberately wrong solution) triggers, so that `npm run matrix`
 * never tests it. The names of the diagnoses are read from the source code.
 */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import ts from '@typescript/typescript6';
import type { Check } from '#checkpoint';
import { ROOT } from '#start/built.mjs';
import { type Mutants, NO_RESULT } from './mutant.ts';

/** The checks of any lab may use the diagnoses in these folders. */
const SHARED = [
  'labs/harness/checks',
  'labs/harness/world',
  'labs/harness/gossip-world',
  'labs/harness/protocol-world',
];

/**
 * The names that an expression can evaluate to. For a computed name this is its source text, which no mutant declares.
 */
const namesOf = (value: ts.Expression): readonly string[] => {
  if (ts.isStringLiteralLike(value)) return [value.text];
  if (ts.isConditionalExpression(value)) return [value.whenTrue, value.whenFalse].flatMap(namesOf);
  if (ts.isParenthesizedExpression(value) || ts.isAsExpression(value)) {
    return namesOf(value.expression);
  }
  const isPassedOn = ts.isPropertyAccessExpression(value) && value.name.text === 'diagnosis';
  return isPassedOn ? [] : [value.getText()];
};

/** The values of all `diagnosis:` properties in a source text. */
const diagnosesIn = (text: string): readonly string[] => {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isPropertyAssignment(node) && node.name.getText() === 'diagnosis') {
      found.push(...namesOf(node.initializer));
    }
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile('', text, ts.ScriptTarget.Latest, true));
  return found;
};

const diagnosesUnder = (folder: string): readonly string[] =>
  readdirSync(path.join(ROOT, folder), { encoding: 'utf8', recursive: true })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => diagnosesIn(readFileSync(path.join(ROOT, folder, file), 'utf8')));

const without = (names: readonly string[], others: readonly unknown[]): readonly string[] =>
  [...new Set(names)].filter((name) => !others.includes(name));

/** One sentence for each probe, and each diagnosis in the covered folders, that no mutant declares. */
export const unreachedBy = (
  { mutants, covers }: Mutants,
  checks: readonly Check[],
): readonly string[] => {
  const unprobed = checks.flatMap(({ id, probes = [] }) =>
    probes
      .filter(({ name }) => !mutants.some((each) => each.killedBy === id && each.remark === name))
      .map(({ name }) => `no mutant gets the remark ${name} of ${id}`),
  );
  if (!covers) return unprobed;
  const written = covers.flatMap(diagnosesUnder);
  const declared = mutants.map(({ diagnosis }) => diagnosis);
  // If the search misses a declared name, the source writes it in another form, and may hide more names in that way.
  const hidden = without(declared, [NO_RESULT, ...written, ...SHARED.flatMap(diagnosesUnder)]);
  return [
    ...unprobed,
    ...without(written, declared).map((name) => `no mutant reaches the diagnosis ${name}`),
    ...hidden.map((name) => `no check says diagnosis: '${name}' in this form`),
  ];
};
