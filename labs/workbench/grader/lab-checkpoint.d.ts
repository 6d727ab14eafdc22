/**
 * Declares the module names under which the grader in a browser imports a lab's checks, pictures and reference.
 * `build.ts` resolves them to modules of the lab that it builds.
 */
declare module 'lab-checkpoint' {
  // oxlint-disable-next-line typescript/consistent-type-imports -- a declared module has no relative import statement
  export const checkpoint: import('../../checkpoint.ts').Checkpoint;
}

declare module 'lab-pictures' {
  // oxlint-disable-next-line typescript/consistent-type-imports -- as above
  export const pictures: import('../../pictures.ts').Pictures | undefined;
}

declare module 'lab-reference' {
  // oxlint-disable-next-line typescript/consistent-type-imports -- as above
  export const reference: import('../../checkpoint.ts').Parts;
}
