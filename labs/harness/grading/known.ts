/** The checks of a lab by their ids. The child loads this too, so it imports nothing. */
import type { Check, Checkpoint } from '#checkpoint';

/** The check of that id, that of the learner's own inputs among them. */
export const checkOf = ({ checks, own }: Checkpoint, id: string): Check | undefined =>
  [...checks, ...(own ? [own.check] : [])].find((check) => check.id === id);
