/** Formats the source lines of an event in a trace. */
import type { TraceLine } from '#checkpoint';

/** Returns `line 28`, or `FILE:3` if the line is not in `mainFile`, which is the file that `where` names. */
export const sourceText = (
  { file, line }: NonNullable<TraceLine['sources']>[number],
  mainFile: string | undefined,
): string => (file === mainFile ? `line ${line}` : `${file}:${line}`);

/** Returns a text to append to an event, such as ` (line 28, line 31)`. It is empty if the event has no source line. */
export const sourcesText = ({ sources = [] }: TraceLine, mainFile: string | undefined): string =>
  sources.length > 0 ? ` (${sources.map((each) => sourceText(each, mainFile)).join(', ')})` : '';
