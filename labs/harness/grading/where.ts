/** Where to look: the line at which a function is written. */
import { TOP, type Place } from '#checkpoint';
import type { SourceLine } from './result.ts';
import { fileOf, type Subject } from './subject.ts';

/** What a line looks like that defines a function, from the surest to the vaguest. */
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
  const escaped = name.replaceAll(/[^\w]/g, String.raw`\$&`);
  for (const shape of shapesOf(escaped)) {
    const index = lines.findIndex((line) => shape.test(line));
    if (index >= 0) return index + 1;
  }
  return undefined;
};

/** What a line looks like that declares something which is filled later, at the top of a file. */
const VARIABLE =
  /^(?:export )?(?:(?:let|var) (?<name>\w+)|const (?<held>\w+)[^=]*= (?:new \w+(?:<.*>)?\(\)|\[\]|\{\}))/;

/** A static field of a class is one for all nodes as well. */
const STATIC = /^\s+(?:(?:public|private|protected) )?static (?:readonly )?(?<field>#?\w+)\s*[:=;]/;

/** The first such variable of this file, or of another one; else the file's first line. */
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

/** The line that defines the place's symbol; the first of its file, if none does. */
export const whereIs = (
  subject: Subject,
  texts: ReadonlyMap<string, string>,
  { file, symbol }: Place,
): SourceLine => {
  const name = fileOf(subject, file);
  if (symbol === TOP) return topOf(name, texts);
  return { file: name, line: lineOf(texts.get(name) ?? '', symbol) ?? 1, symbol };
};
