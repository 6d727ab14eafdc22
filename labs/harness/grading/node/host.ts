/**
 * Assembles the grader's host in Node.js: its access to files, the bundler and child processes. `child-host.ts` is the
 * other half, which runs in each child.
 */
import { availableParallelism } from 'node:os';
import { explained } from '#reference/terminal/exit.ts';
import type { GraderHost } from '../host.ts';
import { nativeBundler } from './bundler.ts';
import { diskFiles } from './files.ts';
import { kitOf } from './kit.ts';
import { startChild } from './process.ts';

export const nodeHost: GraderHost = {
  name: 'this Node.js',
  cores: availableParallelism(),
  files: diskFiles,
  bundler: nativeBundler,
  childScript: (checkpoint, isAmongOthers) => kitOf(checkpoint, undefined, isAmongOthers),
  startChild,
  explain: explained,
};
