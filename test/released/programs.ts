/** The solutions and wheats of the releases, each distinct program once. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { ROOT } from '#start/bundle.mjs';
import { temporary } from '#test/support/cleanups.ts';
import { RELEASED, VERSIONS } from '#test/support/released.ts';
import { unpack } from './archive.ts';

/** The texts of a program's files, by name. */
type Files = { readonly [name: string]: string };

interface Program {
  readonly lab: string;
  /** The name of a wheat, or `solution`. */
  readonly subject: string;
  readonly files: Files;
}

/** A wheat imports the files of its solution from two folders above. Put together, they lie in one folder. */
const filesIn = (folder: string): Files =>
  Object.fromEntries(
    readdirSync(folder)
      .filter((name) => name.endsWith('.ts'))
      .map((name) => [
        name,
        readFileSync(join(folder, name), 'utf8').replaceAll("from '../../", "from './"),
      ]),
  );

const programsIn = (root: string, lab: string): readonly Program[] => {
  const solution = filesIn(join(root, 'solutions', lab));
  const wheats = join(root, 'solutions', lab, 'wheats');
  return [
    { lab, subject: 'solution', files: solution },
    ...readdirSync(wheats).map((subject) => ({
      lab,
      subject,
      files: { ...solution, ...filesIn(join(wheats, subject)) },
    })),
  ];
};

const compiled = new Map<string, string>();

/** The code without comments, types and layout. Names and the paths of imported values stay. */
export const codeOf = (text: string): string => {
  if (!compiled.has(text)) {
    const tsconfigRaw = { compilerOptions: { verbatimModuleSyntax: true } };
    compiled.set(
      text,
      transformSync(text, { loader: 'ts', minifyWhitespace: true, tsconfigRaw }).code,
    );
  }
  return compiled.get(text)!;
};

const keyOf = ({ lab, files }: Program): string =>
  JSON.stringify([
    lab,
    Object.keys(files)
      .sort()
      .map((name) => [name, codeOf(files[name]!)]),
  ]);

/**
 * The released programs that differ from every solution and wheat of this kit, which the matrix grades. Each has the
 * name of its newest release. They are sorted by lab, so that one child grades all programs of a lab.
 */
export const distinctPrograms = () => {
  const released = VERSIONS.flatMap((version) => {
    const root = temporary();
    unpack(join(RELEASED, version, 'solutions.tar.br'), root);
    return readdirSync(join(root, 'solutions'))
      .flatMap((lab) => programsIn(root, lab))
      .map((program) => ({ ...program, version }));
  });
  const distinct = new Map(released.map((program) => [keyOf(program), program]));
  for (const lab of new Set(released.map((program) => program.lab))) {
    for (const program of programsIn(ROOT, lab)) distinct.delete(keyOf(program));
  }
  return [...distinct.values()].sort((left, right) => left.lab.localeCompare(right.lab));
};
