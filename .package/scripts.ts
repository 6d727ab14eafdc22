/** Makes the scripts of `dist/`: JavaScript from one run of esbuild. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { decode, encode, type SourceMapLine } from '@jridgewell/sourcemap-codec';
import { build, type Plugin } from 'esbuild';
import { programOf, ROOT, scriptOptions } from '#start/bundle.mjs';
import { allLabs } from '#labs/catalog.ts';
import { hashOfChecks } from '#labs/harness/class/checks.ts';
import { editionOf } from '#labs/harness/context/edition.ts';
import { KITS, LIBRARY, PROGRAMS } from './programs.ts';

export const DIST = path.join(ROOT, 'dist');

const options = scriptOptions(DIST, '..');
const banner = `${options.banner.js}\n`;

/** Gives esbuild the text of each program in KITS. */
const kits: Plugin = {
  name: 'kits',
  setup({ onResolve, onLoad }) {
    const contentsOf = new Map(KITS.map(({ name, contents }) => [name, contents]));
    onResolve({ filter: /^kit:/ }, ({ path: name }) => ({ path: name.slice(4), namespace: 'kit' }));
    onLoad({ filter: /./, namespace: 'kit' }, ({ path: name }) => ({
      contents: contentsOf.get(name)!,
      resolveDir: ROOT,
      loader: 'ts',
    }));
  },
};

/** What is different in the package has a file of its own. */
const IN_PACKAGE = { built: 'packed', 'typed-in-clone': 'typed-in-package' };

const packed: Plugin = {
  name: 'packed',
  setup({ onResolve }) {
    for (const [name, other] of Object.entries(IN_PACKAGE)) {
      const file = path.join(import.meta.dirname, `${other}.mjs`);
      onResolve({ filter: new RegExp(`^(#start|\\.)/${name}\\.mjs$`) }, () => ({ path: file }));
    }
  },
};

/** The modules of grading that need a clone, and the text that takes the place of each. */
const grading: Plugin = {
  name: 'grading',
  setup({ onLoad }) {
    onLoad({ filter: /[/\\]harness[/\\]class[/\\]checks\.ts$/ }, async () => ({
      contents: `export const hashOfChecks = () => Promise.resolve('${await hashOfChecks()}');`,
    }));
    onLoad({ filter: /[/\\]harness[/\\]class[/\\]teachers\.ts$/ }, () => ({
      contents: 'export const TEACHERS = {};',
    }));
    onLoad({ filter: /[/\\]harness[/\\]context[/\\]edition\.ts$/ }, () => {
      const folders = [...allLabs().map(({ name }) => name), 'harness/gates', 'harness/capstone'];
      const table = Object.fromEntries(folders.map((folder) => [folder, editionOf(folder)]));
      return {
        contents: `export const editionOf = (folder) => (${JSON.stringify(table)})[folder];`,
      };
    });
  },
};

/** One place for each line that a person wrote: an error names the line, and a map has a fifth of its size. */
const linesOf = (segments: SourceMapLine): SourceMapLine =>
  segments.filter((segment, index) => {
    const before = segments[index - 1];
    return segment[1] !== before?.[1] || segment[2] !== before?.[2];
  });

/** A script with its map inside, and without the first lines if it needs none of what they define. */
const finished = (script: string, mapText: string): string => {
  const map = JSON.parse(mapText) as { readonly sources: readonly string[]; mappings: string };
  const body = script.slice(banner.length).replace(/\/\/# sourceMappingURL=.*\n$/, '');
  const isBare = !/\$place\b|\brequire\b/.test(body);
  const lines = decode(map.mappings).map(linesOf);
  const mappings = encode(isBare ? lines.slice(banner.split('\n').length - 1) : lines);
  const text = JSON.stringify({ version: 3, sources: map.sources, names: [], mappings });
  const url = `data:application/json;base64,${Buffer.from(text).toString('base64')}`;
  const end = map.sources.length > 0 ? `//# sourceMappingURL=${url}\n` : '';
  return `${isBare ? '' : banner}${body}${end}`;
};

/** The scripts and their maps, as esbuild makes them. Their packages are dependencies of this one: none is copied. */
export const bundle = () =>
  build({
    ...options,
    packages: 'external',
    // With source maps, an error names the file and line of the source.
    sourcemap: 'linked',
    sourcesContent: false,
    entryPoints: Object.fromEntries([
      ...[...PROGRAMS, ...LIBRARY].map((file) => [programOf(file), file]),
      ...KITS.map(({ name }) => [name, `kit:${name}`]),
    ]),
    plugins: [packed, kits, grading, ...options.plugins],
  });

export const writeScripts = async (): Promise<void> => {
  const { outputFiles } = await bundle();
  const textOf = new Map(outputFiles.map(({ path: file, text }) => [file, text]));
  mkdirSync(DIST, { recursive: true });
  for (const [file, text] of textOf) {
    if (file.endsWith('.mjs')) writeFileSync(file, finished(text, textOf.get(`${file}.map`)!));
  }
};
