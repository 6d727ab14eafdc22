/** What a command loads before it knows what it was asked: zod and the layers would cost half of its start. */
import { build } from 'esbuild';
import { expect, it } from 'vitest';
import { ROOT } from '#test/support/command.ts';

/** Source files that a program of these contents has read when it begins. What it imports later is not among them. */
const loadedBy = async (contents: string): Promise<readonly string[]> => {
  const { metafile } = await build({
    stdin: { contents, resolveDir: ROOT, sourcefile: 'program', loader: 'ts' },
    absWorkingDir: ROOT,
    outdir: 'nowhere',
    bundle: true,
    splitting: true,
    write: false,
    metafile: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    logLevel: 'silent',
  });
  const { outputs } = metafile;
  const begun = Object.keys(outputs).filter((name) => outputs[name]!.entryPoint === 'program');
  for (const name of begun) {
    const imports = outputs[name]?.imports ?? [];
    const now = imports.filter(({ kind }) => kind === 'import-statement').map(({ path }) => path);
    begun.push(...now.filter((path) => !begun.includes(path)));
  }
  return begun.flatMap((name) => {
    const output = outputs[name];
    return output ? Object.keys(output.inputs) : [name];
  });
};

it('the node command loads neither zod nor a layer until a subcommand needs them', async () => {
  const loaded = await loadedBy(`import './reference/commands/node/node.ts';`);
  expect(loaded).toContain('reference/commands/node/payments/balances-command.ts');
  const heavy =
    /^zod$|^classic-level$|^@|^reference\/(config|node|layers\/(layers|content|council|gossip|ledger|quarantine|snapshot|trust))\b/;
  expect(loaded.filter((file) => heavy.test(file))).toEqual([]);
  expect(loaded.filter((file) => file.endsWith('/methods.ts'))).toEqual([]);
  expect(await loadedBy(`import './reference/operations/methods.ts';`)).toContain('zod');
});
