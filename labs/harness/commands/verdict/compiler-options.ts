/** The options with which the compiler reads a learner's files, in the terminal and in a browser. */
import { join } from 'node:path';
import ts from '@typescript/typescript6';
import { ROOT } from '#start/built.mjs';
import { packageFolders } from '../../context/tools.ts';

/**
 * The settings of the learner's editor, with two differences: what is unused is no error while somebody is still
 * writing, and a folder that lies elsewhere finds the project's modules as one inside does.
 */
export const readOptions = (): ts.CompilerOptions => {
  const read = (name: string): unknown => {
    const { config } = ts.readConfigFile(join(ROOT, name), (path) => ts.sys.readFile(path)) as {
      readonly config: unknown;
    };
    return config;
  };
  const { options } = ts.parseJsonConfigFileContent(
    { ...(read('labs/tsconfig.json') as object), files: [], include: [] },
    ts.sys,
    join(ROOT, 'labs'),
  );
  const { imports } = read('package.json') as { readonly imports: { [name: string]: string } };
  return {
    ...options,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    noUnusedLocals: false,
    noUnusedParameters: false,
    typeRoots: packageFolders().map((folder) => join(folder, '@types')),
    paths: Object.fromEntries(
      Object.entries(imports).map(([name, path]) => [name, [join(ROOT, path)]]),
    ),
  };
};
