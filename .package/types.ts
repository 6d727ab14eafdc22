/** Makes `dist/types/`: declarations of the library, and of what they name. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { ROOT } from '#start/bundle.mjs';
import { LIBRARY } from './programs.ts';
import { DIST } from './scripts.ts';

const IMPORT = /(?<=\bfrom |\bimport\()(['"])([#.][^'"]*)\1/g;

const { imports } = JSON.parse(readFileSync(path.join(ROOT, 'package.json'), 'utf8')) as {
  readonly imports: { readonly [name: string]: string };
};
const places = new Map(Object.entries(imports));

/** The file that is imported, from the root: `#contracts/clock.ts` is in `reference/contracts/`. */
const fileOf = (importer: string, name: string): string => {
  if (!name.startsWith('#')) return path.posix.join(path.posix.dirname(importer), name);
  const [folder, ...rest] = name.split('/');
  return path.posix.normalize(places.get(`${folder}/*`)!.replace('*', rest.join('/')));
};

/**
 * The compiler writes the declarations of every file that it reads; those are kept that the library needs. It leaves
 * `#contracts/clock.ts` as it is, which would lead to the sources, and these are for the kit's own strictness.
 */
export const writeTypes = (): void => {
  // This folder is as deep as `dist/types/`, where the declarations go, so that their maps lead to the sources.
  const all = path.join(DIST, 'all-types');
  const tsc = path.join(ROOT, 'node_modules/typescript/bin/tsc');
  const words = [tsc, '--project', path.join(import.meta.dirname, 'types.json'), '--outDir', all];
  execFileSync(process.execPath, words, { stdio: 'inherit' });
  const wanted = new Set(LIBRARY);
  for (const file of wanted) {
    const declarations = file.replace(/\.(m?)[jt]s$/, '.d.$1ts');
    const text = readFileSync(path.join(all, declarations), 'utf8');
    const relative = text.replaceAll(IMPORT, (_, quote: string, name: string) => {
      const imported = fileOf(file, name);
      wanted.add(imported);
      const way = path.posix.relative(path.posix.dirname(file), imported).replace(/\.ts$/, '.js');
      return `${quote}${way.startsWith('.') ? way : `./${way}`}${quote}`;
    });
    const place = path.join(DIST, 'types', declarations);
    mkdirSync(path.dirname(place), { recursive: true });
    writeFileSync(place, relative);
    copyFileSync(path.join(all, `${declarations}.map`), `${place}.map`);
  }
  rmSync(all, { recursive: true });
};
