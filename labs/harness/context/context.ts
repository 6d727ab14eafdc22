/** The type of the context that the harness's commands receive: the paths, the stored progress, and the terminal. */
import type { Paint } from './layout.ts';
import type { Places } from './places.ts';
import type { StateFile } from './state.ts';

export interface CommandContext {
  readonly places: Places;
  readonly state: StateFile;
  readonly paint: Paint;
  /** Prints lines on standard output. */
  say(...lines: readonly string[]): void;
  /** Prints a remark next to the command's output. It goes to standard error if that output is data, such as JSON. */
  note(line: string): void;
  /** The notes so far. They share the screen with the command's output. */
  readonly noted?: readonly string[];
  /** Empties the screen, where there is one. */
  clear(): void;
}
