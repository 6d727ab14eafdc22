/** `schedules.txt`: the learner's own schedules, one a line. Each world reads its own kind of line. */
import type { OwnInputs } from '#checkpoint';

export const SCHEDULES_FILE = 'schedules.txt';

const SCHEDULES_MAX = 50;

/** A line without its comment. One that is copied from a failure can begin with its name there. */
export const contentOf = (line: string): string =>
  line.replace(/#.*/, '').replace(/^\s*input\s/i, '');

/** What stands between the commas. */
export const wordsIn = (text: string): string[] =>
  text
    .split(',')
    .map((each) => each.trim().replaceAll(/\s+/g, ' '))
    .filter((each) => each !== '');

/** undefined: the steps, and all their waits together, are within these limits. */
export const whyTooLong = (
  steps: readonly string[],
  stepsMax: number,
  secondsMax: number,
): string | undefined => {
  if (steps.length > stepsMax) return `it has ${steps.length} steps; ${stepsMax} are the most`;
  const sum = steps.reduce((all, step) => all + Number(/^wait (.*)/.exec(step)?.[1] ?? 0), 0);
  const seconds = Number(sum.toFixed(3));
  return seconds > secondsMax
    ? `it waits for ${seconds} s; ${secondsMax} s are the most`
    : undefined;
};

/** Reads a whole file. `readLine` gives a schedule, or why the line has none. */
export const fileReader =
  <Line extends object>(
    readLine: (line: string) => Line | string,
    inputsOf: (lines: readonly Line[]) => readonly unknown[],
  ): OwnInputs['read'] =>
  (text) => {
    const lines: Line[] = [];
    for (const [index, line] of text.split('\n').entries()) {
      if (/^\s*(?:#|$)/.test(line)) continue;
      const read =
        lines.length < SCHEDULES_MAX ? readLine(line) : `only ${SCHEDULES_MAX} are played`;
      if (typeof read === 'string') return { line: index + 1, reason: read };
      lines.push(read);
    }
    return { inputs: inputsOf(lines) };
  };
