/**
 * The type checker leaves the tests out, but a few statements in them assert by their type: a table that must have a row
 * for each field, for example. Such a statement has the tag `@typeTest` in its comment, and must compile.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from '@typescript/typescript6';
import { expect, it } from 'vitest';
import { ROOT } from '#start/built.mjs';

const TAG = 'typeTest';

const files = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.ts'))
  .map((name) => join(import.meta.dirname, name))
  .filter(
    (file) => file !== import.meta.filename && readFileSync(file, 'utf8').includes(`@${TAG}`),
  );

const { config } = ts.readConfigFile(join(ROOT, 'tsconfig.json'), ts.sys.readFile);
const program = ts.createProgram(
  files,
  ts.parseJsonConfigFileContent(config, ts.sys, ROOT).options,
);

const taggedIn = (node: ts.Node): ts.Node[] =>
  ts.getJSDocTags(node).some(({ tagName }) => tagName.text === TAG)
    ? [node]
    : node.getChildren().flatMap(taggedIn);

it.each(files)('the type tests of %s compile', (file) => {
  const source = program.getSourceFile(file)!;
  const errors = program.getSemanticDiagnostics(source);
  const tagged = taggedIn(source);
  expect(tagged).not.toEqual([]);
  const messages = errors
    .filter(({ start = 0 }) => tagged.some(({ pos, end }) => pos <= start && start < end))
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'));
  expect(messages).toEqual([]);
});
