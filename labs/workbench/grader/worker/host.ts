/**
 * Builds the grader's host in a browser (its files, bundler and child workers) from the setup that the page has sent.
 */
import { checkpoint } from 'lab-checkpoint';
import type { Lab } from '../../../catalog.ts';
import type { GraderHost } from '../../../harness/grading/host.ts';
import type { Target } from '../../../harness/grading/target.ts';
import type { Setup, Texts } from '../protocol.ts';
import { scriptUrl } from '../script-url.ts';
import { createWasmBundler, explainBundlerError } from './bundler.ts';
import { createMemoryFiles, type MemoryFiles } from './files.ts';
import { startChild } from './start-child.ts';

export type MemoryHost = GraderHost & { readonly files: MemoryFiles };

interface Hosts {
  /** The learner's folder. */
  readonly target: Target & { readonly folder: string };
  /** Returns a host in which that folder has these files. */
  hostWith(files: Texts): MemoryHost;
}

/** A worker can call this only once. */
export const openHosts = ({ row, childScript, kitFiles, esbuildWasm }: Setup): Hosts => {
  const lab: Lab = { ...row, checkpoint: () => Promise.resolve(checkpoint) };
  const target = { lab, folder: `/mine/${lab.name}`, subject: 'mine' };
  const childUrl = scriptUrl(childScript);
  const bundler = createWasmBundler(esbuildWasm, kitFiles);
  return {
    target,
    hostWith: (files) => ({
      name: 'this browser',
      cores: navigator.hardwareConcurrency,
      files: createMemoryFiles(kitFiles.texts, target.folder, files),
      bundler,
      childScript: () => Promise.resolve(childUrl),
      startChild,
      explain: explainBundlerError,
    }),
  };
};
