/** Finds a line of a graded file again after the learner has edited that file in the workbench. */

/** Returns the line's new number, or undefined if there are changes both above it and in or below it. */
export const followLine = (before: string, after: string, line: number): number | undefined => {
  const lines = before.split('\n');
  const above = lines
    .slice(0, line - 1)
    .map((text) => `${text}\n`)
    .join('');
  if (after.endsWith(before.slice(above.length)))
    return line + after.split('\n').length - lines.length;
  return after.startsWith(above) ? line : undefined;
};
