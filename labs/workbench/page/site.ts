/**
 * The state that all parts of the workbench page share: the course, the learner, and the two large tools that every lab
 * uses, esbuild and TypeScript.
 */
import { startWorker, type Remote } from '../grader/calls.ts';
import type { Course, LabEntry } from '../data.ts';
import type { LeftFiles } from '../editor/editor.tsx';
import type { TypesApi, TypesAssets } from '../types/protocol.ts';
import { openLearner, type Learner } from '../work/learner.ts';
import { openStorage } from '../work/storage.ts';
import { createLoader, type Loader } from './load.ts';

export interface Site {
  readonly course: Course;
  readonly learner: Learner;
  /** The editor's memory of each lab, so that an undo still works after a visit to another lab. */
  readonly leftFiles: ReadonlyMap<LabEntry, LeftFiles>;
  readonly loader: Loader;
  esbuild(): Promise<WebAssembly.Module>;
  readonly askTypes: Remote<TypesApi>['call'];
}

/** Calls `load` at the first use, and again only after a failure. */
const lazily = <Value>(load: () => Promise<Value>): (() => Promise<Value>) => {
  let loading: Promise<Value> | undefined;
  return () =>
    (loading ??= load().catch((error: unknown) => {
      loading = undefined;
      throw error;
    }));
};

/** Returns the parts of a site that belong to one learner. They are replaced when the work is removed. */
export const openSession = (
  course: Course,
  onChange: () => void,
): Pick<Site, 'learner' | 'leftFiles'> => ({
  learner: openLearner(course, openStorage(location.pathname), onChange),
  leftFiles: new Map(course.labs.map((lab) => [lab, new Map()])),
});

export const openSite = (course: Course, onChange: () => void): Site => {
  const loader = createLoader(onChange);
  const types = lazily(async () => {
    const { script, setup } = await loader.json<TypesAssets>(course.types);
    return startWorker<TypesApi>(script, setup);
  });
  return {
    course,
    ...openSession(course, onChange),
    loader,
    esbuild: lazily(async () => WebAssembly.compile(await loader.bytes(course.esbuildWasm))),
    askTypes: (...call) => types().then((worker) => worker.call(...call)),
  };
};
