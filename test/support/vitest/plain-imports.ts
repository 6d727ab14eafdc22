/**
 * A plugin that turns the names which a module imports from the project into constants of that module.
 *
 * Without it, vitest calls a getter at each use of an imported name. In simulations, that is a sixth of the processor time.
 * The constants have the right values because the linter allows no cycle of imports. Every line keeps its number.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vitest/config';

/** The comments, imports and re-exports at the top of a module. Further down, a text may look like an import. */
const HEAD = /^(?:\s*(?:\/\*[^]*?\*\/|\/\/.*|(?:import |export [{*])[^;]*;))*/;
/** An import as vitest writes it after it has removed the types. */
const IMPORT = /^import \{ (.+) \} from "([#.].+\.ts)";$/gm;

/**
 * The same module with constants.
 *
 * @param isSteady whether all exports of an imported module keep their values
 */
export const withConstants = (code: string, isSteady: (from: string) => boolean): string =>
  code.replace(HEAD, (head) =>
    head.replace(IMPORT, (line, list: string, from: string) => {
      if (!isSteady(from)) return line;
      const names = list.split(', ').map((each) => each.split(' as '));
      const imports = names.map(([name, local = name]) => `${name} as $${local}`);
      const constants = names.map(([name, local = name]) => `${local} = $${local}`);
      return `import { ${imports.join(', ')} } from "${from}"; const ${constants.join(', ')};`;
    }),
  );

/** Test files stay as they are, because `vi.mock` rearranges their imports. */
export const plainImports: Plugin = {
  name: 'plain imports',
  enforce: 'post',
  transform(code, file) {
    if (!/(?<!\.test)\.ts$/.test(file)) return undefined;
    // On Windows, vitest writes `C:/kit/a.ts`. From such a path, Node.js does not find the `imports` of package.json.
    const { resolve } = createRequire(pathToFileURL(file));
    const isSteady = (from: string): boolean =>
      !/^export let /m.test(readFileSync(resolve(from), 'utf8'));
    return { code: withConstants(code, isSteady), map: null };
  },
};
