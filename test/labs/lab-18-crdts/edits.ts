/** Edits that give the solution of lab 18 its declared mistakes. */
import { mutants } from '#solutions/lab-18-crdts/mutants/mutants.ts';

export const editsOf = (...names) =>
  names.flatMap((name) => mutants.find((mutant) => mutant.name === name).edits);
