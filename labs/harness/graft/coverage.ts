/**
 * Counts the calls of every function in a learner's files while they run in a real node, by the code coverage of V8. A
 * wrapper would see only the exported functions, and miss `addReady` inside `create`.
 */
import type { Graft } from './guarding.ts';

/** How often one function was called. */
export interface FunctionCount {
  /** The function's position as a line of a stack trace, which its bundle can map to a source line. */
  readonly frame: string;
  readonly count: number;
}

const frameOf = ({ script, filename }: Graft, name: string, offset: number): string => {
  const lines = script.slice(0, offset).split('\n');
  return `at ${name} (${filename}:${lines.length}:${lines.at(-1)!.length + 1})`;
};

/**
 * Starts counting, which must happen before the scripts are evaluated. Returns a function that collects the counts
 * since its last call.
 */
export const startCoverage = async (
  grafts: readonly Graft[],
): Promise<() => Promise<readonly FunctionCount[]>> => {
  const { Session } = await import('node:inspector/promises');
  // This session stays inside of the process: it opens no port.
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  // Without `detailed`, V8 turns its optimising compiler off.
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  return async () => {
    const { result } = await session.post('Profiler.takePreciseCoverage');
    return grafts.flatMap((graft) =>
      result
        .filter(({ url }) => url === graft.filename)
        .flatMap(({ functions }) => functions)
        .flatMap(({ functionName, ranges: [whole] }) =>
          whole?.count && functionName
            ? [{ frame: frameOf(graft, functionName, whole.startOffset), count: whole.count }]
            : [],
        ),
    );
  };
};
