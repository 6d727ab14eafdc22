/** The types of the library: what the release promised is still there, and the examples of its page compile. */
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { ROOT } from '#start/built.mjs';
import { expectRecorded } from '#test/support/recorded.ts';
import { textOf } from '#test/support/text.ts';
import { complaintsAbout, exportsOf, LIBRARY, withoutUndefined } from './compiler.ts';
import { examples } from './examples.ts';
import { breaksBetween } from './promise.ts';
import { surfaceOf, unnamedIn } from './surface.ts';

const SURFACE = 'test/reference/library/surface';

const ifBroken = (
  file: string,
): string => `Programs that use the library break by this change, and the kit promises that they do not. Keep what is gone. Make new
options and parameters optional. If old programs do compile, because a parameter was added that they may leave out,
delete the old line in ${file}.`;

describe('the promise of the library', () => {
  it('has every path that was promised', () => {
    const promised = readdirSync(path.join(ROOT, SURFACE)).map((file) => path.parse(file).name);
    expect(LIBRARY).toEqual(expect.arrayContaining(promised));
  });

  it.each(LIBRARY)('keeps what murmuration-kit/%s exports', (name) => {
    const file = `${SURFACE}/${name}.txt`;
    const surface = surfaceOf(name);
    const promised = existsSync(path.join(ROOT, file)) ? textOf(file) : '';
    const breaks = breaksBetween(promised, surface);
    expect(breaks.length > 0 ? [...breaks, ifBroken(file)] : []).toEqual([]);
    expectRecorded(file, surface);
  });

  it.each(LIBRARY)('exports every type that a signature of murmuration-kit/%s names', (name) => {
    expect(unnamedIn(surfaceOf(name))).toEqual([]);
  });
});

describe('the options of the library', () => {
  const options = LIBRARY.flatMap((path) => [...exportsOf(path)]).filter(([name]) =>
    /Options$|^Founding|^NewRecord$|^Payment$/.test(name),
  );

  it.each(options)('may be undefined in %s', (_, symbol) => {
    expect(withoutUndefined(symbol)).toEqual([]);
  });
});

describe('a change of the surface', () => {
  const before = `type Options\n  network: string\n\nconst create: (options: Options) => Result\n\ntype Result\n  count: number\n`;
  const after = (from: string, to: string) => breaksBetween(before, before.replace(from, to));

  it('breaks nothing if it adds an export, an option or a field of a result', () => {
    expect(breaksBetween(before, `${before}\nconst other: () => void\n`)).toEqual([]);
    expect(after('network: string', 'network: string\n  port?: number')).toEqual([]);
    expect(after('count: number', 'count: number\n  bytes: number')).toEqual([]);
  });

  it('breaks programs if something goes, changes its type or becomes required', () => {
    expect(after('  count: number\n', '')).toEqual(['gone: type Result / count: number']);
    expect(after('count: number', 'count: string')).toEqual(['gone: type Result / count: number']);
    expect(after('network: string', 'network: string\n  port: number')).toEqual([
      'required: type Options / port: number',
    ]);
  });

  const withField = (surface: string, name: string): string => {
    const changed = surface.replace(`type ${name}\n`, `type ${name}\n  added: string\n`);
    expect(changed).not.toBe(surface);
    return changed;
  };

  it.each([
    ['node', 'FoundingCurrency'],
    ['records', 'NoteBody'],
  ])('breaks programs of murmuration-kit/%s if %s, within an option, needs more', (path, name) => {
    const surface = surfaceOf(path);
    expect(breaksBetween(surface, withField(surface, name))).toEqual([
      `required: type ${name} / added: string`,
    ]);
  });

  it.each(['Account', 'Currency', 'Entry', 'Trust'])(
    'breaks nothing if %s, which only a node gives, has more',
    (name) => {
      const surface = surfaceOf('node');
      expect(breaksBetween(surface, withField(surface, name))).toEqual([]);
    },
  );
});

describe('the page of the library', () => {
  it('has short examples for each path, each with its output', () => {
    expect([...new Set(examples.map(({ path }) => path))].toSorted()).toEqual(LIBRARY.toSorted());
    expect(textOf('reference/library/README.md').match(/^```ts$/gm)).toHaveLength(examples.length);
    // The example of a node has to found a network first.
    const linesMax = (path) => (path === 'node' ? 40 : 30);
    const long = examples.filter(
      ({ path, code }) => code.trimEnd().split('\n').length > linesMax(path),
    );
    expect(long).toEqual([]);
  });

  it.each(examples)('has an example of $name that compiles with strict settings', ({ name }) => {
    expect(complaintsAbout(name)).toEqual([]);
  });
});
