/** Edits that give the solution of lab 16 its declared mistakes. */
import { mutants } from '#solutions/lab-16-register/mutants/mutants.ts';

export const editsOf = (...names) =>
  names.flatMap((name) => mutants.find((mutant) => mutant.name === name).edits);
