/** What all parts of the page share: the course, the learner, and the two large tools that every lab uses. */
import { startWorker, type Remote } from '../grader/calls.ts';
import type { Course } from '../data.ts';
import type { TypesApi, TypesAssets } from '../types/protocol.ts';
import { keyOf, openLearner, type Learner } from '../work/learner.ts';
import type { Slot } from '../work/saved-work.ts';
import { createLoader, type Loader } from './load.ts';

export interface Site {
  readonly course: Course;
  readonly learner: Learner;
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

const slotOf = (name: string): Slot => {
  const key = keyOf(location.pathname, name);
  return {
    read: () => localStorage.getItem(key),
    write: (text) => localStorage.setItem(key, text),
  };
};

export const openSite = (course: Course, onChange: () => void): Site => {
  const loader = createLoader(onChange);
  const types = lazily(async () => {
    const { script, setup } = await loader.json<TypesAssets>(course.types);
    return startWorker<TypesApi>(script, setup);
  });
  return {
    course,
    learner: openLearner(course, slotOf, onChange),
    loader,
    esbuild: lazily(async () => WebAssembly.compile(await loader.bytes(course.esbuildWasm))),
    askTypes: (...call) => types().then((worker) => worker.call(...call)),
  };
};
