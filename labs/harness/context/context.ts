/** What every command is given: the paths, the stored progress, and the terminal. */
import type { Paint } from './layout.ts';
import type { Places } from './places.ts';
import type { StateFile } from './state.ts';

export interface CommandContext {
  readonly places: Places;
  readonly state: StateFile;
  readonly paint: Paint;
  /** Prints lines on standard output. */
  say(...lines: readonly string[]): void;
  /** Prints a remark next to the answer: on standard error if the answer is data, such as JSON. */
  note(line: string): void;
  /** The notes so far. They share the screen with the answer. */
  readonly noted?: readonly string[];
  /** Empties the screen, where there is one. */
  clear(): void;
}
