/** Edits that give the solution of lab 17 its declared mistakes. */
import { mutants } from '#solutions/lab-17-two-phase-commit/mutants/mutants.ts';

export const editsOf = (...names) =>
  names.flatMap((name) => mutants.find((mutant) => mutant.name === name).edits);
