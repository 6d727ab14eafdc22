/** The grader's bundler in a browser: esbuild as WebAssembly, which has no disk. */
import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import * as esbuild from 'esbuild-wasm';
import type { HostBundler } from '../../../harness/grading/host.ts';
import { Fault, messageOf } from '../../../../reference/contracts/faults.ts';
import type { KitFiles } from '../protocol.ts';
import { KIT_ROOT } from './files.ts';

const inKit = (path: string): string => path.slice(KIT_ROOT.length + 1);

/** Resolves and loads the kit's own files. The grader's plugin comes first, and handles those of the learner. */
const kitPlugin = ({ texts, imports }: KitFiles): esbuild.Plugin => ({
  name: 'kit files',
  setup(build) {
    build.onResolve({ filter: /./ }, ({ path, importer }) => {
      const file = imports[inKit(importer)]?.[path];
      return file === undefined ? { path, external: true } : { path: `${KIT_ROOT}/${file}` };
    });
    build.onLoad({ filter: new RegExp(`^${KIT_ROOT}/`) }, ({ path }) => ({
      contents: texts[inKit(path)]!,
      loader: 'js',
    }));
  },
});

/**
 * Explains the error for `require('./' + name)`, for which esbuild calls no plugin and looks for a disk. Other errors
 * stay as they are.
 */
export const explainBundlerError = (error: unknown): unknown =>
  messageOf(error).endsWith('not implemented on js')
    ? new Fault(
        'environment',
        'needs the terminal, because a browser cannot import a computed path',
      )
    : error;

/** A worker can call this only once. */
export const createWasmBundler = (wasmModule: WebAssembly.Module, kit: KitFiles): HostBundler => {
  const started = esbuild.initialize({ wasmModule, worker: false });
  return {
    async context(options) {
      await started;
      return esbuild.context({ ...options, plugins: [...options.plugins, kitPlugin(kit)] });
    },
    async transform(text, options) {
      await started;
      return esbuild.transform(text, options);
    },
    readSourceMap(json) {
      const map = new TraceMap(json);
      return (line, column) => {
        const found = originalPositionFor(map, { line, column: column - 1 });
        return found.source === null ? undefined : { file: found.source, line: found.line };
      };
    },
  };
};
