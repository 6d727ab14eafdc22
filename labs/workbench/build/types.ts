/**
 * Builds the workbench's TypeScript worker, whose code is in `types/`. The build runs the same language service on the
 * files on disk, and includes every file that the service reads.
 */
import { join, relative } from 'node:path';
import ts from '@typescript/typescript6';
import { readOptions } from '../../harness/commands/verdict/compiler-options.ts';
import { ROOT } from '../../../reference/start/bundle.mjs';
import { importableFiles } from '../grader/kit-files.ts';
import { workerScript } from './worker-script.ts';
import { KIT, type TypesAssets, type TypesSetup } from '../types/protocol.ts';
import { createService } from '../types/service.ts';

const inKit = (path: string): string => KIT + relative(ROOT, path).replaceAll('\\', '/');

export const readTypesSetup = (): TypesSetup => {
  const { paths = {}, ...terminal } = readOptions();
  const options = {
    ...terminal,
    typeRoots: [`${KIT}node_modules/@types`],
    paths: Object.fromEntries(Object.entries(paths).map(([name, to]) => [name, to.map(inKit)])),
  };
  const texts: Record<string, string> = {};
  const read = (path: string): string | undefined => {
    const text = path.startsWith(KIT)
      ? ts.sys.readFile(join(ROOT, path.slice(KIT.length)))
      : undefined;
    return text === undefined ? undefined : (texts[path] = text.replaceAll('\r\n', '\n'));
  };
  createService(options, () => importableFiles().map((file) => KIT + file), read).getProgram();
  // A package's licence is included together with its type declarations.
  for (const path of Object.keys(texts)) read(path.replace(/package\.json$/, 'LICENSE'));
  return { options, texts };
};

export const buildTypes = async (): Promise<TypesAssets> => {
  const script = workerScript(join(import.meta.dirname, '../types/main.ts'));
  return { setup: readTypesSetup(), script: await script };
};
