/** Checks the types of a few files. A run alone would not do: it ignores `import type`. */
import { join, relative } from 'node:path';
import ts from '@typescript/typescript6';

/** The errors in these files of a project, by its `tsconfig.json`. Files that they import are read, but not checked. */
export const typeErrors = (project: string, names: readonly string[]): readonly string[] => {
  const { config } = ts.readConfigFile(join(project, 'tsconfig.json'), ts.sys.readFile);
  const { options } = ts.parseJsonConfigFileContent(
    config,
    ts.sys,
    project,
    {},
    join(project, 'tsconfig.json'),
  );
  const files = names.map((name) => join(project, name));
  const program = ts.createProgram(files, options);
  return files.flatMap((file) =>
    program
      .getSemanticDiagnostics(program.getSourceFile(file))
      .map(
        ({ messageText }) =>
          `${relative(project, file)}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`,
      ),
  );
};

/** The names that modules export, by the path under which they are imported. */
export type Names = { readonly [path: string]: readonly string[] };

/** A module that imports each of these values and types. */
export const importsOf = (modules: Names): string =>
  Object.entries(modules)
    .map(([path, names], index) => {
      const renamed = names.map((name) => `${name} as ${name}${index}_`);
      return `import type { ${renamed.join(', ')} } from '${path}';\n`;
    })
    .join('');
