/** Finds the source line that defines a function, so that a verdict can point to that line. */
import { TOP, type Place } from '#checkpoint';
import type { SourceLine } from './result.ts';
import { fileOf, type Subject } from './subject.ts';

/** Returns patterns for a line that defines the named function, from the most to the least reliable. */
const shapesOf = (name: string): readonly RegExp[] => [
  new RegExp(`^(?:export\\s+)?(?:async\\s+)?(?:const|let|var|function\\*?|class)\\s+${name}\\b`),
  new RegExp(
    `\\b(?:const|let|var)\\s+${name}\\b[^=]*=\\s*(?:async\\s+)?(?:\\(|function\\b|\\w+\\s*=>)`,
  ),
  new RegExp(`\\bfunction\\*?\\s+${name}\\b`),
  new RegExp(`^\\s*(?:async\\s+|get\\s+|\\*\\s*)?${name}\\s*[(:]`),
  new RegExp(`^\\s+(?:public\\s+|readonly\\s+)*${name}\\s*=\\s*(?:\\(|\\w+\\s*=>)`),
  new RegExp(`\\b(?:const|let|var|class)\\s+${name}\\b`),
  new RegExp(`(?<![.\\w$])${name}\\s*[(:]`),
];

const COMMENT = /^\s*(?:\/\/|\/?\*)/;

const lineOf = (text: string, name: string): number | undefined => {
  const lines = text.split('\n').map((line) => (COMMENT.test(line) ? '' : line));
  for (const shape of shapesOf(RegExp.escape(name))) {
    const index = lines.findIndex((line) => shape.test(line));
    if (index >= 0) return index + 1;
  }
  return undefined;
};

/** Matches a top-level declaration of mutable state: a `let`, a `var`, or a constant with an empty container. */
const VARIABLE =
  /^(?:export )?(?:(?:let|var) (?<name>\w+)|const (?<held>\w+)[^=]*= (?:new \w+(?:<.*>)?\(\)|\[\]|\{\}))/;

/** Matches a static class field, which all nodes share just like a top-level variable. */
const STATIC = /^\s+(?:(?:public|private|protected) )?static (?:readonly )?(?<field>#?\w+)\s*[:=;]/;

/** Finds the first shared variable in this file, or else in another file. The fallback is this file's first line. */
const topOf = (file: string, texts: ReadonlyMap<string, string>): SourceLine => {
  for (const name of new Set([file, ...texts.keys()])) {
    for (const [index, line] of (texts.get(name) ?? '').split('\n').entries()) {
      const found = (VARIABLE.exec(line) ?? STATIC.exec(line))?.groups;
      const symbol = found?.['name'] ?? found?.['held'] ?? found?.['field'];
      if (symbol !== undefined) return { file: name, line: index + 1, symbol };
    }
  }
  return { file, line: 1 };
};

/** Returns the line that defines the place's symbol, or the first line of the file if there is no definition. */
export const whereIs = (
  subject: Subject,
  texts: ReadonlyMap<string, string>,
  { file, symbol, formerSymbol, or, isLineUnknown }: Place,
): SourceLine => {
  const name = fileOf(subject, file);
  if (symbol === TOP) return topOf(name, texts);
  const doubts = { ...(or && { or }), ...(isLineUnknown && { isLineUnknown }) };
  for (const each of formerSymbol === undefined ? [symbol] : [symbol, formerSymbol]) {
    const line = lineOf(texts.get(name) ?? '', each);
    if (line !== undefined) return { file: name, line, symbol: each, ...doubts };
  }
  return { file: name, line: 1, symbol, ...doubts };
};
