/** `build.ts` resolves this name to the checkpoint of the lab that it builds. */
declare module 'lab-checkpoint' {
  // oxlint-disable-next-line typescript/consistent-type-imports -- a declared module has no relative import statement
  export const checkpoint: import('../../labs/checkpoint.ts').Checkpoint;
}
