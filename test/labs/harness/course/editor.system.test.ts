/** What an editor does with a learner's file: TypeScript's language server, and the command behind F5. */
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import ts from '@typescript/typescript6';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { cloneOf, make, write } from '#test/labs/harness/class/clone.ts';
import { cleanUp, launch, ROOT, temporary, until, within } from '#test/support/command.ts';
import { installedCourse, npm, npmDone } from '#test/support/installed.ts';
import { variantUnless } from '#test/support/variants.ts';

afterAll(cleanUp);

const LAB = 'lab-01-content-address';
const place = temporary();
const clone = join(place, 'my clone');
beforeAll(() => cloneOf(clone, /^test\//));

const withPackages = (kit: string): string => {
  symlinkSync(join(ROOT, 'node_modules'), join(kit, 'node_modules'));
  return kit;
};

const handout = async (): Promise<string> => {
  await make(clone, 'my class');
  const kit = withPackages(join(place, 'my class'));
  await npmDone(kit, 'run', 'lab', 'name', 'ann');
  return kit;
};

/** Opens a file in tsserver, and returns the answers to these commands about it. */
const askServer = async (file: string, commands: readonly string[]): Promise<unknown[]> => {
  const server = launch(process.execPath, [
    join(ROOT, 'node_modules/@typescript/old/lib/tsserver.js'),
    '--disableAutomaticTypingAcquisition',
  ]);
  for (const [seq, command] of ['open', ...commands].entries()) {
    server.child.stdin!.write(
      `${JSON.stringify({ seq, type: 'request', command, arguments: { file } })}\n`,
    );
  }
  const lines = await Promise.all(
    commands.map((command) => server.said(new RegExp(`\\{.*"command":"${command}".*\\n`))),
  );
  server.child.kill();
  return lines.map(([line]) => JSON.parse(line).body);
};

describe.each([
  ['a clone', 'labs/mine', 'labs/tsconfig.json', async () => withPackages(clone)],
  ['a handout', 'labs/mine', 'labs/tsconfig.json', handout],
  ['a course folder', '.', 'tsconfig.json', installedCourse],
])('in %s', (kind, mine, tsconfig, create) => {
  let cwd: string;
  let file: string;
  beforeAll(async () => {
    cwd = await create();
    await npm(cwd, 'run', 'lab', '01');
    file = join(cwd, mine, LAB, 'content.ts');
  });

  const jsonOf = (name: string) => JSON.parse(readFileSync(join(cwd, name), 'utf8'));

  /** The arguments with which F5 starts Node.js. */
  const wordsOf = (configuration: number): string[] => {
    const { program, args } = jsonOf('.vscode/launch.json').configurations[configuration];
    return [program, ...args].map((word: string) =>
      word
        .replace('${workspaceFolder}', cwd)
        .replace('${file}', file)
        .replace('${input:check}', '01.1'),
    );
  };

  it(
    "the language server uses the kit's settings",
    variantUnless(kind === 'a course folder'),
    async () => {
      const helper = join(cwd, mine, LAB, 'helper.ts');
      // Only `noUncheckedIndexedAccess` makes the second line an error. The grader accepts the lines after it.
      const lines = [
        "export { todo } from '#checkpoint';",
        'export const first = (all: number[]): number => all[0];',
        "import { Did } from '#contracts/identifiers.ts';",
        'export class Peer { constructor(readonly did: Did) {} }',
        'export enum Role { Leader }',
        'export const both = new Set([1]).union(new Set([2]));',
      ];
      writeFileSync(helper, lines.join('\n'));
      expect(await askServer(helper, ['projectInfo', 'semanticDiagnosticsSync'])).toMatchObject([
        { configFileName: join(cwd, tsconfig) },
        [{ code: 2322, start: { line: 2 } }],
      ]);
    },
  );

  it.each([0, 1])(
    'launch configuration %i stops at the breakpoint, and nowhere else',
    async (index) => {
      const lineIndex = readFileSync(file, 'utf8').split('\n').indexOf("  return todo('01.1');");
      const env = {
        NODE_OPTIONS: `--require ${JSON.stringify(join(import.meta.dirname, 'attach.cjs'))}`,
        VSCODE_INSPECTOR_OPTIONS: JSON.stringify({ fileUrl: pathToFileURL(file), lineIndex }),
      };
      const { code, out, err } = await within(
        'F5',
        launch(process.execPath, wordsOf(index), { cwd, env }).ended,
      );
      expect(new Set(err.match(/stopped in .*/g))).toEqual(new Set(['stopped in canonical']));
      expect(out).not.toContain('waiting for a debugger');
      expect(code).toBe(3);
    },
  );

  it('`debug` waits for a debugger in a terminal of VS Code where none attaches', async () => {
    const env = { NODE_OPTIONS: '--no-deprecation', VSCODE_INSPECTOR_OPTIONS: '{}' };
    const { child, err, ended } = launch(process.execPath, wordsOf(0), { cwd, env });
    await until('an address', () => /ws:\/\//.exec(err()) ?? undefined);
    child.kill();
    expect((await ended).out).toContain('waiting for a debugger');
  });

  it('the dev container installs the packages', () => {
    expect(jsonOf('.devcontainer/devcontainer.json').postCreateCommand).toMatch(
      /^npm (?:ci|install)$/,
    );
  });
});

it("the type check of the kit leaves out a learner's files", () => {
  write(clone, `labs/mine/${LAB}/broken.ts`, 'export const = ;\n');
  const { config } = ts.readConfigFile(join(clone, 'tsconfig.json'), ts.sys.readFile);
  const { fileNames } = ts.parseJsonConfigFileContent(config, ts.sys, clone);
  expect(fileNames).toContain(join(clone, 'labs/cli.ts'));
  expect(fileNames.filter((name) => name.includes('/labs/mine/'))).toEqual([]);
});
