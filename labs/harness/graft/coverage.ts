/**
 * Counts the calls of every function in a learner's files, by the code coverage of V8. A wrapper would see only the
 * exported ones, and miss `addReady` inside of `create`.
 */
import type { Graft } from './guarding.ts';

/** How often one function was called. */
export interface FunctionCount {
  /** The function as a line of a stack, which its bundle can locate. */
  readonly frame: string;
  readonly count: number;
}

const frameOf = ({ script, filename }: Graft, name: string, offset: number): string => {
  const lines = script.slice(0, offset).split('\n');
  return `at ${name} (${filename}:${lines.length}:${lines.at(-1)!.length + 1})`;
};

/** Call it before the scripts are evaluated. Gives a function that takes the counts since it was last called. */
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
