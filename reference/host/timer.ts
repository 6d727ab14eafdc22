/**
 * The system's timer, as the function `after` that the parts of a node take. A pending timer keeps the process alive.
 */
import type { Cancel } from '#contracts/host.ts';

export const after = (delayMs: number, run: () => void): Cancel => {
  const handle = setTimeout(run, delayMs);
  return () => clearTimeout(handle);
};
