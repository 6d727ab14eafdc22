/**
 * Finds the task whose hints fit a failing run. A run can lose the faults of its own task while it is shrunk, and a
 * hint about a crash does not help with a run that has none. The scenes of a task show which faults it is about.
 */
import type { ProtocolFault } from '#contracts/protocol.ts';
import type { Cluster } from './cluster.ts';
import type { Disturbances } from './disturbances.ts';
import { sceneInputs, type Scene } from './inputs.ts';

interface ScenesOfTask {
  readonly id: string;
  readonly scenes: readonly Scene[];
}

const STEPS: readonly (readonly [ProtocolFault, RegExp])[] = [
  ['lose', /\b(?:lose|drop) /],
  ['duplicate', /\b(?:copy|twice) /],
  ['crash', /\b(?:stop|trip|trip-at-start|calm) /],
];

/**
 * For each task, the faults of each scene that plays the same file as `cluster`. A scene that an earlier task has too
 * says nothing about the later one.
 */
const profilesOf = (
  clusters: readonly Cluster[],
  tasks: readonly ScenesOfTask[],
  cluster: string,
): ProtocolFault[][][] => {
  const fileOf = (name: string): string => clusters.find((each) => each.name === name)!.file;
  const seen = new Set<Scene>();
  const isNew = (scene: Scene): boolean => seen.size < seen.add(scene).size;
  return tasks.map(({ scenes }) =>
    sceneInputs(clusters, scenes.filter(isNew))
      .filter((input) => fileOf(input.cluster) === fileOf(cluster))
      .map(({ steps }) =>
        STEPS.filter(([, form]) => steps.some((step) => form.test(step))).map(([fault]) => fault),
      ),
  );
};

/**
 * Returns the id of the task that explains a failure of the task `id`. A task fits if the run has all faults of one of
 * its scenes. Among those, a task that has scenes for more of the run's faults wins. Then the task itself comes first,
 * then the one with the largest share of such scenes, and then the latest. A later task must know a fault that the task
 * `id` does not. If no task fits, the result is `id`.
 */
export const fittingTask = (
  clusters: readonly Cluster[],
  tasks: readonly ScenesOfTask[],
  id: string,
  cluster: string,
  { faults, hasOldReply }: Disturbances,
): string => {
  const own = tasks.findIndex((task) => task.id === id);
  if (own < 0) return id;
  const isInRun = (fault: ProtocolFault): boolean =>
    faults.includes(fault) || (hasOldReply && fault === 'duplicate');
  const scored = profilesOf(clusters, tasks, cluster).map((scenes, place) => ({
    place,
    fits: scenes.length === 0 ? place === own : scenes.some((scene) => scene.every(isInRun)),
    known: faults.filter((fault) => scenes.flat().includes(fault)).length,
    share: scenes.filter((scene) => scene.some(isInRun)).length / scenes.length,
  }));
  const [best] = scored
    .filter(({ place, fits, known }) => fits && (place <= own || known > scored[own]!.known))
    .sort(
      (a, b) =>
        b.known - a.known ||
        Number(b.place === own) - Number(a.place === own) ||
        b.share - a.share ||
        b.place - a.place,
    );
  return best ? tasks[best.place]!.id : id;
};
