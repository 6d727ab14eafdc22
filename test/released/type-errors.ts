/** Checks the types of a few files. A run alone would not do: it ignores `import type`. */
import { join, relative } from 'node:path';
import ts from 'typescript';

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
