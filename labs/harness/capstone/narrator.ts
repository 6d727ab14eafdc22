/**
 * Prints the progress of the capstone's run on real processes (the day), and which of the learner's functions were
 * called.
 */
import type { Actor } from '#reference/commands/node-process.ts';
import { counted, hanging, type Paint } from '../context/layout.ts';
import { blame } from '../grading/others.ts';
import type { FunctionCount } from '../graft/coverage.ts';
import type { Grafted } from '../graft/trouble.ts';

/** Where a stage prints. */
export interface Output {
  /** Prints lines of the report. */
  tell(...lines: readonly string[]): void;
  /** Prints a remark that is not part of the report. */
  note(line: string): void;
  readonly paint: Paint;
}

/** A function of a layer, with the text that is printed after its name to say what it does in a scene. */
export type Role = readonly [layer: string, name: string, text: string];

export interface Narrator {
  /** Prints the title of a scene (a step of the run) when it begins. */
  scene(title: string): void;
  /** Prints each role whose function the learner wrote, if it was called since the last call of `roles`. */
  roles(yours: Actor, roles: readonly Role[]): Promise<void>;
  /** Prints a result that was observed on the nodes. */
  result(text: string): void;
  /** Prints a line for each layer for which no role was printed. */
  end(): void;
}

/** A narrator that prints nothing. It is used when the run is repeated to find the faulty layer. */
export const silent: Narrator = {
  scene: () => {},
  roles: () => Promise.resolve(),
  result: () => {},
  end: () => {},
};

const INDENT = ' '.repeat(8);
const FUNCTIONS_MAX = 2;

/** Formats a layer with its most called functions: `your swarm: 82 calls of vouch(), 76 calls of accepts()`. */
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

  /** Keeps a function only if the learner wrote it. The kit's own code is in the same bundle, and is left out. */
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
