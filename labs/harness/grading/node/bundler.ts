/** The grader's bundler in Node.js: the native esbuild, which runs as a process of its own. */
import { createRequire, SourceMap, type SourceMapPayload } from 'node:module';
import type * as esbuild from 'esbuild';
import { endEsbuildAtExit } from '#start/end-esbuild.mjs';
import type { HostBundler } from '../host.ts';

/** Loads esbuild late, when the children have been started. `import` would take 25 ms longer than `require`. */
const openService = (): typeof esbuild => {
  endEsbuildAtExit();
  return createRequire(import.meta.url)('esbuild') as typeof esbuild;
};

/** Ends the process of esbuild, which otherwise waits for more work. */
export const stop = (): Promise<void> => openService().stop();

export const nativeBundler: HostBundler = {
  context: (options) => openService().context(options),
  transform: (text, options) => openService().transform(text, options),
  readSourceMap(json) {
    const map = new SourceMap(JSON.parse(json) as SourceMapPayload);
    return (line, column) => {
      const entry = map.findEntry(line - 1, column - 1);
      if (!('originalSource' in entry)) return undefined;
      return { file: entry.originalSource, line: entry.originalLine + 1 };
    };
  },
};
