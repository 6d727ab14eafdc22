/** Tells the real day as it happens, with the functions of the learner's that the node of yours has called. */
import type { Actor } from '#reference/commands/node-process.ts';
import { counted, hanging, type Paint } from '../context/layout.ts';
import { blame } from '../grading/others.ts';
import type { FunctionCount } from '../graft/coverage.ts';
import type { Grafted } from '../graft/trouble.ts';

/** Where a stage prints. */
export interface Output {
  /** Lines of the report. */
  tell(...lines: readonly string[]): void;
  /** A line beside the report. */
  note(line: string): void;
  readonly paint: Paint;
}

/** What a function does in a scene, after its name. */
export type Role = readonly [layer: string, name: string, text: string];

export interface Narrator {
  /** A scene begins. */
  scene(title: string): void;
  /** Tells the roles whose function is the learner's, and was called since roles were last told. */
  roles(yours: Actor, roles: readonly Role[]): Promise<void>;
  /** What the nodes have shown. */
  result(text: string): void;
  /** A line for each layer that had no role. */
  end(): void;
}

/** For a replay. */
export const silent: Narrator = {
  scene: () => {},
  roles: () => Promise.resolve(),
  result: () => {},
  end: () => {},
};

const INDENT = ' '.repeat(8);
const FUNCTIONS_MAX = 2;

/** A layer with the functions that were called most: `your swarm: 82 calls of vouch(), 76 calls of accepts()`. */
export const busiestLines = (
  layer: string,
  counts: Iterable<readonly [string, number]>,
): string[] => {
  const busiest = [...counts]
    .toSorted(([, left], [, right]) => right - left)
    .slice(0, FUNCTIONS_MAX)
    .map(([name, count]) => `${counted(count, 'call')} of ${name}()`);
  return hanging(INDENT, `your ${layer}: ${busiest.join(', ') || 'not used'}`);
};

interface Called {
  readonly layer: string;
  readonly name: string;
  readonly count: number;
}

const countsOf = (calls: readonly Called[], layer: string): ReadonlyMap<string, number> => {
  const counts = new Map<string, number>();
  for (const { name, count } of calls.filter((each) => each.layer === layer)) {
    counts.set(name, (counts.get(name) ?? 0) + count);
  }
  return counts;
};

export const createNarrator = (grafts: readonly Grafted[], { tell, paint }: Output): Narrator => {
  const beganAtMs = performance.now();
  const untold = new Set(grafts.map(({ lab }) => lab.layer));
  const ofDay: Called[] = [];

  /** Leaves out what the kit gives: it is in the same bundle. */
  const ownOf = ({ frame, count }: FunctionCount): Called[] => {
    const found = blame(frame, grafts);
    const name = found?.where.symbol;
    return found && name ? [{ layer: found.code.lab.layer, name, count }] : [];
  };

  return {
    scene(title) {
      const seconds = ((performance.now() - beganAtMs) / 1_000).toFixed(1);
      tell(...hanging(`${seconds} s  `.padStart(INDENT.length), title).map(paint.strong));
    },
    async roles(yours, roles) {
      const calls = ((await yours.askProgram('coverage')) as FunctionCount[]).flatMap(ownOf);
      ofDay.push(...calls);
      for (const [layer, name, text] of roles) {
        const count = countsOf(calls, layer).get(name);
        if (!count) continue;
        untold.delete(layer);
        const times = count > 1 ? ` (${count}x)` : '';
        tell(...hanging(`${INDENT}- `, `your ${name}() ${text}${times}`));
      }
    },
    result: (text) => tell(...hanging(INDENT, text).map(paint.good)),
    end: () => tell(...[...untold].flatMap((layer) => busiestLines(layer, countsOf(ofDay, layer)))),
  };
};
