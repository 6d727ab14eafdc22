/** The grader's bundler in Node.js: the native esbuild, which runs as a process of its own. */
import { SourceMap, type SourceMapPayload } from 'node:module';
import { loadEsbuild } from '#start/bundle.mjs';
import type { HostBundler } from '../host.ts';

/** Ends the process of esbuild, which otherwise waits for more work. */
export const stop = (): Promise<void> => loadEsbuild().stop();

export const nativeBundler: HostBundler = {
  context: (options) => loadEsbuild().context(options),
  transform: (text, options) => loadEsbuild().transform(text, options),
  readSourceMap(json) {
    const map = new SourceMap(JSON.parse(json) as SourceMapPayload);
    return (line, column) => {
      const entry = map.findEntry(line - 1, column - 1);
      if (!('originalSource' in entry)) return undefined;
      return { file: entry.originalSource, line: entry.originalLine + 1 };
    };
  },
};
