/**
 * Finds a lab's checks by id. The grader's child (a process or worker) also loads this file, so it imports only types.
 */
import type { Check, Checkpoint } from '#checkpoint';

/** Returns the check with this id, which may be the check for the learner's own inputs. */
export const checkOf = ({ checks, own }: Checkpoint, id: string): Check | undefined =>
  [...checks, ...(own ? [own.check] : [])].find((check) => check.id === id);
