/**
 * The inputs of a check in the simulator of `explore`: scenes (fixed schedules) and random runs. This file makes them,
 * shrinks them, and encodes them in replay tokens.
 */
import type { Kept } from '#checkpoint';
import { Fault } from '#contracts/faults.ts';
import { inPieces } from '../world/schedules-file.ts';
import { namesIn, operationsOf, type Cluster } from './cluster.ts';
import { lineOf, parseRepeat, readLine, VERBS, type Schedule } from './schedule.ts';
import type { RandomRun } from './search.ts';
import { smallerSchedules, smallerStretchedSchedules } from './smaller.ts';

/**
 * A schedule as a line. The fault that the check is about is in brackets: `[stop s1]`, or `[stop s1|wait 1]` if other
 * steps take its place in the _control_, which is the same schedule without that fault. If the control fails too, the
 * scene shows the mistake of an earlier check. A scene without brackets always counts.
 */
export type Scene = string;

const FAULT = /\[([^|\]]*)\|?([^\]]*)\]/g;

/** The steps that a scene plays, without brackets. */
export const withoutControl = (scene: Scene): string => scene.replaceAll(FAULT, '$1');

export interface Scripted extends Schedule {
  readonly control?: Schedule;
  /** The index of the scene that this input comes from, and the choice at each step of shrinking. */
  readonly path?: readonly number[];
  /** Whether the run gets a trace only if it fails, which saves half of the time. */
  readonly isQuiet?: boolean;
  readonly isByHand?: boolean;
  /** Whether only the costs of the run are wanted. The trace of a long workload would be too large to send. */
  readonly isMeasured?: boolean;
  /** Whether the input comes from a stretched scene (see `stretch.ts`). */
  readonly isStretched?: boolean;
  /** Whether even a failure gets no trace. Only one failure is shown, and the trace of a long run is expensive. */
  readonly isUntraced?: boolean;
}

export interface Searched extends RandomRun {
  /** Whether the run is shrunk and played with a trace, so that it can be shown. */
  readonly isShown?: boolean;
}

export type Input = Scripted | Searched;

/** Throws if the author of a lab has mistyped a line. */
export const scheduleIn = (clusters: readonly Cluster[], line: string): Schedule => {
  const schedule = readLine(clusters, line);
  if (typeof schedule === 'string') throw new Error(`the scene "${line}": ${schedule}`);
  return schedule;
};

export const sceneInputs = (clusters: readonly Cluster[], scenes: readonly Scene[]): Scripted[] =>
  scenes.map((scene, place) => ({
    ...scheduleIn(clusters, withoutControl(scene)),
    ...(scene.includes('[') && { control: scheduleIn(clusters, scene.replaceAll(FAULT, '$2')) }),
    path: [place],
    // A check that passes is drawn with its first scene.
    isQuiet: place > 0,
  }));

/** In a token, the index after the last scene means a random run, and the next one a line. Stretched scenes follow. */
const STRETCHED_OFFSET = 2;

export const stretchedInputs = (
  clusters: readonly Cluster[],
  scenes: readonly Scene[],
  stretched: readonly Scene[],
): Scripted[] =>
  stretched.map((scene, place) => ({
    ...scheduleIn(clusters, withoutControl(scene)),
    path: [scenes.length + STRETCHED_OFFSET + place],
    isQuiet: true,
    isStretched: true,
    isUntraced: true,
  }));

export const smallerInputs = ({ path, isStretched, ...schedule }: Scripted): Scripted[] =>
  (isStretched || schedule.steps.some(parseRepeat)
    ? smallerStretchedSchedules(schedule)
    : smallerSchedules(schedule)
  ).map((smaller, choice) => ({
    ...smaller,
    isQuiet: true,
    ...(isStretched && { isStretched }),
    ...(path && { path: [...path, choice] }),
  }));

/**
 * Returns the pieces of text from which a token spells a schedule. If two pieces match, the first is taken. The first
 * 16 take one letter in a token, and the others two.
 */
const piecesOf = (clusters: readonly Cluster[]): readonly string[] => {
  const names = [...new Set(clusters.flatMap(namesIn))];
  const kinds = clusters.flatMap((cluster) => names.flatMap((name) => operationsOf(cluster, name)));
  const words = [...names, ...kinds.map(({ kind }) => kind), ...'2 3 4 1'.split(' ')];
  return [
    ...new Set(words.map((word) => ` ${word}`)),
    ...names.flatMap((from) => names.map((to) => `, pass ${from} ${to}`)),
    ...VERBS.map((verb) => `, ${verb}`),
    ...clusters.map(({ name }) => name),
  ];
};

const noInput = (): Fault =>
  new Fault('usage', 'this token holds no schedule: it comes from another version of the kit');

/** A scene and a random run have short tokens. Any other schedule is spelled out. */
export const writtenInputs = (
  clusters: readonly Cluster[],
  scenes: readonly Scene[],
  faults: RandomRun['faults'],
  stretched: readonly Scene[] = [],
): Kept<Input> => {
  const [randomRun, line] = [scenes.length, scenes.length + 1];
  const pieces = inPieces(piecesOf(clusters));
  return {
    write(input) {
      if ('run' in input) {
        const cluster = clusters.findIndex(({ name }) => name === input.cluster);
        return [randomRun, cluster, input.seed, input.run];
      }
      return input.path ?? [line, ...pieces.write(lineOf(clusters, input))];
    },
    read([first = 0, ...numbers]) {
      if (first === randomRun) {
        const [place = 0, seed = 0, run = 0] = numbers;
        const cluster = clusters[place]?.name;
        if (cluster === undefined) throw noInput();
        return { cluster, faults, seed, run, isShown: true };
      }
      const scene = [
        ...sceneInputs(clusters, scenes),
        ...stretchedInputs(clusters, scenes, stretched),
      ].find(({ path }) => path![0] === first);
      const input =
        first === line
          ? readLine(clusters, pieces.read(numbers))
          : numbers.reduce((larger, choice) => larger && smallerInputs(larger)[choice], scene);
      if (typeof input !== 'object') throw noInput();
      const { isUntraced: _, ...traced }: Scripted = input;
      return { ...traced, isQuiet: false };
    },
  };
};
