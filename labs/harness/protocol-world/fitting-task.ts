/**
 * Finds the task whose hints fit a failing run. A run can lose the faults of its own task while it is shrunk, and a
 * hint about a crash does not help with a run that has none. The scenes of a task show which faults it is about.
 */
import type { ProtocolFault } from '#contracts/protocol.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import type { Cluster } from './cluster.ts';
import { sceneInputs, type Scene } from './inputs.ts';
import { messageIn } from './lines.ts';

/** What has disturbed a run. */
export interface Disturbances {
  readonly faults: readonly ProtocolFault[];
  /** Whether a waiting node has received a reply to one of its earlier requests. That is as misleading as a copy. */
  readonly hasOldReply: boolean;
}

interface ScenesOfTask {
  readonly id: string;
  readonly scenes: readonly Scene[];
}

const STEPS: readonly (readonly [ProtocolFault, RegExp])[] = [
  ['lose', /\b(?:lose|drop) /],
  ['duplicate', /\b(?:copy|twice) /],
  ['crash', /\b(?:stop|trip|trip-at-start|calm) /],
];

/** Reads the events of a run. A message to a node that is down is lost by the crash, and counts as no other fault. */
export const disturbancesIn = ({ nodes: { events } }: World): Disturbances => {
  const faults = new Set<ProtocolFault>();
  const down = new Set<string>();
  const waitsSince = new Map<string, number>();
  let hasOldReply = false;
  for (const [at, { node, what }] of events.entries()) {
    if (what.on === 'stop' || what.on === 'crash') {
      faults.add('crash');
      down.add(node);
    } else if (what.on === 'restart') down.delete(node);
    else if (what.on === 'lose' && !down.has(node)) faults.add('lose');
    else if (what.on === 'copy') faults.add('duplicate');
    else if (what.on === 'request') waitsSince.set(node, at);
    else if (what.on === 'answer') waitsSince.delete(node);
    else if (what.on === 'receive' && waitsSince.has(node)) {
      const question = messageIn(events[what.message.turnAt]!.what);
      hasOldReply ||= question?.from === node && question.sentAt < waitsSince.get(node)!;
    }
  }
  return { faults: [...faults], hasOldReply };
};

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
