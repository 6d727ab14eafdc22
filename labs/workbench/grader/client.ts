/** The grader's client in the workbench page: starts the worker that grades one lab. */
import { startWorker, type Remote } from './calls.ts';
import type { GraderApi, LabAssets, Setup } from './protocol.ts';

export type PageGrader = Remote<GraderApi>;

/** The page must have the `POLICY` of `build.ts`. */
export const openGrader = (
  { graderScript, ...assets }: LabAssets,
  esbuildWasm: WebAssembly.Module,
): PageGrader => startWorker<GraderApi>(graderScript, { ...assets, esbuildWasm } satisfies Setup);
