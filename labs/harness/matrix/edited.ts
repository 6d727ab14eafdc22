/**
 * Finds the functions that a mutant (a deliberately wrong solution) changes. `npm run matrix` uses them to test whether
 * the feedback points a learner to the faulty function.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import ts from '@typescript/typescript6';
import type { Lab } from '#labs/catalog.ts';
import type { Check, Place } from '#checkpoint';
import type { Edit } from '../grading/subject.ts';
import { solutionOf, stubOf } from './subjects.ts';

interface Named {
  readonly name: string;
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** The functions of a text that have a name, outer ones first: `const add = () => 0`, `add() { return 0; }`. */
const functionsIn = (text: string): readonly Named[] => {
  const found: Named[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isFunctionLike(node)) {
      const { name = (node.parent as ts.NamedDeclaration).name } = node;
      if (name && ts.isIdentifier(name)) {
        const [from, to] = [node.getStart(), node.end];
        found.push({ name: name.text, from, to, text: text.slice(from, to) });
      }
    }
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile('', text, ts.ScriptTarget.Latest, true));
  return found;
};

const around = (functions: readonly Named[], at: number, length: number): readonly Named[] =>
  functions.filter(({ from, to }) => from < at + length && at < to);

/** The functions that are to be written: those around each `todo(...)` of the stub. */
const askedIn = (stub: string): ReadonlySet<string> => {
  const functions = functionsIn(stub);
  const bodies = [...stub.matchAll(/\btodo\(/g)].map(({ index }) => around(functions, index, 1));
  return new Set(bodies.flatMap((found) => found.at(-1)?.name ?? []));
};

const mentions = (text: string, name: string): boolean => new RegExp(`\\b${name}\\b`).test(text);

/** The functions of the stub that these edits of the solution change. */
export const editedBy = (
  lab: Lab,
  checks: readonly Check[],
  edits: readonly Edit[],
): readonly Place[] =>
  edits.flatMap(({ file, find }) => {
    if (!lab.files.includes(file)) return [];
    const text = readFileSync(path.join(solutionOf(lab), file), 'utf8');
    // In a lab with several roles, the feedback names only the role, and not one of its handlers.
    const roles = checks.flatMap(({ place }) =>
      place.file === file && place.or ? [place.symbol, ...place.or] : [],
    );
    const asked =
      roles.length > 0
        ? new Set(roles)
        : askedIn(readFileSync(path.join(stubOf(lab), file), 'utf8'));
    const functions = functionsIn(text);
    const outside = around(functions, text.indexOf(find), find.length);
    const helper = outside.at(-1)?.name;
    // A check may also ask the learner to change a function that the stub already implements.
    const isPlace = checks.some(({ place }) => place.file === file && place.symbol === helper);
    const inner = outside.findLast(({ name }) => asked.has(name))?.name ?? (isPlace && helper);
    if (inner) return [{ file, symbol: inner }];
    // An edit in given code counts for the functions that it calls there. An edit in a helper counts for the helper's
    // callers.
    const called = [...asked].filter((name) => mentions(find, name));
    const callers = functions.filter(
      ({ name, text }) => asked.has(name) && helper !== undefined && mentions(text, helper),
    );
    const names = called.length > 0 ? called : callers.map(({ name }) => name);
    return names.map((symbol) => ({ file, symbol }));
  });
